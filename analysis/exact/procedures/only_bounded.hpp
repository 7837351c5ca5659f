// The solver only bounds some outages, such as those that take three faults in a cluster that heals itself.
// If the bound exceeds the estimate, the estimate says little and must not be reported.
#pragma once

#include <string>

#include "analysis/exact/quorum.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis {

// Whether the states that the solver did not examine can add a notable part. The solved figures are then only lower bounds.
// `beside` is the share of time that is lost with the quorum intact.
inline bool is_incomplete(const Recurring& lost, double beside = 0) {
  constexpr double notable = 0.02, negligible = 1e-10;
  return lost.unexamined > notable * (lost.fraction + beside) + negligible;
}
// Whether the solved share of time may be off by a factor of two, or is incomplete.
inline bool is_only_bounded(const Recurring& lost, double beside) { return 2 * lost.off > lost.fraction + beside || is_incomplete(lost, beside); }

// Whether this holds for the quorum of some cluster.
bool has_only_bounded_quorum(const world::Options& options);

// Turns a cluster's uptimes, downtimes and quorum losses into bounds. If the solution is incomplete, they keep both limits.
// Otherwise they keep the cautious one.
void keep_only_bounds(const Recurring& lost, const std::string& prefix, Metrics& metrics);

}  // namespace nines::analysis
