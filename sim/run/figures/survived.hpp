// Counts which failures a cluster survives, from the places of its replicas and programs.
#pragma once

#include <cstddef>
#include <vector>

#include "analysis/report/detail/survival.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

analysis::SurvivedFailures survived_failures(const world::Options& world, std::size_t cluster);
analysis::SurvivedFailures survived_machines(const world::Options& world, std::size_t cluster);  // Without zones and regions.

// What the worst zone does to one capability while it is down, if every partition can still be written.
struct ZoneEffect {
  Duration longest{0};    // The longest outage of the capability.
  bool is_final = false;  // It lasts until the zone is back.
};
// By capability of the world, for faults of `mode`, which must hit zones or regions. The world must have capabilities.
std::vector<ZoneEffect> zone_effects(const world::Options& world, const failure::Mode& mode);

// The most frequent crash of this kind that hits the cluster. Null if there is none.
const failure::Mode* usual_fault(const world::Options& world, std::size_t cluster, failure::Scope scope, failure::DiskDamage damage);

}  // namespace nines::scenarios
