#include "scenarios/advise/helm/helm_values.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "scenarios/advise/helm/helm_file.hpp"
#include "scenarios/advise/helm/helm_zones.hpp"
#include "scenarios/advise/lines.hpp"
#include "scenarios/catalog/reader/product.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/schema/layout.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* uneven_layout = "the chart puts all brokers on one node pool and deals replicas round-robin, and this scenario does not";

// "8.9"; empty if no values are written for this profile.
std::string helm_release_of(const Needs& needs, const Catalogs& catalogs) {
  const ProfileEntry* entry = catalogs.profile(needs.profile);
  const std::string chart = entry == nullptr ? "" : product_or_default(entry->product).chart;
  return chart == "8.8" || chart == "8.9" || chart == "8.10" ? chart : "";
}

auto no_values(const std::string& reason) { return fail(Place{}, "--helm cannot write values: " + reason); }

PodZones zones_of_brokers(const Scenario& scenario, const Cluster& cluster) {
  const topology::Topology places = places_of(scenario.topology);
  std::vector<std::string> zones;
  for (const NodeId node : broker::spread_brokers(places, nodes_of(cluster, places), cluster.brokers, Spread::zone))
    zones.push_back(places.zones[places.nodes[node.index()].zone.index()].name);
  return zones_by_region(zones);
}

Result<void> check_helm_layout(const HelmDesign& design, const Site& site) {
  const Cluster& cluster = design.cluster;
  if (site.has_small_third && !design.has_named_zones())
    return no_values(
        "before 8.10, the chart starts as many brokers at each site, and the small third site has fewer; --without sites=3 leaves such designs out");
  if (cluster.pools.size() > 1 || (cluster.placement != Placement::round_robin && !site.has_small_third)) return no_values(uneven_layout);
  if (cluster.brokers % design.regions != 0 && !site.has_small_third)
    return no_values(fmt::format("the values start as many brokers in each region, and the design has {} in {} regions", cluster.brokers, design.regions));
  if (cluster.replication < design.regions && design.has_named_zones())
    return no_values(fmt::format("each region needs a replica, and the design has {} in {} regions", cluster.replication, design.regions));
  if (design.component("secondaryStorage") == nullptr) return no_values("the scenario describes no secondary storage under components");
  return {};
}

// The JVM sizes its heap by the memory limit, so a broker gets one even if the scenario has none. It is the broker's share of the node, or half of
// that if other pods run there too.
std::int64_t broker_memory_limit(const HelmDesign& design, const NodePool& pool, int replicas) {
  const Cluster& cluster = design.cluster;
  if (cluster.memory_limit_bytes > 0) return cluster.memory_limit_bytes;
  constexpr std::int64_t step = 256 << 20, chart_limit = std::int64_t{3000} << 20;
  const auto runs_here = [&](const Component& one) { return one.spec.runs == Runs::process && !one.of_management && one.node_pool == pool.name; };
  const bool is_shared = std::any_of(cluster.components.begin(), cluster.components.end(), runs_here) || design.scenario.clusters.size() > 1;
  const int parts = (cluster.brokers + pool.nodes - 1) / pool.nodes * (is_shared ? 2 : 1);
  const std::int64_t share = pool.machine.memory_bytes > 0 ? room_on(pool.machine, design.scenario).memory_bytes / parts / step * step : chart_limit;
  return std::max({share, cluster.request.memory_bytes, cluster.footprint.memory_per_replica * replicas});
}

void add_broker_sizes(const HelmDesign& design, const NodePool& pool, HelmFile& file) {
  const Cluster& cluster = design.cluster;
  const int replicas = (cluster.partitions * cluster.replication + cluster.brokers - 1) / cluster.brokers;
  const int cores = cluster.cpu_limit > 0 ? static_cast<int>(std::ceil(cluster.cpu_limit)) : pool.machine.cores;
  const std::string threads = helm_string(std::to_string(std::max(2, std::min(cores, replicas))));
  file.set("orchestration.clusterSize", helm_string(std::to_string(cluster.brokers)), design.regions > 1 ? "In all regions together." : "");
  file.set("orchestration.partitionCount", helm_string(std::to_string(cluster.partitions)));
  file.set("orchestration.replicationFactor", helm_string(std::to_string(cluster.replication)));
  file.set("orchestration.cpuThreadCount", threads, "One for each vCPU or each replica, whichever are fewer; at least 2.");
  file.set("orchestration.ioThreadCount", threads);
  file.set("orchestration.resources.requests", helm_resources(cluster.request));
  file.set("orchestration.resources.limits", helm_resources({cluster.cpu_limit, broker_memory_limit(design, pool, replicas)}),
           cluster.cpu_limit > 0 ? "" : "null removes the chart's CPU limit: a broker may use its whole node.");
  if (cluster.compression != Compression::none)
    file.set_variable("orchestration", "ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION", cluster.compression == Compression::gzip ? "GZIP" : "SNAPPY");
}

void ask_for_pools(const HelmDesign& design, HelmFile& file) {
  std::vector<std::string> pools;
  for (const NodePool& pool : design.scenario.topology.pools)
    pools.push_back(
        fmt::format("pool={} ({} x {} in {})", pool.name, pool.nodes, pool.type.empty() ? "any type" : pool.type, fmt::join(pool.occupied, ", ")));
  file.ask(fmt::format("Label the nodes: {}.{}", fmt::join(pools, "; "), design.is_in_cloud() ? "" : " Each also needs the label topology.kubernetes.io/zone."));
}

// The procedures that the figures of the advice count on.
void ask_for_operations(const HelmDesign& design, HelmFile& file) {
  if (!design.scenario.operations) return;
  const Operations& operations = *design.scenario.operations;
  const std::string there = operations.recovery_region.empty() ? "another region" : operations.recovery_region;
  if (operations.backup)
    file.ask(fmt::format("Back up the brokers and the secondary storage every {}{}, and practise the restore. The chart schedules no backups.",
                         duration_value(operations.backup->every), operations.backup->place == Backup::Place::another_region ? " to " + there : ""));
  if (operations.standby)
    file.ask(operations.standby->kind == Standby::Kind::cold ? "Keep a plan to install the cluster in " + there + " after the loss of its own region."
                                                             : "Keep a second installation ready in " + there + ", and restore each backup there.");
  if (operations.failover) file.ask("Practise the failover: if a region is lost, the cluster stops until people remove its brokers.");
}

std::vector<std::string> helm_head(const Advice& advice, const HelmDesign& design, std::size_t index, const HelmFile& file) {
  const char* chart = design.release == "8.8" ? "13.12.4" : design.release == "8.9" ? "14.8.0" : "15.0.0";  // Earlier ones ignore the spread.
  std::vector<std::string> lines{fmt::format("Values for Camunda {} (chart camunda-platform {} or later), written by 'nines advise':", design.release, chart),
                                 words_of(advice.whole.value().design, advice.needs) + '.'};
  for (std::string& line : helm_commands(design, chart + std::string(design.has_subcharts() ? "" : "-0"), file)) lines.push_back(std::move(line));
  lines.emplace_back(design.has_subcharts() ? "Earlier charts ignore orchestration.topologySpreadConstraints."
                                            : "The alphas of chart 15 up to alpha4 ignore orchestration.partitioning.");
  for (const std::string& missed : advice.missed) lines.push_back("ATTENTION: " + missed);
  if (const auto unplaced = unplaced_pod(design.scenario, advice.whole.value().evaluation->world(), index))
    lines.push_back("ATTENTION: " + *unplaced);
  for (const std::string& warning : advice.warnings) lines.push_back("Note: " + warning);
  return lines;
}

}  // namespace

Result<void> check_helm_needs(const Needs& needs, const Catalogs& catalogs) {
  if (catalogs.profile(needs.profile) == nullptr) return {};  // The search reports it, with the names that would be right.
  if (helm_release_of(needs, catalogs).empty())
    return no_values("it knows the charts of camunda-8.8, camunda-8.9 and camunda-8.10, and the profile is " + needs.profile);
  if (!needs.has_pods()) return no_values("the chart needs the platform kubernetes or openshift");
  if (needs.start && needs.start->keeps >= Start::Keeps::brokers) return no_values(uneven_layout);
  return {};
}

Result<std::string> helm_values(const Advice& advice, const Catalogs& catalogs) {
  const Needs& needs = advice.needs;
  if (const auto checked = check_helm_needs(needs, catalogs); !checked) return fail(checked.error());
  if (!advice.whole) return no_values("the parts next to the brokers could not be sized; the scenario needs a load in process instances");
  const Candidate& whole = *advice.whole;
  const std::size_t index = needs.start ? needs.start->index : 0;
  const Scenario& scenario = whole.evaluation->scenario();
  HelmDesign design{needs, *whole.design.installation, scenario, scenario.clusters[index], helm_release_of(needs, catalogs)};
  design.broker_zones = zones_of_brokers(scenario, design.cluster);
  design.regions = static_cast<int>(design.broker_zones.size());
  if (const auto checked = check_helm_layout(design, whole.design.site); !checked) return fail(checked.error());
  HelmFile file;
  if (needs.runs_on() == Platform::openshift) file.set("global.compatibility.openshift.adaptSecurityContext", "force");
  ask_for_pools(design, file);
  add_broker_sizes(design, design.brokers_pool(), file);
  add_helm_placement(design, file);
  file.set("orchestration.podAnnotations", "{nines/release: " + helm_string(design.release) + '}', "For 'nines import helm'.");
  add_helm_storage(design, file);
  add_helm_programs(design, file);
  ask_for_operations(design, file);
  file.ask("Add what the advice does not know: ingress and public URLs, TLS, the licence key and the first administrator.");
  if (needs.start) file.ask("Add the settings of your scenario that these values leave out, such as timeouts, probes and flow control.");
  return file.text(helm_head(advice, design, index, file));
}

}  // namespace nines::scenarios
