#include "analysis/exact/procedures/only_bounded.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {

bool has_only_bounded_quorum(const world::Options& options) {
  for (std::size_t c = 0; c < options.clusters.size(); ++c) {
    const world::Healing& healing = options.clusters[c].members.healing;
    const bool is_small = options.brokers.size() <= Frontier::widest;
    if (is_small && !healing.replaces_after && !healing.removes_after) continue;
    const Model model = model_of(options).value();
    const QuorumSolver solver(model, c);
    if (!solver.limits().empty() || is_only_bounded(solver.some_lost(laws_of(model)), 0)) return true;
  }
  return false;
}

void keep_only_bounds(const Recurring& lost, const std::string& prefix, Metrics& metrics) {
  constexpr std::array<std::string_view, 5> at_least{named::uptime_all, named::uptime_mean, named::uptime_any, named::nines, named::requests_succeeded};
  for (Metric& metric : metrics) {
    if (!metric.name.starts_with(prefix)) continue;
    const std::string_view name = std::string_view(metric.name).substr(prefix.size());
    const bool is_uptime = std::ranges::count(at_least, name) > 0;
    const bool is_loss = name == named::downtime || name == named::downtime_infrastructure || (name.starts_with("quorum_loss.") && name != named::quorum_systemic);
    if (!is_uptime && !is_loss) continue;
    if (!is_incomplete(lost))
      keep_limit(is_uptime ? &Metric::low : &Metric::high, metric);
    else if (name == named::uptime_mean || name == named::requests_succeeded || name.starts_with("quorum_loss."))
      continue;  // Each partition by itself is solved completely, and loss_metrics() knows the rest.
    else
      metric.value = metric.band_low = metric.band_high = std::nullopt;
    metric.origin = Origin::approximated;
    metric.method = "only a bound, so use --method simulate: " + metric.method;
  }
}

}  // namespace nines::analysis
