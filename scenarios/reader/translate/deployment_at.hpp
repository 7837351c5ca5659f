// The deployment of a cluster at either end of the range of its machines' speeds. Defined in deployment_of.cpp.
#pragma once

#include <cstddef>

#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"

namespace nines::scenarios {

// Whether the cluster runs on this pool and the speed of its machines is a range. It is not if the cluster's costs were measured on this type.
bool has_uncertain_speed(const Cluster& cluster, const NodePool& pool);

// With SpeedEnd::lowest it is deployment_of().
workload::Deployment deployment_at(SpeedEnd end, const Scenario& scenario, const world::Options& world, std::size_t index);

}  // namespace nines::scenarios
