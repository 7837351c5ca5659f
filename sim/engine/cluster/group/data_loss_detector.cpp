#include "sim/engine/cluster/group/data_loss_detector.hpp"

#include <algorithm>
#include <utility>

namespace nines::world::parts {
namespace {

// Whether `count` entries of `term`, which follow the index `after`, differ from one that `core` knows to be committed.
bool replaces_committed(const raft::Core& core, raft::Index after, std::uint64_t count, raft::Term term) {
  const raft::Log& log = core.log();
  const raft::Index end = after + count;
  if (count > 0 && after < log.base()) {
    // Only the last term of a snapshot is known. No earlier entry has a higher one.
    const raft::Term last_term = log.term_at(log.base());
    if (end >= log.base() ? term != last_term : term > last_term) return true;
  }
  if (end <= log.base()) return false;
  const raft::Index from = std::max(after, log.base());
  const std::uint64_t same = log.held(from + 1, end - from, term);
  return same < end - from && from + same < core.commit();
}

// Whether an append names another entry than `core` knows to be committed. The two would exchange rejections for ever.
bool contradicts(const raft::Core& core, const raft::Message& append) {
  const raft::Log& log = core.log();
  const bool follows_committed = append.index >= log.base() && append.index <= core.commit();
  if (follows_committed && !log.matches(append.index, append.log_term)) return true;
  if (replaces_committed(core, append.index, append.entries, append.entries_term)) return true;
  raft::Index after = append.index + append.entries;
  for (std::uint8_t i = 0; i < append.more_runs; ++i) {
    if (replaces_committed(core, after, append.more[i].count, append.more[i].term)) return true;
    after += append.more[i].count;
  }
  return false;
}

std::uint64_t committed_in_own_term(const raft::Core& core) {
  raft::Index earlier = core.commit();
  while (earlier > 0 && core.log().term_at(earlier) == core.term()) --earlier;
  return core.commit() - earlier;
}

}  // namespace

void DataLossDetector::note_commits(Cores cores, MemberSet members) {
  for (raft::Member m = 0; m < cores.size(); ++m) {
    if (!has(members, m) || cores[m].commit() <= committed_) continue;
    committed_ = cores[m].commit();
    committed_term_ = cores[m].log().term_at(committed_);
  }
}

DataLossDetector::Loss DataLossDetector::check(const Context& c, const raft::Log& log) {
  const bool was_wiped = std::exchange(is_wiped_, false);
  // Without load, a log that began anew can have the same indices and terms as the lost one.
  if (committed_ <= log.base() || log.matches(committed_, committed_term_)) return {.entries = was_wiped && !c.is_loaded() ? 1U : 0U};
  raft::Index last_kept = std::max(log.base(), log.last_not_above(committed_, committed_term_));
  if (last_kept == committed_) --last_kept;  // The leader holds another entry at that index.
  return {committed_ - last_kept, last_kept};
}

void DataLossDetector::roll_back(const raft::Log& log, raft::Index last_kept) {
  committed_ = last_kept;
  committed_term_ = log.term_at(last_kept);
}

void DataLossDetector::note_restore(raft::Index entries) {
  committed_ -= entries;
  committed_term_ = 0;
  is_wiped_ = false;
}

void DataLossDetector::note_empty_disks(MemberSet voters, MemberSet before, MemberSet after, bool has_served) {
  const auto is_quorum = [&](MemberSet members) { return quorum::has_quorum(members, voters); };
  if (is_quorum(voters - before) && !is_quorum(voters - after)) ++majorities_lost_;
  if (!is_quorum(before) && is_quorum(after)) ++quorums_emptied_;
  if (after == voters && has_served) is_wiped_ = true;
}

std::optional<std::uint64_t> conflict_with(const raft::Core& receiver, const raft::Message& message) {
  using raft::Kind;
  const bool is_from_leader = message.kind == Kind::heartbeat || message.kind == Kind::append || message.kind == Kind::snapshot;
  if (!is_from_leader || message.term < receiver.term()) return std::nullopt;
  if (receiver.role() == raft::Role::leader && receiver.term() == message.term) return committed_in_own_term(receiver);
  if (message.kind == Kind::append && contradicts(receiver, message)) return 0;
  return std::nullopt;
}

}  // namespace nines::world::parts
