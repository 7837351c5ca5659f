// The changes to a cluster that `nines explain` tries.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "models/world/options.hpp"
#include "sim/commands/explain/improve.hpp"

namespace nines::scenarios {

// Zones, replicas and regions are only changed for clusters with one node pool and the usual placement.
bool can_propose_changes(const Cluster& cluster);

// Absent if people are on call around the clock already.
std::optional<Improvement> on_call_proposal(const Scenario& scenario);

// Each has only its words and its settings.
std::vector<Improvement> proposals_for(const Scenario& scenario, const world::Options& world, std::size_t cluster, const Catalogs& catalogs);

}  // namespace nines::scenarios
