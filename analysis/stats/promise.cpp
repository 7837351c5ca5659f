#include "analysis/stats/promise.hpp"

#include <iterator>
#include <utility>

#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {

void put_promise(const std::string& cluster, const CompoundPoisson& months, const std::optional<double>& uptime, Metrics& out) {
  if (!uptime) return;
  constexpr double may_miss = 1 - kept_by;
  const auto is_kept = [](const std::optional<double>& missed) { return missed && *missed <= may_miss; };
  Metric promise{.name = cluster + named::uptime_promise,
                 .value = {},
                 .low = {},
                 .high = {},
                 .unit = "1",
                 .method = "the highest common service level that is met in 95 % of months"};
  Estimate missed;
  for (const double* level = std::end(usual_levels); level != std::begin(usual_levels) && !promise.low;) {
    --level;
    if (*level > *uptime) continue;
    Estimate here = months.exceeds((1 - *level) * seconds(month));
    const bool has_limits = here.low && here.high;
    if (has_limits && !promise.high && is_kept(here.low)) promise.high = *level;
    if (has_limits && is_kept(here.high)) promise.low = *level;
    if (promise.value || !is_kept(here.value)) continue;
    promise.value = *level;
    missed = std::move(here);
    if (!has_limits) break;
  }
  if (!promise.value) return;
  out.push_back(std::move(promise));
  out.push_back(
      {.name = cluster + named::uptime_promise_missed, .value = missed.value, .low = missed.low, .high = missed.high, .unit = "1", .method = missed.method});
}

Metrics no_promise(const std::string& cluster) {
  const char* why = "no outage was seen, or no common service level is met";
  return {without_figure(cluster + named::uptime_promise, "1", why), without_figure(cluster + named::uptime_promise_missed, "1", why)};
}

}  // namespace nines::analysis
