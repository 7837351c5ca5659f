// What an incident does to the programs next to the brokers, and through them to commands, exports and capabilities.
#pragma once

#include <vector>

#include "models/world/clients/history.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// When exports stop or slow down, when standalone gateways are down, when cuts hide brokers from them or from clients, and when clients lack another program that they need. The result is not sorted.
std::vector<workload::Change> program_changes(const Scenario& scenario, const Incident& incident, const world::Options& world, const world::Record& record);

// The capabilities of the incident's cluster and of the management cluster that were lost, by the same rules as in `nines run`.
std::vector<LostCapability> lost_capabilities(const Scenario& scenario, const Played& played);

// What the clients of the incident's cluster see, by the same rules.
world::ClientHistory client_history(const Scenario& scenario, const Played& played);

}  // namespace nines::scenarios
