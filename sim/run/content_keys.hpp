// The keys under which work is kept. Each has everything that its result depends on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Of the elections that are sampled under these failure modes.
std::string kind_content(const world::Options& world, const std::vector<failure::Mode>& modes, std::uint64_t seed);
std::string world_content(const world::Options& world, std::uint64_t seed);         // Of a simulation.
std::string load_content(const Scenario& scenario, const world::Options& world);    // Of the load metrics, apart from records and fault rates.
std::string impact_content(const Scenario& scenario, const world::Options& world);  // Of what single faults do.

}  // namespace nines::scenarios
