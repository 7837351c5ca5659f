#include "sim/run/request_losses.hpp"

#include <algorithm>
#include <vector>

#include "analysis/exact/clients/ways.hpp"
#include "analysis/report/cluster_lines.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/replication.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/diagnosis.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/slow_figures.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::scenarios {
namespace {

using SharesByMode = std::map<std::string, double>;

// Adds the metrics whose names begin with `family`, by the rest of their names.
void add_family(const analysis::Metrics& metrics, const std::string& family, double weight, SharesByMode& shares) {
  for (const analysis::Metric& metric : metrics)
    if (metric.value && metric.name.starts_with(family)) shares[metric.name.substr(family.size())] += weight * *metric.value;
}

// The weights of the modes in the requests that fail for lack of a leader or of a program.
SharesByMode outage_weights(const Evaluation& evaluation, std::size_t cluster, const analysis::ClusterFigures& figures) {
  const std::vector<services::Capability>& capabilities = evaluation.world().services.capabilities;
  const auto& solved = evaluation.diagnosis().capabilities;
  SharesByMode weights;
  for (std::size_t c = 0; c < capabilities.size(); ++c) {
    if (capabilities[c].cluster != cluster || capabilities[c].load_share <= 0) continue;
    const std::string name = "capability." + capabilities[c].name;
    const double weight = capabilities[c].load_share * (1 - figures.value(name + ".uptime").value_or(1));
    if (const auto answer = c < solved.size() ? solved[c] : std::nullopt)
      for (const analysis::Cause& cause : answer->causes) weights[cause.mode] += weight * cause.share;
    else
      add_family(*figures.metrics, figures.prefix + name + ".share.", weight, weights);
  }
  if (!weights.empty()) return weights;
  const double down = 1 - figures.value(analysis::named::uptime_all).value_or(1);
  add_family(*figures.metrics, figures.prefix + analysis::named::downtime_share, down, weights);
  // An election stops only some partitions, and their requests may only wait.
  const analysis::GapSum* gaps = evaluation.gaps(cluster);
  const std::vector<failure::Mode>& modes = evaluation.world().modes;
  for (std::size_t m = 0; gaps != nullptr && m < modes.size(); ++m) {
    const double failing = gaps->mean_of(m, &analysis::Excess::mean_s) - gaps->mean_of(m, &analysis::Excess::delayed_s);
    double& weight = weights[modes[m].name];
    weight = std::max(0.0, weight - gaps->some_of(m).value + failing);
  }
  return weights;
}

// Adds the requests that slow brokers fail.
SharesByMode with_slow_brokers(SharesByMode shares, const Evaluation& evaluation, std::size_t cluster) {
  const world::Options& world = evaluation.world();
  if (!slows_brokers(world)) return shares;
  const workload::Deployment deployment = deployment_of(evaluation.scenario(), world, cluster);
  const auto name_of = [&](std::size_t mode) {
    return mode < world.modes.size() ? world.modes[mode].name : world.script[mode - world.modes.size()].mode;
  };
  for (const analysis::SlowBrokers& slow : slow_study(evaluation.scenario(), world, cluster, deployment).figures(world).modes)
    if (slow.failed > 0) shares[name_of(slow.mode)] += slow.failed;
  return shares;
}

SharesByMode solved_request_losses(const Evaluation& evaluation, std::size_t cluster) {
  const world::Options& world = evaluation.world();
  const analysis::ClusterFigures figures{&evaluation.report().metrics, metric_prefix(world, cluster)};
  double rest = 1 - figures.value(analysis::named::requests_succeeded).value_or(1);
  if (rest <= 0 || world.services.clients.empty()) return {};
  const std::vector failover_s(world.modes.size(), seconds(analysis::RepairTimes(world).election()));
  const std::vector<clients::Losses> on_ways = analysis::lost_on_ways_by_mode(world, cluster, failover_s);
  for (const clients::Losses& of_mode : on_ways) rest = std::max(0.0, rest - of_mode.failed_s);
  const SharesByMode slow = with_slow_brokers({}, evaluation, cluster);
  for (const auto& [mode, failed] : slow) rest = std::max(0.0, rest - failed);
  SharesByMode shares = outage_weights(evaluation, cluster, figures);
  double all_weights = 0;
  for (const auto& [mode, weight] : shares) all_weights += weight;
  for (auto& [mode, weight] : shares) weight *= all_weights > 0 ? rest / all_weights : 0;
  for (std::size_t m = 0; m < on_ways.size(); ++m) shares[world.modes[m].name] += on_ways[m].failed_s;
  for (const auto& [mode, failed] : slow) shares[mode] += failed;
  return shares;
}

}  // namespace

RequestLosses request_losses(const Evaluation& evaluation, std::size_t cluster) {
  if (const auto& simulated = evaluation.report().request_losses; cluster < simulated.size())
    return {with_slow_brokers(simulated[cluster], evaluation, cluster), "simulated, by the fault that started each period of failures; no interval"};
  return {solved_request_losses(evaluation, cluster),
          "approximated, to about 15 percentage points: failures between client and cluster are calculated for each fault, and the rest is split in "
          "proportion to the outages in which requests fail"};
}

}  // namespace nines::scenarios
