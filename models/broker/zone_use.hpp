// Whether a placement makes use of the zones that a cluster has: whole partitions should not depend on one zone where several are there.
#pragma once

#include <vector>

#include "models/base/id.hpp"
#include "models/broker/placement.hpp"
#include "models/quorum/detail/write_rule.hpp"
#include "models/topology/topology.hpp"

namespace nines::broker {

// How many partitions lose their quorum with a single zone although their replicas, each staying in its region, could be placed so that no zone's
// loss does that. `where` is the node of each broker; `nodes` are all nodes that the brokers could use.
int partitions_wasting_zones(const topology::Topology& topology, const Partitions& partitions, const std::vector<NodeId>& where,
                             const std::vector<NodeId>& nodes, quorum::WriteRule writes = {});

}  // namespace nines::broker
