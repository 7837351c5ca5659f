// Spot machines are evicted: buying them adds the failure mode `eviction` to a scenario.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

inline constexpr const char* eviction_mode = "eviction";

// How the machines of a pool are bought.
cost::Purchase purchase_of(const Costs& costs, const NodePool& pool);
// The names of the pools of spot machines.
std::vector<std::string> spot_pools(const Scenario& scenario);

// Adds the mode to those of the catalogue, so that `faults:` can change it. Topology, clusters and costs must be resolved before.
void add_evictions(const Document& document, Scenario& scenario, Context& context);
bool is_default_eviction(const failure::Mode& mode);  // Whether add_evictions() made the mode, and not the user.
// Restricts the mode to spot machines, after all changes are applied. A mode of that name that the scenario defines completely stays as it is.
void confine_evictions(const Document& document, Scenario& scenario, Context& context);

}  // namespace nines::scenarios
