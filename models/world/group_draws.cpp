// Keeps the random draws of a group from repeating. Timeouts, delays, lost packets and flush times are keyed by counters of the protocol, so that a
// sleeping group can find any draw without making the ones before it. The group moves to new streams whenever such a counter begins anew:
//
//   terms and numbers of campaigns   when a member starts on an empty disk
//   log indices                      when a member starts without the end of its log, or a backup is restored
//   numbers of a snapshot's chunks   when their receiver starts again
//
// Heartbeats are numbered within a term. Tick phases and damaged logs are keyed by Seat::epoch, which only grows. A forced majority lowers no
// counter: the survivors keep their terms, and the removed members return empty.
//
// Two repetitions are harmless and remain. A message that is sent again has the slot, and so the delay, of the first. A follower that starts twice in
// one term draws the same timeout, unless the first one began a campaign, which raises the number in the key.
#include "models/world/group.hpp"
#include "sim/base/hash.hpp"

namespace nines::world {

// All members and channels get new streams, because one member's counters also key the draws of those that answer it. Every fidelity calls this
// at the same instants: a sleeping group defers no change of a disk, and no start of a member that has not caught up.
void Group::renew_draws() {
  Hash next;
  next.add(draws_key_);
  draws_key_ = next.value();
  for (std::size_t m = 0; m < cores_.size(); ++m) cores_[m].draw_timeouts_from(stream_of(m, Purpose::election_timeout));
  for (Channel& channel : channels_) channel = Channel{.last_arrival = channel.last_arrival};  // Drops the cached draw.
  rest_ = {};                                                                                  // The scan for lost packets has read the old streams.
}

void Group::branch_off(std::uint64_t branch) {
  draws_key_ ^= branch;
  renew_draws();
  for (raft::Core& core : cores_) core.redraw_timeout();
}

// Whether `member`, which is about to start, will be sent entries or chunks that it has had before.
bool Group::repeats_slots(raft::Member member) const {
  if (has(disks_.behind, member)) return true;
  return writer_ != raft::nobody && cores_[writer_].role() == raft::Role::leader && cores_[writer_].progress(member).pending_snapshot != 0;
}

}  // namespace nines::world
