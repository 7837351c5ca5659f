// The figures by which the designs of a sweep are weighed against each other, and the frontier over them.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/choose/pareto.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/stats/metric.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

// The cluster that the axes below `clusters.` change. Empty if they name none or several. Designs are weighed by the figures of this cluster.
std::string varied_cluster(const Space& space);
void keep_cluster(const std::string& cluster, analysis::Metrics& metrics);  // Removes the metrics of other clusters, unless `cluster` is empty.

// `others` names further metrics that count, as metrics_of_axes() gives them.
analysis::Aims aims_of(const analysis::Metrics& metrics, std::span<const std::string> others = {});

// For each of `points`, whether it is on the frontier of the points that have the same conditions. `aims` has one element for each point.
std::vector<bool> frontier_of(const Space& space, std::span<const std::uint64_t> points, std::span<const analysis::Aims> aims);

}  // namespace nines::scenarios
