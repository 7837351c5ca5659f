// The steps of a start (models/failure/detail/start.hpp) for the brokers of a world, from their replicas, load, machines and distances.
#pragma once

#include <cstddef>
#include <memory>

#include "models/world/plan.hpp"

namespace nines::world {

// Null if no cluster adds starts to its faults. Brokers that stop together start together: as the slowest of them, also across clusters.
std::shared_ptr<const failure::StartTable> start_table_of(const Options& options, const failure::Site& site);

// The steps of the cluster's slowest broker, whether or not they are added to faults. `takes_quorum` is false.
failure::StartSteps slowest_start(const Options& options, std::size_t cluster);

// Bytes a second of one snapshot between the two most distant replicas of a partition.
double slowest_transfer_rate(const Options& options, std::size_t cluster);

}  // namespace nines::world
