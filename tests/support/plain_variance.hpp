// Predicts the variance of plain simulation from biased excursions, where plain ones would take too long.
#pragma once

#include <cstdint>

#include "analysis/rare/biasing.hpp"

namespace nines::analysis {

// The variance of one plain excursion over the squared mean, for a system with exponential distributions.
// Every plain excursion has the weight `excursions_per_s`, so the biased weights estimate E[(rate x lost)^2].
inline double plain_relative_variance(const System& system, std::uint64_t excursions) {
  const Streams streams(1, 0);
  Watch watch(*system.model);
  double sum = 0;
  double squares = 0;
  for (std::uint64_t i = 0; i < excursions; ++i) {
    const Path path = excursion_by_jumps(system, watch, streams.of(i, Purpose::excursion), Bias::balanced);
    sum += path.weight * path.lost_s;
    squares += path.weight * path.lost_s * path.lost_s;
  }
  return system.excursions_per_s * squares * static_cast<double>(excursions) / (sum * sum) - 1;
}

}  // namespace nines::analysis
