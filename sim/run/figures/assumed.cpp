#include "sim/run/figures/assumed.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

// Shares of the downtime and their limits, added up. A share without a limit may be anything from 0 to 1.
struct SummedShares {
  double value = 0, low = 0, high = 0;

  void add(const analysis::Metric& share) {
    value += share.value.value_or(0);
    low += share.low.value_or(0);
    high += share.high.value_or(1);
  }
};

std::optional<analysis::Metric> assumed_share(const world::Options& world, const std::string& prefix, const analysis::Metrics& metrics) {
  const std::string family = prefix + analysis::named::downtime_share;
  analysis::Metric sum{.name = prefix + analysis::named::downtime_assumed, .value = {}, .low = {}, .high = {}, .unit = "1", .method = {}};
  SummedShares assumed, others;
  double largest = 0;
  if (std::none_of(metrics.begin(), metrics.end(), [&](const analysis::Metric& share) { return share.name.starts_with(family); }))
    return std::nullopt;
  for (const analysis::Metric& share : metrics) {
    if (!share.name.starts_with(family)) continue;
    sum.origin = std::max(sum.origin, share.origin);
    if (!has_figure(share)) continue;
    const std::string name = share.name.substr(family.size());
    const auto is_guessed = [&](const failure::Mode& mode) {
      return mode.name == name && (mode.evidence == failure::Evidence::assumed || mode.is_duration_assumed);
    };
    const bool is_assumed = std::any_of(world.modes.begin(), world.modes.end(), is_guessed);
    (is_assumed ? assumed : others).add(share);
    if (!is_assumed || share.value.value_or(0) <= largest) continue;
    largest = *share.value;
    sum.detail = analysis::faults_called(name);
  }
  if (assumed.value + others.value <= 0) {
    sum.method = "no outage seen";
    return sum;
  }
  sum.value = std::min(assumed.value, analysis::largest_below_one);
  const double low = std::max(assumed.low, 1 - others.high), high = std::min(assumed.high, 1 - others.low);
  sum.method = "the sum of the shares of faults with an assumed rate or duration";
  if (low <= 0 && high >= 1) {
    sum.method += ", too few outages for an interval";
  } else {
    sum.low = std::clamp(low, 0.0, *sum.value);
    sum.high = std::clamp(high, *sum.value, 1.0);
  }
  return sum;
}

}  // namespace

void put_assumed_shares(const world::Options& world, analysis::Metrics& metrics) {
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const std::string prefix = metric_prefix(world, c);
    std::optional<analysis::Metric> share = assumed_share(world, prefix, metrics);
    if (!share) continue;
    analysis::set_cluster({&*share, 1}, prefix);
    std::erase_if(metrics, [&](const analysis::Metric& metric) { return metric.name == share->name; });
    const auto downtime = std::find_if(metrics.begin(), metrics.end(), [&](const analysis::Metric& metric) {
      return metric_prefix(metric) == prefix && analysis::without_cluster(metric).starts_with("downtime.");
    });
    metrics.insert(downtime == metrics.end() ? downtime : std::next(downtime), std::move(*share));
  }
}

}  // namespace nines::scenarios
