#include "scenarios/explain/request_causes.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>

#include "analysis/exact/clients/ways.hpp"
#include "analysis/stats/replication.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "analysis/report/cluster_lines.hpp"
#include "scenarios/run/diagnosis.hpp"
#include "scenarios/run/figures/parts.hpp"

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
  if (weights.empty()) add_family(*figures.metrics, figures.prefix + analysis::named::downtime_share, 1, weights);
  return weights;
}

}  // namespace

std::vector<RequestCause> request_causes(const Evaluation& evaluation, std::size_t cluster) {
  const world::Options& world = evaluation.world();
  const analysis::ClusterFigures figures{&evaluation.report().metrics, metric_prefix(world, cluster)};
  const double failed = 1 - figures.value(analysis::named::requests_succeeded).value_or(1);
  if (failed <= 0 || world.services.clients.empty()) return {};
  const std::vector<double> on_ways =
      analysis::lost_on_ways_by_mode(world, cluster, std::vector(world.modes.size(), seconds(analysis::RepairTimes(world).election())));
  const double all_on_ways = std::accumulate(on_ways.begin(), on_ways.end(), 0.0), rest = std::max(0.0, failed - all_on_ways);
  SharesByMode shares = outage_weights(evaluation, cluster, figures);
  double all_weights = 0;
  for (const auto& [mode, weight] : shares) all_weights += weight;
  for (auto& [mode, weight] : shares) weight *= all_weights > 0 ? rest / all_weights : 0;
  for (std::size_t m = 0; m < on_ways.size(); ++m) shares[world.modes[m].name] += on_ways[m];
  std::vector<RequestCause> causes;
  for (const auto& [mode, share] : shares)
    if (share > 0) causes.push_back({mode, share / (all_on_ways + rest)});
  std::ranges::stable_sort(causes, std::greater(), &RequestCause::share);
  return causes;
}

std::string request_causes_said(const std::vector<RequestCause>& causes, std::size_t most) {
  constexpr double notable = 0.05;
  std::string words;
  for (std::size_t i = 0; i < std::min(most, causes.size()) && (i == 0 || causes[i].share >= notable); ++i)
    words += (i == 0 ? "" : ", ") + analysis::faults_called(causes[i].mode) + ' ' + analysis::fixed(100 * causes[i].share, 0) + " %";
  return words;
}

analysis::Sheet request_causes_sheet(const std::vector<RequestCause>& causes) {
  analysis::Sheet sheet{.key = "request_causes",
                        .title = {},
                        .method =
                            "approximated, to about 15 percentage points: what clients lose on their way is calculated fault by fault, and the rest "
                            "is divided as the outages are",
                        .columns = {{"mode", "mode", ""}, {"share", "share", "1"}},
                        .rows = {},
                        .notes = {}};
  for (const RequestCause& cause : causes) sheet.rows.push_back({{cause.mode}, {analysis::fixed(100 * cause.share, 0) + " %", cause.share}});
  return sheet;
}

}  // namespace nines::scenarios
