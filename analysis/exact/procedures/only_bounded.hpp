// The solver only bounds some outages, such as those that take three faults in a cluster that heals itself.
// If the bound exceeds the estimate, the estimate says little and must not be reported.
#pragma once

#include <string>

#include "analysis/exact/quorum.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis {

// `beside` is the share of time that is lost with the quorum intact.
inline bool is_only_bounded(const Recurring& lost, double beside) { return lost.off > lost.fraction + beside; }

// Whether this holds for the quorum of some cluster that heals itself.
bool has_only_bounded_quorum(const world::Options& options);

// Leaves only the cautious limit of a cluster's uptimes, downtimes and quorum losses.
void keep_only_bounds(const std::string& prefix, Metrics& metrics);

}  // namespace nines::analysis
