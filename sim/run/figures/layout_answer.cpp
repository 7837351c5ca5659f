#include "sim/run/figures/layout_answer.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/interval.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/kafka/in_sync_of.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/survived.hpp"

namespace nines::scenarios {
namespace {

analysis::Metric metric_of(const Cluster& cluster, const topology::Topology& places) {
  const broker::ZoneChance chance = chance_of_surviving_zones(cluster, places);
  const char* outcomes = is_placed_at_random(cluster)          ? "random placements"
                         : cluster.spread == Spread::scheduler ? "layouts of the scheduler"
                                                               : nullptr;
  analysis::Metric metric{.name = analysis::named::survives_zone,
                          .value = chance.value,
                          .low = chance.value,
                          .high = chance.value,
                          .unit = "1",
                          .method = outcomes == nullptr ? "exact: the layout is given" : std::string("exact: over all ") + outcomes,
                          .exact = chance.samples == 0,
                          .origin = analysis::Origin::calculated};
  if (metric.exact) return metric;
  const analysis::Interval interval = analysis::clopper_pearson(chance.survivors, chance.samples, analysis::confidence);
  metric.low = chance.survivors > 0 ? std::optional(interval.low) : std::nullopt;
  metric.high = chance.survivors < chance.samples ? std::optional(interval.high) : std::nullopt;
  if (!metric.low || !metric.high) metric.value.reset();
  metric.method = fmt::format("Clopper-Pearson interval over {} sampled {}", analysis::grouped(chance.samples), outcomes == nullptr ? "layouts" : outcomes);
  metric.origin = analysis::Origin::simulated;
  return metric;
}

analysis::Metric exact_metric(const char* name, double value, const std::string& from) {
  return {.name = name, .value = value, .low = value, .high = value, .unit = "1", .method = "exact: " + from, .exact = true, .origin = analysis::Origin::calculated};
}

analysis::Metric zones_metric(const world::Options& world, std::size_t cluster) {
  std::set<std::size_t> zones;
  for (const auto& replicas : world.clusters[cluster].partitions)
    for (const world::Replica& replica : replicas)
      zones.insert(world.topology.nodes[world.brokers[replica.broker.index()].node.index()].zone.index());
  return exact_metric(analysis::named::zones, static_cast<double>(zones.size()), "counted");
}

analysis::Metric tolerated_metric(const world::Options& world, std::size_t cluster) {
  const analysis::SurvivedFailures survives = survived_machines(world, cluster);
  analysis::Metric metric = exact_metric(analysis::named::tolerated, static_cast<double>(survives.machines), "counted");
  if (!survives.has_upgrades) return metric;
  if (!survives.upgrading)
    metric.detail = "an upgrade stops it";
  else if (survives.machines > 0)
    metric.detail =
        (survives.upgrading == 0U ? "no other may fail" : std::to_string(*survives.upgrading) + " may fail") + " while an upgrade restarts one";
  return metric;
}

analysis::Metric cpu_baseline_metric(const Scenario& scenario) {
  double least = 1;
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.machine.sustained_share > 0) least = std::min(least, pool.machine.sustained_share);
  return exact_metric(analysis::named::cpu_baseline, least, "the catalogue of machine types");
}

analysis::Metric rebuild_metric(Duration time) {
  analysis::Metric metric = exact_metric(analysis::named::rebuild, seconds(time), "the size of the log and the rate at which it is copied");
  metric.unit = "s";
  return metric;
}

// A place for backups that has no name counts as outside.
analysis::Metric regions_outside_metric(const Scenario& scenario, const Operations& operations) {
  std::set<std::string> regions;
  for (const NodePool& pool : scenario.topology.pools)
    for (const std::string& zone : pool.occupied) regions.insert(zone.substr(0, zone.find('/')));
  if (operations.standby || (operations.backup && operations.backup->place == Backup::Place::another_region))
    regions.insert(operations.recovery_region);
  const auto is_outside = [&](const std::string& name) {
    const cost::Region* region = scenario.prices ? cost::find_region(*scenario.prices, name) : nullptr;
    return region == nullptr || !lies_in(*region, operations.data_area);
  };
  return exact_metric(analysis::named::regions_outside, static_cast<double>(std::count_if(regions.begin(), regions.end(), is_outside)), "counted");
}

Wording remedy_for_brokers(const Product& product) {
  const bool has_chart = !product.chart.empty();
  const char* check = has_chart ? " To check a running cluster: kubectl get nodes,pods,statefulsets,configmaps -o json | nines import -"
                                : " To see a running cluster's zones: kubectl get nodes,pods -o wide -L topology.kubernetes.io/zone";
  return product.words.say(" Pin each {broker} to a zone") + as_hint(has_chart ? " ('nines advise --helm' writes that)" : "") +
         as_hint(", then write 'spread: zone'") + "." + as_hint(check);
}

Wording remedy_for_replicas(const Product& product) {
  if (product.zone_setting.empty())
    return product.words.say(" Keep the replicas of each {partition} in different zones") + as_hint(", and write that placement") + ".";
  return fmt::format(" In {}, {}", product.words.name, product.zone_setting) + as_hint("; then write 'placement: across-zones'") + ".";
}

}  // namespace

analysis::Metrics layout_metrics(const Scenario& scenario, const world::Options& world) {
  analysis::Metrics metrics;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    if (nodes_of(scenario.clusters[c], world.topology).empty()) continue;  // A world that a program has built may have no pools.
    const std::string prefix = metric_prefix(world, c);
    analysis::Metrics own{metric_of(scenario.clusters[c], world.topology), tolerated_metric(world, c), zones_metric(world, c)};
    if (const auto share = share_of_recommended_size(scenario, scenario.clusters[c]))
      own.push_back(exact_metric(analysis::named::recommended_size, *share, "the profile's sizes"));
    own.push_back(cpu_baseline_metric(scenario));
    if (const std::optional<Duration> time = time_to_copy_log(world, c)) own.push_back(rebuild_metric(*time));
    if (scenario.operations && !scenario.operations->data_area.empty()) own.push_back(regions_outside_metric(scenario, *scenario.operations));
    for (analysis::Metric& metric : own) metric.name.insert(0, prefix);
    analysis::set_cluster(own, prefix);
    metrics.insert(metrics.end(), own.begin(), own.end());
  }
  return metrics;
}

std::optional<analysis::Alarm> unpinned_alarm(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const Cluster& of = scenario.clusters[cluster];
  if (!lacks_pinning(of, world.topology)) return std::nullopt;
  const Product& product = product_of(of);
  const bool is_random = is_placed_at_random(of);
  std::string text = scenario.clusters.size() > 1 ? analysis::plain(of.name) + ": " : "";
  text += analysis::capitalized(analysis::installations_said(metric_of(of, world.topology))) + " the loss of every zone, because ";
  text += is_random ? "replicas are placed without regard to zones." : product.words.say("the scheduler puts the {broker}s into zones in any order.");
  const Wording remedy = as_detail(is_random ? remedy_for_replicas(product) : remedy_for_brokers(product));
  return analysis::Alarm{analysis::Alarm::Kind::unpinned, of.name, text + remedy, {is_random ? "unpinned_replicas" : "unpinned_brokers"}};
}

std::vector<analysis::Alarm> unpinned_alarms(const Scenario& scenario, const world::Options& world) {
  std::vector<analysis::Alarm> alarms;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    if (auto alarm = unpinned_alarm(scenario, world, c)) alarms.push_back(std::move(*alarm));
  return alarms;
}

analysis::Subject::Cluster::Layout layout_behind_figures(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  using enum analysis::Subject::Cluster::Layout;
  const Cluster& of = scenario.clusters[cluster];
  if (is_placed_at_random(of)) return of.spread == Spread::scheduler ? median : one_of_many;
  if (of.spread == Spread::scheduler) return depends_on_scheduler(of, world.topology) ? median : certain;
  return of.spread == Spread::zone && runs_on_kubernetes(scenario) && needs_pinned_brokers(of, world.topology) ? pinned : certain;
}

}  // namespace nines::scenarios
