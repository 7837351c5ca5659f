#include "sim/run/reconcile.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

#include <fmt/format.h>

#include "analysis/exact/capability.hpp"
#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/report/alarms.hpp"
#include "analysis/report/format.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/replication.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/solutions.hpp"
#include "sim/run/solved.hpp"

namespace nines::scenarios {
namespace {

constexpr double to_five_errors = 2.5;  // Widens a 95 % interval so much because the durations of outages are skewed.

// A false alarm is about as rare as one of the self-check.
bool contradicts(const analysis::Metric& simulated, const analysis::Metric& calculated, double years) {
  const std::optional<double> low = calculated.low ? calculated.low : calculated.value, high = calculated.high ? calculated.high : calculated.value;
  if (!low || !high) return false;
  const double nearest = std::clamp(simulated.value.value_or(0), *low, *high);
  if (analysis::without_cluster(simulated) == analysis::named::data_loss) {
    const double events = simulated.value.value_or(0) * years;
    return analysis::p_of_sum(events, events, nearest * years) < analysis::SelfCheck::alarm;
  }
  if (simulated.bound() != analysis::Bound::two_sided) return false;
  const analysis::Metric wide = analysis::stretched(simulated, to_five_errors);
  return nearest < wide.low.value_or(nearest) || nearest > wide.high.value_or(nearest);
}

// Frequent events are counted more precisely than an approximation gives them.
bool is_more_precise(const analysis::Metric& simulated, const analysis::Metric& calculated) {
  if (is_bound(calculated) && calculated.high) return simulated.value && simulated.high && *simulated.high < *calculated.high;
  const auto counted = analysis::relative_error(simulated), approximated = analysis::relative_error(calculated);
  return counted && approximated && *counted < *approximated;
}

void report_disagreement(const analysis::Metric& simulated, const analysis::Metric& solved, analysis::Report& report) {
  const Wording words = fmt::format("The simulation and the analytical method disagree on {}: {} simulated, {} computed.", solved.name,
                                    analysis::cells(simulated).value, analysis::cells(solved).value) +
                        as_detail(" The simulated figure is shown.");
  report.warnings.push_back(words.text);
  const std::string prefix = metric_prefix(simulated);
  raise_alarm(analysis::Alarm{analysis::Alarm::Kind::methods_disagree, prefix.substr(0, prefix.size() - 1), words}, report);
}

// The part of a solved share of time that a simulation of this length can lack by chance: up to ten outages of each cause.
double unseen_share(const world::Options& world, const analysis::CapabilityAnswer& solved, double exposure_s) {
  constexpr double outages = 10;  // The chance that none of so many expected ones occurs is 1 in 22,000.
  const analysis::RepairTimes repairs(world);
  double sum = 0;
  const auto add = [&](const std::string& mode, double mean_s) {
    for (const analysis::Cause& cause : solved.causes)
      if (cause.mode == mode) sum += std::min(cause.share * solved.fraction(), outages * mean_s / exposure_s);
  };
  std::uint16_t index = 0;
  for (const failure::Mode& mode : world.modes) add(mode.name, seconds(repairs.mean(index++)));
  for (const failure::Mode& mode : world.services.modes) add(mode.name, mode.duration.sample_mean_s());
  return sum;
}

// By which factor the solved downtime lies outside of what the simulated uptime allows. At most 1 if the two agree.
double capability_mismatch(const analysis::Metric& uptime, const analysis::CapabilityAnswer& solved, double unseen) {
  if (!uptime.low) return 0;
  // The solver treats processes that move to other machines, and needs with a grace, fault by fault.
  const double margin = solved.off + (solved.approximate ? 0.25 * solved.without : 0);
  const double least = solved.without - margin - unseen + solved.gaps.low, most = solved.without + margin + solved.gaps.high;
  const double seen = 1 - uptime.value.value_or(1);
  const double high = seen + to_five_errors * (1 - *uptime.low - seen);
  const double low = uptime.high && seen > 0 ? seen * std::pow((1 - *uptime.high) / seen, to_five_errors) : 0;
  return std::max(high > 0 ? least / high : 0, low > 0 ? low / most : 0);
}

std::vector<analysis::PartitionGaps> simulated_gaps(const world::Options& world, const analysis::Summary& summary, const analysis::EpisodeEstimates* episodes) {
  const auto gap = [](const analysis::Estimate& share) {
    return analysis::Gap{share.value.value_or(0), share.low.value_or(0), share.high.value_or(1)};
  };
  std::vector<analysis::PartitionGaps> gaps;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const analysis::Summary::Excess excess = episodes != nullptr ? episodes->excess(c) : summary.excess(c);
    gaps.push_back({.some = gap(excess.all), .every = gap(excess.any), .mean = gap(excess.mean), .by_mode = summary.excess_by_mode(c)});
  }
  return gaps;
}

}  // namespace

void reconcile(const analysis::Metrics& calculated, double years, analysis::Report& report) {
  if (report.metrics.empty()) return;
  for (const analysis::Metric& solved : calculated) {
    const auto simulated = std::find_if(report.metrics.begin(), report.metrics.end(), [&](const auto& one) { return one.name == solved.name; });
    if (simulated == report.metrics.end()) {
      add_metric(solved, report.metrics);
    } else if (!contradicts(*simulated, solved, years)) {
      if (!is_more_precise(*simulated, solved)) *simulated = solved;
    } else {
      report_disagreement(*simulated, solved, report);
    }
  }
}

void check_capabilities(const world::Options& world, const analysis::Summary& summary, const analysis::EpisodeEstimates* episodes, analysis::Report& report) {
  // A shorter run has little evidence, and for a large cluster the solution would take longer than the run.
  double enough_years = 20;
  for (const world::Cluster& cluster : world.clusters) enough_years = std::max(enough_years, static_cast<double>(cluster.partitions.size()));
  if (world.services.capabilities.empty() || summary.totals().years < enough_years) return;
  const auto solved = analysis::capabilities_of(analysis::model_of(world).value(), world, simulated_gaps(world, summary, episodes));
  // Capabilities share most of their components, so only the largest difference is reported.
  double largest = 1;
  std::optional<std::pair<analysis::Metric, double>> worst;  // The simulated uptime and the solved one.
  for (std::size_t c = 0; c < solved.size(); ++c) {
    const analysis::Metric* simulated =
        analysis::find(report.metrics, analysis::name_of(world, world.services.capabilities[c], "capability.") + ".uptime");
    if (simulated == nullptr || !solved[c] || solved[c]->waits) continue;
    const double mismatch = capability_mismatch(*simulated, *solved[c], unseen_share(world, *solved[c], summary.totals().years * seconds(year)));
    if (mismatch <= largest) continue;
    largest = mismatch;
    worst = {*simulated, analysis::uptime_of(solved[c]->fraction())};
  }
  if (!worst) return;
  const auto& [simulated, uptime] = *worst;
  report_disagreement(simulated, {.name = simulated.name, .value = uptime, .low = {}, .high = {}, .unit = simulated.unit, .method = {}}, report);
}

double random_share(const world::Options& world, const std::string& prefix, const analysis::Metrics& metrics) {
  std::set<std::string> names;
  for (const failure::Mode& mode : world.modes)
    if (!mode.recorded) names.insert(prefix + analysis::named::downtime_share + mode.name);
  for (const failure::ScriptedFault& fault : world.script) names.erase(prefix + analysis::named::downtime_share + fault.mode);
  double sum = 0;
  for (const analysis::Metric& metric : metrics)
    if (names.contains(metric.name)) sum += metric.value.value_or(0);
  return std::min(1.0, sum);
}

void put_range(const world::Options& world, std::size_t cluster, const analysis::Summary& summary, std::uint64_t seed, analysis::Metrics& metrics) {
  const std::string prefix = metric_prefix(world, cluster);
  const world::Options solvable = analysis::reduce(world).solvable;
  std::vector<double> gaps = summary.excess_by_mode(cluster);
  analysis::add_full_disks(world, cluster, gaps);
  std::optional<analysis::Band> band = analysis::catalogue_band(solvable, cluster, gaps, seed);
  const analysis::Metric* downtime = analysis::find(metrics, prefix + analysis::named::downtime);
  if (band && downtime != nullptr && downtime->value) {
    const double down = *downtime->value / minutes_a_year;
    if (!analysis::expressible(world)) {
      const double random = down * random_share(world, prefix, metrics);
      const double solved = std::accumulate(gaps.begin(), gaps.end(), time_without_quorum(solvable, cluster));
      const double times = solved > 0 ? random / solved : 1;
      // A short run misses the rare long outages, so the upper end is never scaled down.
      band = {down - random + times * band->low, std::min(1.0, down - random + std::max(1.0, times) * band->high)};
    }
    band = {std::min(band->low, down), std::max(band->high, down)};
  }
  put_band(band, prefix, metrics);
}

}  // namespace nines::scenarios
