// Translates the simulated history of brokers, links and leaders into the changes that affect the commands of one cluster.
#pragma once

#include <vector>

#include "models/workload/requests.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// `record` must be the simulation of `world`, with the incident's script and Options::keeps_links. The result is in order of time, and numbers
// brokers and partitions as deployment_of() does.
// If a process ends, its connections are reset; if a machine, zone or region fails, the other processes receive no message. A running leader without
// a quorum continues to lead until its check-quorum window ends. Gateways learn of an absent broker through the cluster's gossip.
std::vector<workload::Change> changes_of(const Scenario& scenario, const Incident& incident, const world::Options& world, const world::Record& record);

// Whether the element `name` of a script contains this broker of the world.
bool holds(const world::Options& world, const std::string& name, std::size_t broker);

}  // namespace nines::scenarios
