// Delays of links with given quantiles, for tests.
#pragma once

#include <algorithm>
#include <cmath>

#include "models/topology/delay.hpp"

namespace nines::topology {

// The law whose least delay is `fixed_share` of p50, whose median is p50 and whose 99th percentile is p99, all of one way. `maximum` truncates.
// p99 <= p50 gives a law without jitter at p50.
inline LinkLaw link_law(Duration p50, Duration p99, double fixed_share, Duration maximum) {
  LinkLaw law;
  if (p99 <= p50 || fixed_share >= 1) {
    law.minimum = law.maximum = p50;
    return law;
  }
  constexpr double z99 = 2.3263478740408408;  // The standard normal's 99th percentile.
  const double fixed_s = seconds(p50) * std::clamp(fixed_share, 0.0, 1.0);
  law.minimum = from_seconds(fixed_s);
  law.jitter_median = p50 - law.minimum;
  law.jitter_sigma = std::log((seconds(p99) - fixed_s) / (seconds(p50) - fixed_s)) / z99;
  law.maximum = std::max(maximum, p99);
  return law;
}

}  // namespace nines::topology
