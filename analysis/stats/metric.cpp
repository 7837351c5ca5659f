#include "analysis/stats/metric.hpp"

#include <iterator>

#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {

const Metric* find(const Metrics& metrics, std::string_view name) {
  for (const Metric& metric : metrics) {
    if (metric.name == name) return &metric;
  }
  return nullptr;
}

void set_cluster(std::span<Metric> metrics, std::string_view prefix) {
  if (prefix.empty()) return;
  for (Metric& metric : metrics) metric.cluster = prefix.substr(0, prefix.size() - 1);
}

void add_to_cluster(Metrics& metrics, std::string_view cluster, Metrics more) {
  set_cluster(more, cluster);
  auto at = metrics.end();
  if (!cluster.empty())
    at = std::find_if(metrics.rbegin(), metrics.rend(), [&](const Metric& metric) { return MetricName(metric).prefix() == cluster; }).base();
  metrics.insert(at, std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
}

}  // namespace nines::analysis
