#include "analysis/stats/extrapolation.hpp"

#include <string_view>

#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {

std::optional<double> measured_for(const Metric& metric, const Metrics& metrics) {
  const std::string_view own = without_cluster(metric);
  if (!own.starts_with("throughput.") || own == named::throughput_measured) return std::nullopt;
  const Metric* measured = find(metrics, metric.name.substr(0, metric.name.size() - own.size()) + named::throughput_measured);
  return measured != nullptr ? measured->value : std::nullopt;
}

std::optional<bool> is_beyond_measured(const Metric& metric, const Metrics& metrics) {
  const std::optional<double> measured = measured_for(metric, metrics);
  if (!measured || !metric.value) return std::nullopt;
  return *metric.value > *measured;
}

}  // namespace nines::analysis
