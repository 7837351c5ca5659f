// The parts in which an evaluation computes its figures, and the metrics that each part holds.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/known_metrics.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

using Part = analysis::MetricPart;

// The beginning of the names of a cluster's metrics: "orders.", or nothing if there is only one cluster.
std::string metric_prefix(const world::Options& world, std::size_t cluster);
inline std::string metric_prefix(const analysis::Metric& metric) { return std::string(analysis::MetricName(metric).prefix()); }
inline void remove_cluster(analysis::Metric& metric) {
  metric.name = std::string(analysis::without_cluster(metric));
  metric.cluster.clear();
}
inline analysis::MetricName name_of(const Expectation& line) { return {line.metric, line.cluster}; }

Part part_of(analysis::MetricName metric);
// Whether a line of `expect:` can be judged without solving or simulating the availability.
inline bool is_calculated(const Expectation& line) { return part_of(name_of(line)) <= Part::layout; }
bool needs_part(const std::vector<std::string>& names, Part part);

// `name` has no cluster, and applies to the metrics of all clusters.
bool is_called(const analysis::Metric& metric, std::string_view name);
std::vector<std::string> metrics_named_by(const std::vector<Expectation>& lines);  // Without their clusters.

}  // namespace nines::scenarios
