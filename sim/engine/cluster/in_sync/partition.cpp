// The elections and the eligible replicas follow PartitionChangeBuilder.java of Kafka 4.4, and the commits Partition.scala.
#include "sim/engine/cluster/in_sync/partition.hpp"

#include <algorithm>
#include <bit>

#include "models/failure/standstill.hpp"

namespace nines::world::in_sync {
namespace {

using Context = Partition::Context;
using raft::Member;
using raft::nobody;

// Calls `act` for each member of the set, in ascending order.
template <class Act>
void for_each(Members members, const Act& act) {
  for (unsigned rest = members; rest != 0; rest &= rest - 1) act(static_cast<Member>(std::countr_zero(rest)));
}

// Those that `member` reaches, itself included.
MemberSet reached_by(const Context& c, Member member) {
  if (!c.environment.are_connected) return all_of(c.assignment.brokers.size());
  const BrokerId own = c.layout.brokers[c.assignment.brokers[member]];
  MemberSet reached;
  for (const Member other : c.assignment.preference)
    if (c.environment.are_connected(own, c.layout.brokers[c.assignment.brokers[other]])) reached.insert(other);
  return reached;
}

// The most preferred of `members` that is not fenced, or nobody.
Member first_unfenced(const Context& c, MemberSet members) {
  const auto can_lead = [&](Member member) { return has(members, member) && !c.sessions.is_fenced(c.assignment.brokers[member]); };
  const auto found = std::ranges::find_if(c.assignment.preference, can_lead);
  return found == c.assignment.preference.end() ? nobody : *found;
}

// Kafka lowers the minimum to the number of replicas.
int least_in_sync(const Context& c) { return std::min(c.assignment.topic.min_replicas, static_cast<int>(c.assignment.brokers.size())); }

int needed_for_writes(const Context& c) { return c.layout.rules.acks == Acks::all ? least_in_sync(c) : 1; }

bool are_enough(const Context& c, MemberSet members) {
  if (!c.environment.are_connected) return members != 0 && count(members) >= needed_for_writes(c);
  const auto could_lead = [&](Member member) { return has(members, member) && count(members & reached_by(c, member)) >= needed_for_writes(c); };
  return std::ranges::any_of(c.assignment.preference, could_lead);
}

// The replicas of a broker share its rate. A partition with little load is done early, and the others when the broker is.
double copy_share_of(const Context& c) { return c.layout.copy_share * std::min(1.0, c.assignment.topic.weight); }

Duration copy_time(const Context& c, Duration missing) {
  return from_seconds(copy_share_of(c) * seconds(std::min(missing, c.assignment.topic.retention)));
}

}  // namespace

Partition::Partition(const Layout& layout, const Assignment& assignment, Keep keep)
    : leader_(assignment.preference.front()),
      last_leader_(leader_),
      known_(leader_),
      in_sync_(all_of(assignment.brokers.size())),
      following_(in_sync_),
      logs_(assignment.brokers.size(), {.end = assignment.topic.retention, .flushed_at = Instant{} + layout.rules.writeback}),
      acknowledged_(assignment.topic.retention),
      keep_(keep) {}

void Partition::forget_books() {
  ledger_.forget();
  losses_.clear();
}

// Brings the logs to the present instant.
void Partition::count_writes(const Context& c) {
  const Duration passed = c.now - counted_;
  if (passed <= 0ns) return;
  counted_ = c.now;
  const Duration written = ledger_.writable() ? passed : 0ns;
  acknowledged_ += written;
  for_each(following_, [&](Member member) {
    logs_[member].end = acknowledged_;
    if (written > 0ns) logs_[member].flushed_at = c.now + c.layout.rules.writeback;
  });
  for_each(all_of(logs_.size()) - following_, [&](Member member) {
    Log& log = logs_[member];
    if (has(lagging_, member)) {
      log.missing = std::min(log.missing + written, c.assignment.topic.retention);
    } else if (log.due != never && !has(in_sync_, member) && copy_share_of(c) > 0) {
      log.missing -= from_seconds(std::min(seconds(log.missing), seconds(passed) / copy_share_of(c)));
    }
  });
}

void Partition::lose_page_cache(const Context& c, Member member) {
  count_writes(c);
  Log& log = logs_[member];
  log.end -= std::clamp<Duration>(log.flushed_at - c.now, 0ns, log.end);
  log.flushed_at = c.now;
  following_.erase(member);
}

void Partition::lose_end_of_log(const Context& c, Member member) {
  constexpr Duration damaged = 1s;  // An assumption.
  count_writes(c);
  logs_[member].end -= std::min(logs_[member].end, damaged);
  following_.erase(member);
}

void Partition::lose_disk(const Context& c, Member member) {
  count_writes(c);
  logs_[member].end = 0ns;
  logs_[member].missing = std::min(acknowledged_, c.assignment.topic.retention);
  following_.erase(member);
}

void Partition::restore(const Context& c, Duration since_backup) {
  count_writes(c);
  losses_.push_back({c.now, std::min(since_backup, c.assignment.topic.retention), cause_});
  acknowledged_ = c.assignment.topic.retention;
  std::ranges::fill(logs_, Log{.end = acknowledged_});
  leader_ = nobody;
  in_sync_ = following_ = {};
  eligible_ = all_of(logs_.size());
}

void Partition::set_in_sync(const Context& c, MemberSet next) {
  const bool keeps_eligible = c.layout.rules.eligible_leaders;
  if (next == 0 && !keeps_eligible) return;  // The last member stays, and leads again whatever it has lost.
  eligible_ = keeps_eligible && count(next) < least_in_sync(c) ? (eligible_ | in_sync_) - next : MemberSet{};
  for (const Member member : c.assignment.preference)
    if (has(next, member) != has(in_sync_, member)) logs_[member].due = never;
  in_sync_ = next;
}

void Partition::fence(const Context& c, Member member) {
  if (!has(in_sync_, member)) return;
  count_writes(c);
  set_in_sync(c, in_sync_ - only(member));
  if (member == leader_) leader_ = nobody;
  elect(c);
}

void Partition::admit(const Context& c, Member member, Sessions::Decision decision) {
  count_writes(c);
  if (decision == Sessions::Decision::admitted_after_crash) eligible_.erase(member);
  elect(c);
}

void Partition::elect(const Context& c) {
  if (leader_ != nobody) return;
  const MemberSet safe = in_sync_ != 0 ? in_sync_ : eligible_;
  Member next = first_unfenced(c, safe != 0 ? safe : only(last_leader_));
  if (next == nobody && c.assignment.topic.unclean_election) next = first_unfenced(c, all_of(logs_.size()));
  if (next == nobody) return;
  if (!has(safe, next)) in_sync_ = eligible_ = {};
  set_in_sync(c, in_sync_ | only(next));
  hand_over(c, next);
}

void Partition::hand_over(const Context& c, Member next) {
  // With acks=1, a leader that is replaced while it runs has just acknowledged records that nobody will fetch.
  if (c.layout.rules.acks == Acks::leader && has(following_, next) && next != last_leader_ && ledger_.writable())
    logs_[next].end -= std::min(logs_[next].end, c.assignment.round_trip + InSyncRules::late_notice);
  for (Log& log : logs_) log.due = never;
  following_ = {};
  leader_ = last_leader_ = next;
  has_taken_over_ = false;
  ++epoch_;
  serves_from_ = commits_from_ = c.now + c.layout.rules.handover;
}

// A follower that fetches before the new leader is ready gets an error, and pauses.
void Partition::return_leadership(const Context& c) {
  constexpr double too_early = 0.6;  // In 61 of the 98 returns in the fitted recordings of tests/real/kafka.
  const Member preferred = c.assignment.preference.front();
  ledger_.note_rebalancing(c.now);
  hand_over(c, preferred);
  if (c.sessions.phase(c.assignment.brokers[preferred], c.now) < too_early) commits_from_ += c.layout.rules.fetch_backoff;
}

// The other replicas cut their logs to that of the new leader. One that is elected while it is dead never gets this far.
void Partition::take_over(const Context& c) {
  has_taken_over_ = true;
  const Duration kept = logs_[leader_].end;
  if (kept < acknowledged_) losses_.push_back({c.now, std::min(acknowledged_ - kept, c.assignment.topic.retention), cause_});
  acknowledged_ = kept;
  for (Log& log : logs_) {
    log.end = std::min(log.end, kept);
    log.missing = std::min(log.missing, kept);
  }
}

// The leader and the followers that get its log. Empty unless the leader works.
MemberSet Partition::fetching(const Context& c, const Replicas& replicas) const {
  if (leader_ == nobody) return {};
  // A new process can fetch before it has registered, if a controller tells it the leaders.
  MemberSet working = (c.sessions.has_controller() ? replicas.running : replicas.running & replicas.registered) - replicas.stalled;
  // A new process leads nothing before it has registered. With an empty disk, its fetches do not move the high watermark either.
  for_each(working - replicas.registered, [&](Member member) {
    if (member == leader_ || logs_[member].end == 0ns) working.erase(member);
  });
  return has(working, leader_) ? working & reached_by(c, leader_) : MemberSet{};
}

void Partition::set_timers(const Context& c, const Replicas& replicas, MemberSet fetch) {
  const InSyncRules& rules = c.layout.rules;
  const MemberSet followers = leader_ == nobody ? all_of(logs_.size()) : all_of(logs_.size()) - only(leader_);
  const MemberSet falling_behind = fetch != 0 ? followers & (in_sync_ - fetch) : MemberSet{};
  const MemberSet catching_up = followers & replicas.unfenced & (fetch - in_sync_);
  for_each(followers - falling_behind - catching_up, [&](Member member) { logs_[member].due = never; });
  for_each(falling_behind, [&](Member member) {
    if (logs_[member].due != never) return;
    logs_[member].due = c.now + rules.lag + from_seconds(seconds(rules.lag_check()) * c.sessions.phase(c.assignment.brokers[leader_], c.now));
  });
  for_each(catching_up, [&](Member member) {
    if (logs_[member].due == never) logs_[member].due = after(c.now + rules.rejoin, copy_time(c, logs_[member].missing));
  });
}

Instant Partition::next_balancing(const Context& c) const {
  const Member preferred = c.assignment.preference.front();
  const Duration every = c.layout.rules.balances_every;
  if (every <= 0ns || !c.sessions.has_controller() || leader_ == preferred || first_unfenced(c, in_sync_) != preferred) return never;
  return next_tick(c.sessions.elected_at() + every, every, std::max(c.now, c.sessions.elected_at() + every));
}

// Whether the partition takes no writes until a fault ends, although enough of its replicas run.
bool Partition::is_stuck(const Context& c, MemberSet running, MemberSet fetch) const {
  if (!c.environment.has_controller_quorum) return true;
  if (leader_ == nobody) {
    const MemberSet safe = in_sync_ != 0 ? in_sync_ : eligible_ != 0 ? eligible_ : only(last_leader_);
    return (safe & running) == 0 && !c.assignment.topic.unclean_election;
  }
  const std::uint32_t broker = c.assignment.brokers[leader_];
  if (fetch == 0 || !c.sessions.is_heard(broker)) return false;
  return c.sessions.condition(broker).is_hidden || count(running & reached_by(c, leader_)) < needed_for_writes(c);
}

Ledger::Quorum Partition::quorum(const Context& c, const Replicas& replicas, MemberSet fetch) const {
  using enum Ledger::Quorum;
  MemberSet running = replicas.running;
  for_each(running - in_sync_, [&](Member member) {
    if (fetch != 0 && copy_time(c, logs_[member].missing) > failure::longest_pause) running.erase(member);
  });
  const MemberSet still = replicas.stalled;
  if (!are_enough(c, running)) return lost;
  if (!are_enough(c, running - still)) return standstill;
  if (c.now >= commits_from_ && is_stuck(c, running, fetch)) return in_sync_ - running == 0 && (in_sync_ & still) != 0 ? standstill : lost;
  // A leader whose disk hangs still sends heartbeats, so nobody replaces it.
  return leader_ != nobody && c.sessions.condition(c.assignment.brokers[leader_]).disk_hangs ? standstill : complete;
}

// With acks=1, a replaced leader acknowledges records that it will cut from its log.
void Partition::review_clients(const Context& c) {
  const Member asked = known_.member();
  const Duration astray = known_.review(c.now, leader_, c.assignment, c.sessions, c.layout.rules);
  if (astray > 0ns && asked != last_leader_ && c.layout.rules.acks == Acks::leader) losses_.push_back({c.now, astray, cause_});
}

void Partition::review(const Context& c) {
  count_writes(c);
  const bool waits_for_all = c.layout.rules.acks == Acks::all;
  const Replicas replicas = c.sessions.replicas_on(c.assignment.brokers);
  const MemberSet fetch = fetching(c, replicas);
  if (fetch != 0 && !has_taken_over_) take_over(c);
  const MemberSet had_followed = following_;
  following_ = fetch & in_sync_;
  lagging_ = replicas.running - fetch;
  for_each(following_, [&](Member member) {
    logs_[member].end = acknowledged_;
    logs_[member].missing = 0ns;
  });
  // With acks=1, the leader has acknowledged what these followers were about to fetch.
  if (!waits_for_all && ledger_.writable())
    for_each(had_followed - following_ - only(last_leader_),
             [&](Member member) { logs_[member].end -= std::min(logs_[member].end, c.assignment.round_trip); });
  set_timers(c, replicas, fetch);

  const bool serves = fetch != 0 && c.now >= serves_from_ && !c.sessions.condition(c.assignment.brokers[leader_]).is_hidden;
  const bool commits = c.now >= commits_from_ && in_sync_ - fetch == 0 && count(in_sync_) >= least_in_sync(c);
  const bool is_writable = serves && (commits || !waits_for_all);
  review_clients(c);
  is_readable_ = serves && commits && known_.member() == leader_ && !known_.is_rejoining();
  ledger_.note_quorum(c.now, cause_, is_writable ? Ledger::Quorum::complete : quorum(c, replicas, fetch));
  ledger_.note_writer(c.now, cause_, is_writable ? leader_ : nobody, epoch_);
  if (keep_ == Keep::in_sync_sets) ledger_.note_voters(c.now, in_sync_);

  balances_at_ = next_balancing(c);
  due_ = std::min(balances_at_, known_.due());
  for (const Instant at : {serves_from_, commits_from_})
    if (at > c.now) due_ = std::min(due_, at);
  // The leader needs the controller for each change of the in-sync set.
  if (fetch == 0 || !c.sessions.is_heard(c.assignment.brokers[leader_])) return;
  for (const Log& log : logs_) due_ = std::min(due_, std::max(c.now, log.due));
}

void Partition::act(const Context& c) {
  count_writes(c);
  if (balances_at_ == c.now) return return_leadership(c);
  if (leader_ == nobody || !c.sessions.is_heard(c.assignment.brokers[leader_])) return;
  MemberSet next = in_sync_;
  for (const Member member : c.assignment.preference) {
    if (logs_[member].due > c.now) continue;
    next = has(in_sync_, member) ? next - only(member) : next | only(member);
  }
  set_in_sync(c, next);
}

}  // namespace nines::world::in_sync
