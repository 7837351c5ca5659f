// What every part of a group may read: the group's plan, which never changes.
#pragma once

#include <cstddef>
#include <span>

#include "models/raft/core.hpp"
#include "models/world/around.hpp"
#include "models/world/plan.hpp"

namespace nines::world::parts {

// The state of the machines, links and disks that a group runs on. World computes it from the active faults.
using Environment = Around;

// The Raft cores of a group, by member number.
using Cores = std::span<const raft::Core>;

// The constants of one group. Group builds a Context for each call from outside and stores none, so that a copy of a
// group refers to nothing that changes.
struct Context {
  // `scratch` receives the output of each step of a core. All groups of a world share it.
  Context(const Plan& whole, PartitionId partition, raft::Output& scratch)
      : plan(whole), group(whole.groups[partition.index()]), profile(whole.profile(group)), out(scratch) {}

  // Whether clients propose entries. Without load, only heartbeats are sent.
  bool is_loaded() const { return group.arrival_interval > 0ns; }
  // Whether followers fetch entries, as in Kafka's KRaft. Otherwise the leader pushes them.
  bool followers_fetch() const { return profile.replication == raft::Replication::pull; }
  // Whether members acknowledge entries before they flush them, as in NATS.
  bool delays_flushes() const { return profile.flush.delay > 0ns; }
  // The number of the channel that carries messages from one member to another.
  std::size_t channel(raft::Member from, raft::Member to) const { return std::size_t{from} * group.members + to; }
  const Cluster& cluster() const { return plan.options.clusters[group.cluster]; }

  const Plan& plan;
  const GroupPlan& group;
  const raft::Profile& profile;
  raft::Output& out;
};

// The least time between two arrivals on one channel, or two flushes of one disk. So time alone decides their order.
inline constexpr Duration least_gap = 1ns;

}  // namespace nines::world::parts
