// What never changes in a cluster with in-sync replicas: its rules, its brokers, and where the replicas are.
#pragma once

#include <cstdint>
#include <vector>

#include "models/raft/types.hpp"
#include "models/world/options.hpp"

namespace nines::world::in_sync {

// The replicas of one partition. Partitions with equal assignments do the same at all times, so they are simulated once.
struct Assignment {
  std::vector<std::uint32_t> brokers;    // By member, in the order of Cluster::partitions. Indices into Layout::brokers.
  std::vector<raft::Member> preference;  // All members. The first is the preferred leader.
  Duration round_trip{0};                // The mean between the first two.
  TopicRules topic{};                    // Its retention is above 0.
  bool holds_offsets = false;            // Its leader coordinates consumer groups.
};

struct Layout {
  // The cluster must have Cluster::in_sync.
  Layout(const Options& options, std::size_t cluster);

  // The index of one of `brokers`, or their number for any other.
  std::uint32_t index_of(BrokerId broker) const;

  InSyncRules rules;
  double copy_share = 0;                              // The time that a replica needs to catch up on the log of one second.
  std::vector<BrokerId> brokers;                      // Ascending, with the controllers.
  std::vector<std::uint64_t> keys;                    // By broker: the name of its random numbers.
  std::vector<Assignment> assignments;                // Each once, with those of Cluster::offsets.
  std::vector<std::uint32_t> of_partition;            // By partition of the cluster: its assignment.
  std::vector<std::vector<std::uint32_t>> of_broker;  // By broker: the assignments that it is part of.
};

// The same world with only Raft groups: each cluster with in-sync replicas has one partition, whose voters are its controllers.
Options with_controllers_only(Options options);

}  // namespace nines::world::in_sync
