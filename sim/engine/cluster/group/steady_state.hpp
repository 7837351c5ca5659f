// Decides whether a group is in a steady state: it only repeats heartbeats and appends until its environment changes.
#pragma once

#include "models/world/quiet.hpp"
#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {

// The role of each live member in a steady state. Each is in exactly one of the first four sets.
struct SteadyState {
  bool exists() const { return leader != raft::nobody; }
  // Whether every live member replicates the log.
  bool do_all_replicate() const { return isolated == 0 && unheard == 0 && lagging == 0; }

  raft::Member leader = raft::nobody;  // nobody: the group is not in a steady state.
  MemberSet replicating{};             // The leader, and the followers that store and acknowledge its entries.
  MemberSet isolated{};                // See isolation.hpp.
  MemberSet unheard{};                 // They hear the leader, but nothing passes from them to it.
  MemberSet lagging{};                 // They answer heartbeats, but store no entries: their disks hang, or they wait for a chunk.
  MemberSet receivers{};               // Those of `lagging` to which a chunk of a snapshot is on its way.
  Instant until = never;               // The first of these chunks arrives, which ends the steady state.
};

// Call this just after the leader has sent its heartbeats, and only if `bounds.lasts`, which says that links and disks
// are fast enough for the timeouts. The group is steady if:
//
// 1. every part is settled: no member recovers, joins or leaves, and no disk or connection is catching up on a fault;
// 2. each follower has the leader's term, and is going to hear from it before its timer fires;
// 3. every other live member is isolated;
// 4. the queue holds only routine messages and writes, and the leader counts no lost append as in flight.
//
// A leader that never steps down can be steady without a quorum: it appends what is proposed, and commits nothing.
SteadyState find_steady_state(const Context& c, const View& view, const Quiet& bounds);

}  // namespace nines::world::parts
