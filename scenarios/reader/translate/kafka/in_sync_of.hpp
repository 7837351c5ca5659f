// The part of a world that clusters with in-sync replicas add: their controllers, and how long their logs take to scan and to copy.
#pragma once

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The world must have the brokers and partitions of all clusters. Controllers of their own come after those brokers.
void put_in_sync_clusters(const Scenario& scenario, world::Options& world);

// How long the fullest broker needs to copy its log after it has lost its disk. It is absent unless the
// cluster has in-sync replicas.
std::optional<Duration> time_to_copy_log(const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
