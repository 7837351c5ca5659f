// A failure detector outside Raft, which tells followers that their leader is gone. Only profiles with
// `leader_gone_after` have one. A quiescent group sends no heartbeats, and would otherwise never miss its leader.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/draws.hpp"
#include "sim/engine/cluster/group/event_queue.hpp"

namespace nines::world::parts {

// Gossip holds the *notice* that each member is going to get. The member campaigns `leader_gone_after` after it lost
// every path to its leader, unless the leader is back by then, or the member no longer follows it.
//
// * A leader is gone if its process is down, or if no path leads there and back, directly or through other members.
//   SWIM asks others to probe before it removes a member (Das et al. 2002; Zeebe FollowerRole.java,
//   handleClusterEvent). A liveness record ends when its node reaches no majority (CockroachDB replica_raft.go,
//   shouldCampaignOnWake). TiKV reports a store when one connection breaks (fsm/peer.rs, StoreUnreachable). A paused
//   member is not gone, and paths lead through it.
// * If the product's groups quiesce, only quiescent members get a notice. The others have their own timers (TiKV
//   fsm/peer.rs, on_raft_base_tick; CockroachDB replica_raft_quiesce.go, maybeUnquiesceLocked).
// * A process with ticks reads the notice at its next tick. So one member campaigns before the others.
class Gossip {
 public:
  Gossip(const raft::Profile& profile, std::size_t members) : notices_(profile.leader_gone_after > 0ns ? members : 0) {}

  // Adds a `gossip` event if `member` has lost its leader and awaits no notice yet. Call this whenever that may have
  // changed.
  void watch(const Context& c, const Environment& environment, const Draws& draws, Cores cores, raft::Member member, EventQueue& queue);
  // Withdraws a notice about another member than `leader`. It would be wrong if that member leads again later.
  void note_leader(raft::Member member, raft::Member leader) {
    if (!notices_.empty() && notices_[member].about != leader) notices_[member] = {};
  }
  // Executes a `gossip` event, or holds it if the member is paused. Returns whether the member must campaign now.
  bool deliver(Pending event, const Environment& environment, Cores cores, EventQueue& queue);

  // Whether a notice is on its way to `member`, and is still true. Such a member is not in a steady state.
  bool is_pending(const Environment& environment, Cores cores, raft::Member member) const;
  // Forgets the notices of `members`, because a jump has removed their events from the queue.
  void skip(MemberSet members);

  void add_to(Hash& hash, const Environment& environment, Cores cores) const;

 private:
  struct Notice {
    raft::Member about = raft::nobody;  // The leader that is gone. nobody: there is no notice.
    Instant at = never;                 // A `gossip` event of another instant is outdated.
  };
  std::vector<Notice> notices_;  // By member. Empty if the profile has no gossip.
};

}  // namespace nines::world::parts
