#include "sim/run/figures/faultless.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "analysis/stats/known_metrics.hpp"
#include "sim/run/source/unrest.hpp"

namespace nines::scenarios {

bool is_faultless(const world::Options& world, std::uint64_t seed) {
  return world.modes.empty() && !world::has_script(world) && world.trace == nullptr && is_at_rest(world, seed).has_value();
}

void clear_unfounded_bounds(analysis::Report& report) {
  constexpr std::array<std::string_view, 9> families{
      "uptime.", "requests.", analysis::named::nines, analysis::named::downtime, "budget.", "failover.", "client.", "capability.", "topic."};
  for (analysis::Metric& metric : report.metrics) {
    const std::string_view name = analysis::without_cluster(metric);
    if (metric.value || std::none_of(families.begin(), families.end(), [&](std::string_view family) { return name.starts_with(family); })) continue;
    metric.low.reset();
    metric.high.reset();
    metric.method = faultless_method;
  }
  report.warnings.emplace_back(faultless_warning);
}

}  // namespace nines::scenarios
