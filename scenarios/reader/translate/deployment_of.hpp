// Describes the machines, links and partitions that carry a cluster's load. This is the input of the bottleneck law, which calculates the throughput
// from the scarcest resource, and of the simulation of single commands.
#pragma once

#include <cstddef>

#include "models/workload/deployment.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The deployment of the scenario's cluster with index `cluster`. `world` must be to_world(scenario). A command is a process instance, or an append if
// the load is given in appends. Broker b of the deployment is broker first_broker(scenario, cluster) + b of the world. Zones and regions have the
// same numbers as in the world. A broker with its own CPU limit counts as a separate machine. Of a node that other clusters use too, a machine has only this cluster's share.
workload::Deployment deployment_of(const Scenario& scenario, const world::Options& world, std::size_t cluster);

// The index of the cluster's first broker in the world.
std::size_t first_broker(const Scenario& scenario, std::size_t cluster);

// Commands per second that clients send to the cluster. 0: no load.
double demand_of(const Cluster& cluster);
// "process instances" or "appends".
const char* command_words(const Cluster& cluster);

}  // namespace nines::scenarios
