#include "sim/engine/cluster/group/storage.hpp"

#include <algorithm>

namespace nines::world::parts {

Storage::Storage(const raft::Profile& profile, std::size_t members) : busy_until_(members, long_ago) {
  // Every log begins with the first leader's entry, which was flushed long ago.
  if (profile.flush.delay > 0ns) written_.add({.first = long_ago, .index = 1, .entries = 0}, long_ago);
}

void Storage::write(const Context& c, const Environment& environment, const Draws& draws, Cores cores, raft::Member member, EventQueue& queue) {
  const raft::Core& core = cores[member];
  const raft::Index last = c.out.persist_to;
  Duration flush{0};
  // Nobody waits for entries whose flush is delayed. A new term or vote is always flushed at once.
  if (!c.delays_flushes() || core.durable_term() != core.term() || core.durable_vote() != core.voted_for()) {
    const Quantiles& law = c.plan.flushes[c.group.flushes[member]];
    const Slot slot{core.term(), last, static_cast<std::uint32_t>(core.role())};
    flush = law.is_fixed() ? law.least() : law.at(draws.flush_times(member).uniform(slot));
    if (!environment.slow_disks.empty()) flush += environment.slow_disks[member];
  }
  Instant& done = busy_until_[member];
  done = std::max(queue.now() + flush, done + least_gap);
  const raft::Durable write{core.term(), core.voted_for(), last, core.log().term_at(last)};
  queue.add_write(done, member, write, c.out.once_durable);
}

void Storage::note_appended(const Context& c, raft::Member leader, raft::Index last, Instant now) {
  if (!c.delays_flushes() || leader != newest_leader_ || last == written_.last()) return;
  const auto added = static_cast<std::uint32_t>(last - std::min(last, written_.last()));
  written_.add({.first = now, .index = last, .entries = added}, now - c.profile.flush.delay);
}

// A write that was held up delays those after it. Whatever waits for them is answered within one more window.
void Storage::note_disk_change(Instant now, Duration window) {
  const Instant all_done = std::max(now, *std::max_element(busy_until_.begin(), busy_until_.end()));
  settled_at_ = std::max(settled_at_, all_done + window);
}

void Storage::skip(const Context& c, MemberSet members, const raft::Core::Jump& jump, raft::Member leader, raft::Index last) {
  for (raft::Member m = 0; m < busy_until_.size(); ++m)
    if (has(members, m)) busy_until_[m] = long_ago;
  if (!c.delays_flushes() || leader != newest_leader_ || jump.arrivals == 0) return;
  const Duration interval = c.group.arrival_interval;
  const std::uint64_t appends = jump.arrivals / c.group.arrival_entries;
  const Instant first = jump.last_arrival - static_cast<std::int64_t>(appends - 1) * interval;
  written_.add({first, interval, appends, last, c.group.arrival_entries}, jump.to - c.profile.flush.delay);
}

void Storage::add_to(Hash& hash, const raft::Profile& profile, Instant now) const {
  for (const Instant done : busy_until_) hash.add(done > now ? done : long_ago);
  if (!written_.empty()) hash.add(flushed(profile, now));
}

raft::Index last_readable(const Context& c, const raft::Core& core, double readable_share) {
  const raft::Snapshots& snapshots = c.profile.snapshots;
  const raft::Index durable = core.durable();
  raft::Index tail = durable - std::min(core.snapshot().index, durable);
  // The cores take no routine snapshots, so the tail is limited to what the product writes between two of them.
  if (snapshots.entries > 0) {
    tail = std::min(tail, snapshots.entries);
  } else if (snapshots.period > 0ns && c.is_loaded()) {
    const auto proposals = static_cast<std::uint64_t>(snapshots.period / c.group.arrival_interval);
    tail = std::min<raft::Index>(tail, proposals * c.group.arrival_entries);
  }
  return durable - tail + static_cast<raft::Index>(readable_share * static_cast<double>(tail));
}

}  // namespace nines::world::parts
