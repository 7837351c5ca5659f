// A standby is no cluster of the world. Moving to it shortens the faults from which it takes over.
#pragma once

#include "models/world/options.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

// For places that are destroyed. The scenario must have a standby.
void move_to_standby(const Scenario& scenario, world::Options& world);
// For places that return with their data, if the scenario has `movesAfter`. The world must have its restores.
void bridge_outages(const Scenario& scenario, world::Options& world);

}  // namespace nines::scenarios
