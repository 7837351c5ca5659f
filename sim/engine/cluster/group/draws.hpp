// The random numbers of a group. Each is a function of a key and a slot, not the next number of a generator. So a
// group that skips time finds the same numbers as one that simulates every heartbeat.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "models/base/random.hpp"
#include "sim/engine/cluster/group/context.hpp"

namespace nines::world::parts {

// Draws names the random streams of one group.
//
// Slots are counters of the protocol: terms, log indices, numbers of heartbeats. If such a counter begins anew, its
// draws would repeat, and one bad election would come again and again. So Group calls renew() whenever:
//
//   a member starts on an empty disk                    its terms and campaigns begin anew
//   a member starts without the end of its log          log indices are sent again
//   a backup is restored                                both
//   the receiver of a snapshot starts again             the chunks are sent again
//
// A forced majority lowers no counter: the survivors keep their terms, and the removed members return empty.
//
// Two repetitions are harmless and remain. A message that is sent again has the slot, and so the delay, of the first.
// A follower that restarts draws a new timeout, but the same one for each restart in one term, unless it has campaigned.
class Draws {
 public:
  Draws(const Streams& streams, std::uint64_t key) : streams_(streams), first_key_(key), key_(key) {}

  // Moves all members and channels to new streams, because one member's counters also key the answers to it. This
  // happens at the same instants whether the group skips time or not: no change that needs it is ever deferred.
  void renew(std::span<raft::Core> cores);
  // Makes all later draws independent of those of other branches, also the timeouts that the cores have now.
  void branch_off(std::uint64_t branch, std::span<raft::Core> cores);
  // Changes with each renewal. A cache of draws is valid only for the key with which it was filled.
  std::uint64_t key() const { return key_; }

  Stream timeouts(raft::Member member) const { return streams_.of(key_ + member, Purpose::election_timeout); }
  Stream flush_times(raft::Member member) const { return streams_.of(key_ + member, Purpose::disk_flush); }
  Stream delays(std::size_t channel) const { return streams_.of(key_ + channel, Purpose::message_delay); }
  Stream losses(std::size_t channel) const { return streams_.of(key_ + channel, Purpose::message_loss); }

  // The draws below are never renewed. Their slots are constant, or are incarnations, which only grow.

  // Decides who leads when the simulation begins.
  Stream initial_state() const { return streams_.of(first_key_, Purpose::initial_state); }
  // When the ticks of a process come, within their period. 0 if the product has no ticks.
  Duration tick_phase(const Context& c, raft::Member member, std::uint32_t incarnation) const;
  // When the link heartbeats of a channel are sent, within their period.
  Duration link_heartbeat_phase(std::size_t channel, Duration period) const;
  // When the product takes its routine snapshots, as a share of their period.
  double snapshot_phase() const;
  // The share of a damaged log's tail that can still be read, in (0, 1).
  double readable_share(raft::Member member, std::uint32_t incarnation) const;

 private:
  Streams streams_;
  std::uint64_t first_key_;  // From the cluster's name and the partition's number. It never changes.
  std::uint64_t key_;        // Equals first_key_ until the first renewal.
};

// One draw has 256 bits, and decides the delays or the losses of 16 slots.
inline constexpr std::uint64_t slots_per_draw = 16;

// The 16 bits of a draw that belong to `slot`.
inline std::uint32_t bits_of_slot(const Words& draw, std::uint64_t slot) {
  const std::uint64_t word = draw[slot % slots_per_draw / 4];
  return static_cast<std::uint32_t>(word >> (16 * (slot % 4)) & 0xffff);
}

// The slot that decides whether a message is lost. An append's own slot is its last index, which grows by
// `entries_per_append`. This numbers consecutive appends consecutively, so that they share a draw. No two slots get
// the same number.
std::uint64_t loss_slot(raft::Kind kind, std::uint64_t slot, std::uint32_t entries_per_append);

}  // namespace nines::world::parts
