// The placements of products that choose the brokers of a partition themselves. Both keep the replicas and the preferred leaders of brokers as even
// as their rule allows, and need 1 <= replication <= brokers.
#pragma once

#include <vector>

#include "models/base/id.hpp"
#include "models/broker/placement.hpp"
#include "models/topology/topology.hpp"

namespace nines::broker {

// Keeps the replicas of each partition apart: by region first, then by zone, then by node. `where` is the node of each broker. The result is round
// robin wherever that keeps them as far apart.
Partitions across_zones(const topology::Topology& topology, const std::vector<NodeId>& where, int partitions, int replication);

// Takes the brokers with the fewest replicas, and breaks ties by chance. The same numbers always give the same placement.
Partitions at_random(int brokers, int partitions, int replication);

}  // namespace nines::broker
