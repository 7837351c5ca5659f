// How far measurements support a cluster's capacity: the range around it, and the largest throughput that a test has reached.
#pragma once

#include <cstddef>
#include <optional>

#include "models/workload/deployment.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The deployment with its machines at the upper end of their range of speeds. Absent if they have no range.
std::optional<workload::Deployment> fastest_deployment(const Scenario& scenario, const world::Options& world, std::size_t cluster);

// The most commands a second that a published test has reached with as many brokers, or the user's own measurements. 0: none is known.
double most_measured_per_s(const Cluster& cluster);

}  // namespace nines::scenarios
