// A standby is no cluster of the world. Moving to it shortens the faults from which it takes over.
#pragma once

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Whether operations.recoveryRegion is the only region of the cluster, so that backups and a standby are lost with it.
bool recovers_in_place(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// Null if the scenario has none, or if it would be lost together with a cluster.
const Standby* usable_standby(const Scenario& scenario, const world::Options& world);

// For places that are destroyed. The scenario must have a standby.
void move_to_standby(const Scenario& scenario, world::Options& world);
// For places that return with their data, if the scenario has `movesAfter`. The world must have its restores.
void bridge_outages(const Scenario& scenario, world::Options& world);

}  // namespace nines::scenarios
