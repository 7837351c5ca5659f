// What an answer says about the layout of brokers and replicas: the chance that it survives every zone, and the alarm if nobody has pinned it.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "analysis/report/report.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// layout.survives_zone of each cluster. It is 0 or 1 if nothing is left to chance.
analysis::Metrics layout_metrics(const Scenario& scenario, const world::Options& world);

// Present if the chance is below 1, and pinning brokers or replicas to zones would make it 1. The text names the cluster if there are several.
std::optional<analysis::Alarm> unpinned_alarm(const Scenario& scenario, const world::Options& world, std::size_t cluster);
std::vector<analysis::Alarm> unpinned_alarms(const Scenario& scenario, const world::Options& world);  // Of all clusters.

// Which layout the other figures of the cluster describe.
analysis::Subject::Cluster::Layout layout_behind_figures(const Scenario& scenario, const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
