#include "sim/commands/advise/helm/helm_values.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/history.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/helm/helm_file.hpp"
#include "sim/commands/advise/helm/helm_zones.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* uneven_layout = "the chart puts all brokers on one node pool and assigns replicas round-robin, but this scenario does not";

auto no_values(const std::string& reason) { return fail(Place{}, "--helm cannot write values: " + reason); }

Result<void> check_helm_chart(const Product& product, const std::string& profile, bool has_pods) {
  if (product.chart != "8.8" && product.chart != "8.9" && product.chart != "8.10")
    return no_values("it supports the charts of camunda-8.8, camunda-8.9 and camunda-8.10, but the profile is " + profile);
  if (!has_pods) return no_values("the chart needs the platform kubernetes or openshift");
  return {};
}

PodZones zones_of_brokers(const Scenario& scenario, const Cluster& cluster) {
  const topology::Topology places = places_of(scenario.topology);
  std::vector<std::string> zones;
  for (const NodeId node : broker::spread_brokers(places, nodes_of(cluster, places), cluster.brokers, Spread::zone))
    zones.push_back(places.zones[places.nodes[node.index()].zone.index()].name);
  return zones_by_region(zones);
}

HelmDesign helm_design_of(const Scenario& scenario, const Cluster& cluster) {
  HelmDesign design{scenario, cluster, product_of(cluster).chart};
  design.broker_zones = zones_of_brokers(scenario, cluster);
  design.regions = static_cast<int>(design.broker_zones.size());
  return design;
}

Result<void> check_helm_layout(const HelmDesign& design) {
  const Cluster& cluster = design.cluster;
  const auto is_region = [](const ZoneShare& share) { return share.zone.find('/') == std::string::npos; };
  const bool has_shares = design.has_named_zones() && design.regions > 1 && std::cmp_equal(cluster.shares.size(), design.regions) &&
                          std::all_of(cluster.shares.begin(), cluster.shares.end(), is_region);
  if (cluster.pools.size() > 1 || (cluster.placement != Placement::round_robin && !has_shares)) return no_values(uneven_layout);
  if (cluster.brokers % design.regions != 0 && !has_shares)
    return no_values(fmt::format("the values start the same number of brokers in each region, but the design has {} in {} regions", cluster.brokers,
                                 design.regions));
  if (cluster.replication < design.regions && design.has_named_zones())
    return no_values(fmt::format("each region needs a replica, but the design has {} in {} regions", cluster.replication, design.regions));
  if (cluster.learners + cluster.witnesses > 0) return no_values("the chart supports neither learners nor witnesses");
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
  file.set("orchestration.clusterSize", helm_string(std::to_string(cluster.brokers)), design.regions > 1 ? "The total across all regions." : "");
  file.set("orchestration.partitionCount", helm_string(std::to_string(cluster.partitions)));
  file.set("orchestration.replicationFactor", helm_string(std::to_string(cluster.replication)));
  file.set("orchestration.cpuThreadCount", threads, "One for each vCPU or each replica, whichever are fewer; at least 2.");
  file.set("orchestration.ioThreadCount", threads);
  file.set("orchestration.resources.requests", helm_resources(cluster.request));
  file.set("orchestration.resources.limits", helm_resources({cluster.cpu_limit, broker_memory_limit(design, pool, replicas)}),
           cluster.cpu_limit > 0 ? "" : "null removes the chart's CPU limit, so a broker may use its whole node.");
  if (cluster.compression != Compression::none)
    file.set_variable("orchestration", "ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION", cluster.compression == Compression::gzip ? "GZIP" : "SNAPPY");
}

void add_broker_timers(const HelmDesign& design, const raft::Profile& usual, HelmFile& file) {
  const raft::Profile& own = design.cluster.profile;
  if (own.election_timeout != usual.election_timeout)
    design.set_broker_variable("CAMUNDA_CLUSTER_RAFT_ELECTIONTIMEOUT", "ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT",
                               fmt::format("{}ms", own.election_timeout / 1ms), file);
  if (own.heartbeat != usual.heartbeat)
    design.set_broker_variable("CAMUNDA_CLUSTER_RAFT_HEARTBEATINTERVAL", "ZEEBE_BROKER_CLUSTER_HEARTBEATINTERVAL", fmt::format("{}ms", own.heartbeat / 1ms), file);
}

// "2 in europe-west1-b, 1 in europe-west1-c"
std::string nodes_in_zones(const HelmDesign& design, const NodePool& pool) {
  const topology::Topology places = places_of(design.scenario.topology);
  std::vector<std::string> parts;
  for (const std::string& zone : pool.occupied) {
    const auto is_here = [&](const auto& node) { return node.pool == pool.name && places.zones[node.zone.index()].name == zone; };
    parts.push_back(fmt::format("{} in {}", std::ranges::count_if(places.nodes, is_here), design.is_in_cloud() ? zone_label(design, zone) : zone));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

void ask_for_pools(const HelmDesign& design, HelmFile& file) {
  std::vector<std::string> pools;
  for (const NodePool& pool : design.scenario.topology.pools)
    pools.push_back(fmt::format("pool={} ({}: {})", pool.name, pool.type.empty() ? "any type" : pool.type, nodes_in_zones(design, pool)));
  file.ask(fmt::format("Create the node pools, with these labels on their nodes: {}.{}", fmt::join(pools, "; "),
                       design.is_in_cloud() ? "" : " Each node also needs the label topology.kubernetes.io/zone."));
}

// The procedures that the figures of the advice count on.
void ask_for_operations(const HelmDesign& design, HelmFile& file) {
  if (!design.scenario.operations) return;
  const Operations& operations = *design.scenario.operations;
  const std::string there = operations.recovery_region.empty() ? "another region" : operations.recovery_region;
  if (operations.backup)
    file.ask(fmt::format("Back up the brokers and the secondary storage every {}{}, and practise the restore. The chart schedules no backups.",
                         duration_value(operations.backup->every), operations.backup->place == Backup::Place::another_region ? " to " + there : ""));
  if (const auto& billed = design.scenario.costs.backups; operations.backup && billed && billed->is_kept_given)
    file.ask(fmt::format("Create the object storage for the backups, configure it as the brokers' backup store, and keep the last {}.", billed->kept));
  if (operations.standby)
    file.ask(operations.standby->kind == Standby::Kind::cold ? "Keep a plan to install the cluster in " + there + " after the loss of its own region."
                                                             : "Keep a second installation ready in " + there + ", and restore each backup there.");
  if (operations.failover) file.ask("Practise the failover. If a region is lost, the cluster stops until operators remove its brokers.");
}

// If the secondary storage is relational, Keycloak uses the same database. One task then covers both.
void ask_for_promotion(const HelmDesign& design, HelmFile& file) {
  using By = services::Writer::By;
  const auto ask = [&](const std::string& place, services::Writer::Failover failover) {
    const std::string time = duration_value(failover.takes);
    if (failover.by == By::automatic)
      file.ask(fmt::format("Automate the promotion of the database's standby. It must accept writes within {} after the loss of {}.", time, place));
    else if (failover.by == By::hand)
      file.ask(fmt::format("Practise the promotion of the database's standby. After the loss of {}, operators must complete it within {}.", place, time));
  };
  for (const char* name : {"secondaryStorage", "managementDatabase", "database"}) {
    const Component* component = design.component(name);
    if (component == nullptr || !component->writer) continue;
    const Component::Writer& writer = *component->writer;
    if (writer.from_zone.by != writer.from_region.by || writer.from_zone.takes != writer.from_region.takes)
      ask("the writer's zone, " + writer.zone, writer.from_zone);
    ask("the writer's region, " + writer.zone.substr(0, writer.zone.find('/')), writer.from_region);
    return;
  }
}

// Where a design comes from, for the first lines of its values.
struct HelmOrigin {
  std::string command, design;
  std::vector<Wording> missed{}, notes{};
  bool has_own_settings = true;  // The user wrote its scenario.
};

std::vector<std::string> helm_head(const HelmOrigin& origin, const HelmDesign& design, const HelmFile& file) {
  const char* chart = design.release == "8.8" ? "13.12.4" : design.release == "8.9" ? "14.8.0" : "15.0.0";  // Earlier ones ignore the spread.
  std::vector<std::string> lines{
      fmt::format("Values for Camunda {} (chart camunda-platform {} or later), written by '{}':", design.release, chart, origin.command), origin.design + '.'};
  for (std::string& line : helm_commands(design, chart + std::string(design.has_subcharts() ? "" : "-0"), file)) lines.push_back(std::move(line));
  if (design.has_subcharts() && file.has("orchestration", "topologySpreadConstraints"))
    lines.emplace_back("Earlier charts ignore orchestration.topologySpreadConstraints.");
  if (file.has("orchestration", "partitioning")) lines.emplace_back("The alphas of chart 15 up to alpha4 ignore orchestration.partitioning.");
  for (const std::string& missed : origin.missed) lines.push_back("ATTENTION: " + missed);
  const auto index = static_cast<std::size_t>(&design.cluster - design.scenario.clusters.data());
  Scenario without_trace = design.scenario;  // A sweep has not read the trace of its best design.
  without_trace.trace.reset();
  if (const auto unplaced = unplaced_pod(without_trace, to_world(without_trace), index)) lines.push_back("ATTENTION: " + unplaced->text);
  for (const std::string& note : origin.notes) lines.push_back("Note: " + note);
  return lines;
}

// Values have no load. So that an import can check the disks, they note how many instances of its assumed process leave the same history.
std::string annotations_of(const HelmDesign& design) {
  const std::string release = "nines/release: " + helm_string(design.release);
  const auto& history = design.cluster.history;
  if (!history || design.cluster.storage.is_relational) return '{' + release + '}';
  const Load one_task{.records_per_instance = 49, .payload_bytes = 512};
  const auto in_days = [](Duration kept) { return 24h * whole_days(kept); };
  const double each = operate_bytes(one_task, 1, in_days(design.retention.value_or(History::usual_retention)), 0) +
                      (design.cluster.storage.serves_optimize ? optimize_bytes(one_task, 1, in_days(design.optimize_retention)) : 0);
  return fmt::format("{{{}, nines/instances-per-day: \"{:.0f}\"}}", release, std::floor(history->bytes / each));
}

Result<std::string> values_text(const HelmDesign& design, const HelmOrigin& origin, const Catalogs& catalogs) {
  if (const auto checked = check_helm_layout(design); !checked) return fail(checked.error());
  HelmFile file;
  if (design.is_on_openshift) file.set("global.compatibility.openshift.adaptSecurityContext", "force");
  ask_for_pools(design, file);
  add_broker_sizes(design, design.brokers_pool(), file);
  if (const ProfileEntry* usual = catalogs.profile(design.cluster.profile_name)) add_broker_timers(design, usual->profile, file);
  add_helm_placement(design, file);
  file.set("orchestration.podAnnotations", annotations_of(design), "For 'nines import helm'.");
  if (design.component("secondaryStorage") != nullptr)
    add_helm_storage(design, file);
  else
    file.ask("Configure the secondary storage, or switch it off. The scenario does not describe one. 'nines advise FILE --helm' sizes one.");
  if (design.cluster.has_services)
    add_helm_programs(design, file);
  else
    file.set("connectors.enabled", "false", "The scenario has no room for them.");
  add_helm_priorities(design, file);
  ask_for_promotion(design, file);
  ask_for_operations(design, file);
  file.ask("Add what nines does not know: ingress and public URLs, TLS, the licence key and the first administrator.");
  if (origin.has_own_settings)
    file.ask("Add the settings of your scenario that these values leave out, such as other timeouts, probes and flow control.");
  return file.text(helm_head(origin, design, file));
}

std::optional<Duration> given_time(const Scenario& scenario, const std::string& path) {
  for (const Explanation& one : scenario.explanations)
    if (const auto time_s = one.path == path && !one.place.file.empty() ? read_seconds(one.value) : std::nullopt) return from_seconds(*time_s);
  return std::nullopt;
}

// The sizes that the scenario gives next to its components: the retention, the disks of a storage on the brokers' nodes, and Optimize's own pool.
void take_sizes_of_scenario(HelmDesign& design) {
  const Scenario& scenario = design.scenario;
  const std::string history = design.cluster.path + ".history.";
  design.retention = given_time(scenario, history + "retention");
  design.optimize_retention = given_time(scenario, history + "optimizeRetention").value_or(design.retention.value_or(History::usual_optimize_retention));
  design.has_own_machines = !scenario.topology.machines.empty();
  const Component* storage = design.component("secondaryStorage");
  if (const auto& priced = scenario.costs.secondary_storage;
      priced && storage != nullptr && storage->node_pool == design.cluster.pools.front() && storage->spec.runs == Runs::process)
    design.storage = Store{.memory_gib = static_cast<int>((storage->spec.request.memory_bytes + (1 << 30) - 1) >> 30),
                           .disk_gib = static_cast<int>(priced->disk_bytes >> 30)};
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.name == "reports")
      design.reports = Store{.nodes = pool.nodes,
                             .vcpus = static_cast<double>(pool.machine.cores),
                             .memory_gib = static_cast<int>(room_on(pool.machine, scenario).memory_bytes >> 30),
                             .disk_gib = static_cast<int>(pool.disk.size_bytes >> 30)};
}

}  // namespace

Result<void> check_helm_needs(const Needs& needs, const Catalogs& catalogs) {
  const ProfileEntry* entry = catalogs.profile(needs.profile);
  if (entry == nullptr) return {};  // The search reports it, with the names that would be right.
  if (auto checked = check_helm_chart(product_or_default(entry->product), needs.profile, needs.has_pods()); !checked) return checked;
  if (!needs.platforms.empty()) return no_values("they are for one platform, and --platform names several");
  if (needs.start && needs.start->keeps >= Start::Keeps::brokers) return no_values(uneven_layout);
  return {};
}

Result<std::string> helm_values(const Advice& advice, const Catalogs& catalogs) {
  const Needs& needs = advice.needs;
  if (const auto checked = check_helm_needs(needs, catalogs); !checked) return fail(checked.error());
  if (!advice.whole) return no_values("the services other than the brokers could not be sized. The scenario needs a load in process instances");
  const Design& whole = advice.whole->design;
  const Scenario& scenario = advice.whole->evaluation->scenario();
  HelmDesign design = helm_design_of(scenario, scenario.clusters[needs.start ? needs.start->index : 0]);
  if (whole.site.has_small_third && !design.has_named_zones())
    return no_values(
        "before 8.10, the chart starts the same number of brokers at each site, but the small third site has fewer. Use --without sites=3 to exclude "
        "such designs");
  if (design.component("secondaryStorage") == nullptr) return no_values("the scenario describes no secondary storage under components");
  design.storage = whole.installation->storage;
  design.reports = whole.installation->reports;
  design.retention = needs.business.retention;
  design.optimize_retention = needs.business.kept_in_optimize();
  design.is_on_openshift = needs.runs_on() == Platform::openshift;
  design.has_own_machines = !whole.installation->is_in_cloud;
  return values_text(design, {"nines advise", words_of(whole, needs), advice.missed, advice.warnings, needs.start.has_value()}, catalogs);
}

Result<void> check_helm_product(const Scenario& scenario) {
  if (scenario.clusters.size() > 1)
    return no_values("the scenario has several clusters. 'nines advise FILE --cluster NAME --helm' writes the values for one of them");
  const Cluster& cluster = scenario.clusters.front();
  return check_helm_chart(product_of(cluster), cluster.profile_name, runs_on_kubernetes(scenario));
}

Result<std::string> helm_values(const Scenario& scenario, const Catalogs& catalogs) {
  if (const auto checked = check_helm_product(scenario); !checked) return fail(checked.error());
  const Cluster& cluster = scenario.clusters.front();
  HelmDesign design = helm_design_of(scenario, cluster);
  take_sizes_of_scenario(design);
  const std::string words =
      fmt::format("{}, with brokers: {}, partitions: {}, replicas: {}", scenario.metadata.name, cluster.brokers, cluster.partitions, cluster.replication);
  return values_text(design, {"nines", words}, catalogs);
}

std::vector<std::string> helm_pods(const Scenario& scenario) {
  if (!check_helm_product(scenario)) return {};
  const Cluster& cluster = scenario.clusters.front();
  const HelmDesign design = helm_design_of(scenario, cluster);
  if (!check_helm_layout(design)) return {};
  const topology::Topology places = places_of(scenario.topology);
  std::vector<std::string> zones;
  for (const NodeId node : nodes_of_brokers(cluster, places)) zones.push_back(places.zones[places.nodes[node.index()].zone.index()].name);
  return broker_pods(design, zones);
}

}  // namespace nines::scenarios
