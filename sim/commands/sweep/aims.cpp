#include "sim/commands/sweep/aims.hpp"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <optional>
#include <set>

#include "analysis/stats/known_metrics.hpp"
#include "models/base/check.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/rows.hpp"

namespace nines::scenarios {

std::string varied_cluster(const Space& space) {
  constexpr std::string_view section = "clusters.";
  std::set<std::string> names;
  const auto add = [&](const Dimension& path) {
    if (path.name.starts_with(section)) names.insert(path.name.substr(section.size(), path.name.find('.', section.size()) - section.size()));
  };
  for (const Dimension& axis : space.dimensions()) {
    add(axis);
    std::for_each(axis.also.begin(), axis.also.end(), add);
  }
  return names.size() == 1 ? *names.begin() : std::string();
}

void keep_cluster(const std::string& cluster, analysis::Metrics& metrics) {
  if (cluster.empty()) return;
  std::erase_if(metrics, [&](const analysis::Metric& metric) {
    const std::string_view own = analysis::MetricName(metric).cluster();
    return !own.empty() && own != cluster;
  });
}

analysis::Aims aims_of(const analysis::Metrics& metrics, std::span<const std::string> others) {
  // What was never seen has only an upper limit, which is the cautious figure.
  const auto at_most = [](const analysis::Metric* metric) {
    return metric == nullptr ? analysis::Aims::unknown : metric->value.value_or(metric->high.value_or(analysis::Aims::unknown));
  };
  const auto value = [](const analysis::Metric* metric) {
    return metric == nullptr ? analysis::Aims::unknown : metric->value.value_or(analysis::Aims::unknown);
  };
  analysis::Aims aims{.cost = value(find(metrics, analysis::named::cost_month)),
                      .downtime = at_most(most_down(metrics)),
                      .quorum_losses = at_most(worst_of(metrics, analysis::named::quorum_per_year)),
                      .throughput = value(worst_of(metrics, analysis::named::throughput_healthy))};
  SIM_CHECK(others.size() < aims.others.size(), "the frontier has room for the metrics of the axes and for the verdict");
  for (std::size_t i = 0; i < others.size(); ++i) {
    const analysis::Metric* metric = worst_of(metrics, others[i]);
    aims.others.at(i) = static_cast<float>(others[i] == analysis::named::requests_succeeded ? 1 - value(metric) : at_most(metric));
  }
  return aims;
}

std::vector<bool> frontier_of(const Space& space, std::span<const std::uint64_t> points, std::span<const analysis::Aims> aims) {
  const auto& dimensions = space.dimensions();
  if (std::none_of(dimensions.begin(), dimensions.end(), [](const Dimension& one) { return one.is_condition; }))
    return analysis::pareto_frontier(aims);
  const auto conditions = [&](std::size_t i) { return parts_of(space, points[i]).conditions; };
  std::vector<std::size_t> order(points.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return conditions(a) < conditions(b); });
  std::vector<bool> frontier(points.size());
  std::vector<analysis::Aims> alike;
  for (std::size_t first = 0; first < order.size(); first += alike.size()) {
    alike.clear();
    for (std::size_t i = first; i < order.size() && conditions(order[i]) == conditions(order[first]); ++i) alike.push_back(aims[order[i]]);
    const std::vector<bool> marks = analysis::pareto_frontier(alike);
    for (std::size_t i = 0; i < marks.size(); ++i) frontier[order[first + i]] = marks[i];
  }
  return frontier;
}

}  // namespace nines::scenarios
