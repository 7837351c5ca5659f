#include "sim/run/figures/parts.hpp"

#include <algorithm>

namespace nines::scenarios {

std::string metric_prefix(const world::Options& world, std::size_t cluster) {
  return world.clusters.size() > 1 ? world.clusters[cluster].name + '.' : std::string();
}

Part part_of(analysis::MetricName metric) {
  const analysis::KnownMetric* known = analysis::known_metric(metric.own());
  return known == nullptr ? Part::history : known->part;
}

bool needs_part(const std::vector<std::string>& names, Part part) {
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) { return part_of(name) == part; });
}

bool is_called(const analysis::Metric& metric, std::string_view name) {
  return metric.name.ends_with(name) && analysis::without_cluster(metric) == name;
}

std::vector<std::string> metrics_named_by(const std::vector<Expectation>& lines) {
  std::vector<std::string> names;
  names.reserve(lines.size());
  for (const Expectation& line : lines) names.emplace_back(name_of(line).own());
  return names;
}

}  // namespace nines::scenarios
