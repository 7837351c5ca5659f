// Translates a scenario into the input of the simulator: names become indices, node pools become nodes, and placements are calculated.
#pragma once

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The reader of the scenario has already checked every name and range, so an impossible value is a broken invariant here.
world::Options to_world(const Scenario& scenario);
// Only its topology, brokers and clusters.
world::Options clusters_in_place(const Scenario& scenario);

}  // namespace nines::scenarios
