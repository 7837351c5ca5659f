#include "analysis/stats/fault_kinds.hpp"

#include <algorithm>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

Metric part_of_total(const Metric& total, std::string name, const Estimate& estimate) {
  Metric part = without_figure(std::move(name), total.unit, estimate.method);
  part.value = estimate.value;
  part.low = estimate.low;
  part.high = estimate.high;
  const bool is_none = part.value == 0.0 && part.high == 0.0;  // The model has no such fault.
  part.exact = is_none || (total.exact && part.value && part.low == part.high);
  part.origin = is_none ? Origin::calculated : total.origin;
  part.cluster = total.cluster;
  return part;
}

// `other` is the rest of the total. A part that was never seen has only an upper limit.
Estimate rest_of_total(const Metric& total, double other) {
  constexpr double rounding = 1e-9;
  const double value = total.value.value_or(0) - other;
  Estimate part{.value = {}, .low = {}, .high = {}, .method = total.method};
  if (total.high) part.high = std::max(0.0, *total.high - other);
  if (is_bound(total) && total.low) part.low = std::max(0.0, *total.low - other);
  if (value <= rounding * other) return part;
  part.value = value;
  if (total.low) part.low = std::max(0.0, *total.low - other);
  return part;
}

}  // namespace

void put_downtime_parts(const std::string& prefix, std::optional<double> systemic_minutes, Metrics& metrics) {
  const auto total = std::ranges::find(metrics, prefix + named::downtime, &Metric::name);
  if (total == metrics.end()) return;
  const double all = total->value.value_or(total->low.value_or(0));
  const double systemic = std::min(systemic_minutes.value_or(0), all);
  const Estimate none{0.0, 0.0, 0.0, "exact: the model has no systemic fault"};
  Metrics parts{part_of_total(*total, prefix + named::downtime_infrastructure, rest_of_total(*total, systemic)),
                part_of_total(*total, prefix + named::downtime_systemic, systemic_minutes || !has_figure(*total) ? rest_of_total(*total, all - systemic) : none)};
  metrics.insert(std::next(total), parts.begin(), parts.end());
}

void put_quorum_parts(const std::string& prefix, const QuorumParts& parts, Metrics& metrics) {
  const auto total = std::ranges::find(metrics, prefix + named::quorum_per_year, &Metric::name);
  if (total == metrics.end()) return;
  const Metrics both{part_of_total(*total, prefix + named::quorum_infrastructure, parts.infrastructure),
                     part_of_total(*total, prefix + named::quorum_systemic, parts.systemic)};
  metrics.insert(std::next(total), both.begin(), both.end());
}

Estimate counted_losses(std::uint64_t losses, double years) {
  if (losses == 0) return {{}, {}, garwood(0, confidence, Sides::upper_only).high / years, "none seen: rule of three"};
  const Interval limits = garwood(losses, confidence);
  return {static_cast<double>(losses) / years, limits.low / years, limits.high / years,
          "Poisson interval (Garwood) over " + counted(losses, "quorum losses")};
}

}  // namespace nines::analysis
