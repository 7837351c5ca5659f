#include "models/world/ledger.hpp"

#include <algorithm>
#include <utility>

#include "models/failure/standstill.hpp"

namespace nines::world {

void Ledger::note_writer(Instant now, std::uint16_t cause, raft::Member writer, raft::Term term) {
  if (writer == raft::nobody) {
    if (writable_) open_ = Open{now, cause, !has_quorum_, last_writer_, last_term_, never, now <= std::exchange(rebalancing_until_, long_ago)};
    writable_ = false;
    return;
  }
  last_writer_ = writer;
  last_term_ = term;
  if (tenures_.empty() || tenures_.back().leader != writer) tenures_.push_back({now, writer});
  if (!writable_) close_outage(now, writer == open_.writer && term == open_.term);
}

void Ledger::close_outage(Instant now, bool same_leader) {
  writable_ = true;
  if (now == open_.start) return;  // It lasted no time: one fault ended and another began, or a handover took none.
  Outage outage;
  outage.partition = partition_;
  outage.start = open_.start;
  outage.end = now;
  outage.mode = open_.mode;
  outage.is_rebalancing = open_.is_rebalancing;
  outage.phase = open_.lost_quorum ? Phase::quorum : same_leader ? Phase::pause : Phase::election;
  if (open_.regained != never) outage.recovery = now - open_.regained;
  outages_.push_back(outage);
  history_.add(outage.start);
  history_.add(outage.end);
  history_.add(static_cast<std::uint64_t>(outage.phase) << 16 | outage.mode);
}

void Ledger::end_standstill(Instant now) {
  if (still_since_ != never && now - still_since_ > failure::longest_pause) {
    quorum_losses_.push_back(QuorumLoss{partition_, still_since_, now, still_by_});
    if (!writable_) {
      open_.lost_quorum = true;
      open_.regained = now;
    }
  }
  still_since_ = never;
}

void Ledger::note_quorum(Instant now, std::uint16_t cause, Quorum quorum) {
  const bool still = quorum == Quorum::standstill;
  const bool reached = quorum != Quorum::lost && (has_quorum_ || !still);  // Members that are back and stand still end no loss.
  if (has_quorum_ && still && still_since_ == never) {
    still_since_ = now;
    still_by_ = cause;
  }
  if (has_quorum_ && reached && !still) end_standstill(now);
  if (has_quorum_ && !reached) {
    quorum_lost_at_ = still_since_ == never ? now : still_since_;
    quorum_lost_by_ = still_since_ == never ? cause : still_by_;
    still_since_ = never;
  }
  if (has_quorum_ != reached) open_.regained = reached ? now : never;
  if (!has_quorum_ && reached && now > quorum_lost_at_) quorum_losses_.push_back(QuorumLoss{partition_, quorum_lost_at_, now, quorum_lost_by_});
  has_quorum_ = reached;
  if ((!reached || quorum == Quorum::without_data) && !writable_) open_.lost_quorum = true;
}

void Ledger::note_access(Instant now, raft::Member writer, const std::vector<Members>& clients) {
  if (clients.empty() && access_lost_at_.empty()) return;
  access_lost_at_.resize(std::max(access_lost_at_.size(), clients.size()), never);
  for (std::uint32_t zone = 0; zone < access_lost_at_.size(); ++zone) {
    const bool lost = writer != raft::nobody && zone < clients.size() && !has(clients[zone], writer);
    Instant& since = access_lost_at_[zone];
    if (lost && since == never) since = now;
    if (!lost && since != never) {
      if (now > since) access_losses_.push_back(AccessLoss{zone, since, now});
      since = never;
    }
  }
}

// A pre-candidate is still a follower to everybody else: polling in vain is no history.
void Ledger::note_role(const RoleChange& change, raft::Role before, raft::Term term_before) {
  const auto known = [](raft::Role role) { return role == raft::Role::pre_candidate ? raft::Role::follower : role; };
  // Repeated campaigns may be skipped. The term of the member's next role counts them.
  const bool campaigns_again = change.role == raft::Role::candidate && before == raft::Role::candidate;
  if (known(change.role) != known(before) || (change.term != term_before && !campaigns_again)) {
    history_.add(change.at);
    history_.add(((static_cast<std::uint64_t>(change.term) << 2) | static_cast<std::uint64_t>(known(change.role))) << 4 | change.member);
  }
  if (keep_roles_) roles_.push_back(change);
}

void Ledger::note_data_loss(Instant now, std::uint16_t cause, std::uint64_t entries) {
  data_losses_.push_back(DataLoss{partition_, now, entries, cause});
  history_.add(now);
  history_.add(entries);
}

void Ledger::close(Instant horizon) {
  if (has_quorum_) end_standstill(horizon);
  if (!writable_) close_outage(horizon, false);
  note_access(horizon, raft::nobody, {});
  if (!has_quorum_ && horizon > quorum_lost_at_) quorum_losses_.push_back(QuorumLoss{partition_, quorum_lost_at_, horizon, quorum_lost_by_});
}

void Ledger::note_voters(Instant now, Members voters, Members learners) {
  if (voters_.empty() || voters_.back().members != voters || voters_.back().learners != learners) voters_.push_back({now, voters, learners});
}

void Ledger::forget() {
  if (voters_.size() > 1) voters_.erase(voters_.begin(), voters_.end() - 1);
  outages_.clear();
  quorum_losses_.clear();
  data_losses_.clear();
  access_losses_.clear();
  roles_.clear();
  if (tenures_.size() > 1) tenures_.erase(tenures_.begin(), tenures_.end() - 1);  // Who leads now.
}

}  // namespace nines::world
