// The service level that a design can promise. It holds for the months of the availability and for the requests, as --slo does.
#pragma once

#include <algorithm>
#include <optional>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/promise.hpp"

namespace nines::scenarios {

// 0 if `most` is below all of them.
inline double usual_level_up_to(double most) {
  double level = 0;
  for (const double usual : analysis::usual_levels)
    if (usual <= most) level = usual;
  return level;
}

// The highest usual level, or the `wanted` one if that is higher and holds too. 0 if there is none.
inline double promisable_level(const analysis::ClusterFigures& figures, std::optional<double> wanted) {
  const auto least = [&](const char* name, double otherwise) {
    const analysis::Metric* metric = figures.find(name);
    return metric != nullptr && metric->value ? metric->low.value_or(*metric->value) : otherwise;
  };
  const double most =
      std::min(least(analysis::named::uptime_promise, 0), least(analysis::named::requests_succeeded, 1));
  return std::max(usual_level_up_to(most), wanted && *wanted <= most ? *wanted : 0);
}

}  // namespace nines::scenarios
