// Translates the components that run in addition to the brokers, such as the secondary storage, into the simulated world.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "models/services/services.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// `world` must already contain topology, brokers and clusters. `nodes` lists the nodes of each pool. Without components, the only capability of a
// cluster is that of its metadata group, if it has one.
services::Services services_of(const Scenario& scenario, const world::Options& world, const std::map<std::string, std::vector<NodeId>>& nodes);

}  // namespace nines::scenarios
