// Topics without a throughput are assumed to share the load evenly. That must not rule a design out, so
// these functions ask whether a fault of the design could disappear with another split.
#pragma once

#include <cstddef>
#include <optional>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// For a cluster whose logs exceed a disk: the alarm of kind `conditional` that replaces that obstacle.
// Absent if the split is not assumed, or if no split can fit.
std::optional<analysis::Alarm> disks_by_split(const Scenario& scenario, const world::Options& world,
                                              std::size_t cluster);

// The same for a cluster that is too small for its load. Absent if it is large enough, or if it is still too
// small when the topics with the fewest replicas get the load.
std::optional<analysis::Alarm> capacity_by_split(const Scenario& scenario, const world::Options& world,
                                                 std::size_t cluster);

}  // namespace nines::scenarios
