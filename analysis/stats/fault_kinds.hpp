// Divides the downtime and the quorum losses of a cluster into an infrastructure part and a systemic part (failure::FaultKind).
// Each function inserts its two metrics after their total, and does nothing if `metrics` lack it. `prefix` is that of the cluster.
#pragma once

#include <string>

#include "analysis/stats/event_sum.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis {

// The infrastructure part is the rest of the total. Each part gets the whole error of the total, which is cautious.
// `systemic_minutes` is absent if the cluster has no systemic failure mode.
void put_downtime_parts(const std::string& prefix, std::optional<double> systemic_minutes, Metrics& metrics);

// Quorum losses a year. They add up to the total, and a part without a value counts as 0.
struct QuorumParts {
  Estimate infrastructure{}, systemic{};
};
void put_quorum_parts(const std::string& prefix, const QuorumParts& parts, Metrics& metrics);

// The estimate for so many losses in so many simulated years.
Estimate counted_losses(std::uint64_t losses, double years);

}  // namespace nines::analysis
