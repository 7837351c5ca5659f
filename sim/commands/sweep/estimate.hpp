// Estimates the duration of a sweep before it starts, by processing a few of its units.
#pragma once

#include <cstdint>

#include "sim/commands/sweep/course.hpp"

namespace nines::scenarios {

struct Estimate {
  std::uint64_t units = 0, replications = 0;  // For an adaptive sweep, `replications` is an upper limit.
  double seconds = 0;                         // For a single thread.
  std::uint64_t tried = 0;                    // The number of units that were processed for the estimate.
};

// Processes units for about two seconds: at least one, from different parts of the space. Throws InvalidPoint.
Estimate estimate_work(const Points& points, const Survey& survey, Sweep::Method method);

}  // namespace nines::scenarios
