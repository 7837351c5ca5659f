#include "sim/run/figures/board_design.hpp"

#include <algorithm>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/brokers_capacity.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {

analysis::board::Terms board_terms(const Scenario& scenario, const std::vector<Expectation>& requirements, const std::string& cluster) {
  using enum Expectation::Comparison;
  analysis::board::Terms terms{.words = table_words_of(scenario)};
  if (has_own_sites(scenario)) terms.places = analysis::own_places;
  // A requirement on one of several clusters, or in another currency, is no line across a column.
  for (const Expectation& line : requirements)
    if ((line.cluster.empty() || line.cluster == cluster) && (line.currency.empty() || line.currency == scenario.costs.currency))
      terms.targets.push_back({std::string(name_of(line).own()), line.value, line.comparison == at_least || line.comparison == greater});
  const auto own = std::ranges::find(scenario.clusters, cluster, &Cluster::name);
  if (own != scenario.clusters.end() || scenario.clusters.size() == 1) {
    const Cluster& only = own != scenario.clusters.end() ? *own : scenario.clusters.front();
    terms.commands = command_words(only);
    terms.load_per_s = demand_of(only);
  }
  terms.is_systemic_assumed = std::ranges::any_of(
      to_world(scenario).modes, [](const failure::Mode& mode) { return is_systemic(mode) && mode.evidence == failure::Evidence::assumed; });
  return terms;
}

analysis::DesignVerdict with_limits(analysis::DesignVerdict verdict, const std::vector<Expectation>& requirements) {
  for (analysis::Expectation& missed : verdict.missed) {
    const auto line = std::ranges::find(requirements, missed.text, &Expectation::text);
    if (line == requirements.end() || !missed.metric.empty()) continue;
    missed.metric = name_of(*line).own();
    missed.limit = line->value;
  }
  return verdict;
}

std::optional<double> hidden_capacity(const Scenario& scenario, const analysis::Metrics& metrics) {
  const analysis::Metric* healthy = find(metrics, analysis::named::throughput_healthy);
  if (healthy == nullptr || scenario.clusters.size() != 1) return std::nullopt;
  // Stored results do not name the limit, so it is calculated again.
  const workload::Deployment deployment = deployment_of(scenario, to_world(scenario), 0);
  const workload::Limit limit = workload::capacity(deployment, workload::healthy(deployment)).binding;
  if (limit.resource != workload::Resource::secondary_storage || !deployment.storage.is_assumed) return std::nullopt;
  return capacity_without_storage(deployment);
}

}  // namespace nines::scenarios
