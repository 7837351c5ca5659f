// Alarms for settings of pods that undo what the replicas are for. The cluster works, and its figures include the harm.
#pragma once

#include <cstddef>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Whether a rolling update stops the next broker before the last one has joined its groups again.
bool updates_too_fast(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// Whether the cluster's data are on disks, but end with their container or pod.
bool lacks_volumes(const Scenario& scenario, const Cluster& cluster);

std::vector<analysis::Alarm> pod_alarms(const Scenario& scenario, const world::Options& world);  // Of all clusters.

}  // namespace nines::scenarios
