#include "sim/commands/advise/start.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"
#include "scenarios/reader/schema/scaling.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/advise/design.hpp"
#include "sim/commands/advise/file_keys.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/run/figures/machine_notes.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

// Returns the value of a requirement. Without a typed one, that is the strictest line of the scenario. Another typed value replaces these lines.
std::optional<double> take(Requirement requirement, std::optional<double> typed, const Scenario& scenario, Start& start) {
  std::optional<double> strictest;
  std::vector<Expectation> others;
  for (const Expectation& line : start.expect) {
    if (requirement_of(line, start.name) != requirement) {
      others.push_back(line);
      continue;
    }
    if (!strictest || is_lower_limit(line) == (line.value > *strictest)) strictest = line.value;
    if (requirement == Requirement::budget || name_of(line).own() != line.metric) continue;
    // A line for all clusters still applies to the other ones.
    for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
      if (c == start.index) continue;
      Expectation& theirs = others.emplace_back(line);
      for (std::string* text : {&theirs.text, &theirs.metric}) text->insert(0, scenario.clusters[c].name + '.');
    }
  }
  if (!typed) return strictest;
  if (strictest && std::fabs(*typed - *strictest) > 1e-12 * *typed) start.expect = std::move(others);
  return typed;
}

void take_expectations(const Scenario& scenario, Start& start, Needs& needs) {
  needs.uptime = take(Requirement::uptime, needs.uptime, scenario, start);
  needs.promise = take(Requirement::promise, needs.promise, scenario, start);
  const auto budget = take(Requirement::budget, needs.budget ? std::optional(cost::value_of(needs.budget->micros)) : std::nullopt, scenario, start);
  if (needs.budget || !budget) return;
  for (const Expectation& line : start.expect)
    if (const auto micros = cost::to_millionths(*budget); micros && requirement_of(line, start.name) == Requirement::budget)
      needs.budget = cost::Money{*micros, line.currency};
}

void take_load(const Cluster& cluster, Start& start, Needs& needs) {
  if (cluster.load.busy_hours < 24 && !needs.business.busy_hours) needs.business.busy_hours = cluster.load.busy_hours;
  if (cluster.load.working_days < 365 && !needs.business.working_days) needs.business.working_days = cluster.load.working_days;
  if (cluster.load.kind == Load::Kind::appends) needs.business.entry_bytes = std::max<std::int64_t>(1, cluster.load.bytes);
  settle_load(needs);
  if (!needs.per_s && demand_of(cluster) > 0) needs.per_s = demand_of(cluster);
  if (!needs.peak_per_s && cluster.load.peak_per_s > needs.load()) needs.peak_per_s = cluster.load.peak_per_s;
  if (needs.load() != demand_of(cluster)) start.load = load_setting(cluster, needs.load());
}

std::string region_name(const std::string& zone) { return zone.substr(0, zone.find('/')); }

// Finds the machines of the cluster, and what a design must keep of them.
void take_pools(const Scenario& scenario, const Cluster& cluster, Start& start) {
  const auto has = [](const std::vector<std::string>& names, const std::string& name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  start.least_partitions = least_partitions(cluster);
  int nodes = 0;
  bool is_shared = false;
  for (const NodePool& pool : scenario.topology.pools) {
    if (!has(cluster.pools, pool.name)) continue;
    (start.pool.empty() ? start.pool : start.other_pools.emplace_back()) = "topology.nodePools." + pool.name;
    start.disk_gib = std::max(start.disk_gib, static_cast<int>((pool.disk.size_bytes + (std::int64_t{1} << 30) - 1) >> 30));
    nodes += pool.nodes;
    for (const std::string& zone : pool.occupied)
      if (!has(start.occupied, zone)) start.occupied.push_back(zone);
    for (const Cluster& other : scenario.clusters) is_shared = is_shared || (&other != &cluster && has(other.pools, pool.name));
  }
  const bool names_places = scenario.trace || !scenario.script.empty() || !scenario.member_steps.empty();
  const auto is_elsewhere = [&](const std::string& zone) { return region_name(zone) != region_name(start.occupied.front()); };
  if (is_shared || names_places || std::any_of(start.occupied.begin(), start.occupied.end(), is_elsewhere)) start.keeps = Start::Keeps::zones;
  if (cluster.pools.size() > 1 || cluster.placement == Placement::zone_aware) start.keeps = Start::Keeps::brokers;
  if (cluster.placement == Placement::fixed) start.keeps = Start::Keeps::partitions;
  if (is_shared || (names_places && nodes > cluster.brokers) || start.keeps >= Start::Keeps::brokers) start.least_nodes = nodes;
}

// The machines to choose from, unless they are those of a cloud: the pool's own, and those that the scenario defines.
std::vector<OwnMachine> machines_of(const Scenario& scenario, const NodePool& pool) {
  const std::vector<std::string> names = cloud_names();
  // If the prices hold in any region, the scenario may call its regions as it likes.
  const auto is_regional = [](const auto& machine) { return !machine.region.empty(); };
  const bool is_in_cloud = std::ranges::count(names, scenario.catalogs.prices) > 0 && std::ranges::any_of(scenario.prices->machines, is_regional);
  if (is_in_cloud && !pool.has_own_size && find_own_machine(scenario.topology, pool.type) == nullptr) return {};
  std::vector<OwnMachine> machines{{pool.machine, pool.month}};
  machines.front().type.name = pool.type.empty() ? "own" : pool.type;
  for (const OwnMachine& own : scenario.topology.machines)
    if (own.type.name != pool.type && !pool.has_own_size) machines.push_back(own);
  return machines;
}

void take_zones(const Region& region, Start& start) {
  for (const Zone& zone : region.zones) {
    start.zones.push_back(zone.name.substr(zone.name.find('/') + 1));
    start.has_racks = start.has_racks || !zone.racks.empty();
  }
}

void take_installation(const Scenario& scenario, const Cluster& cluster, Start& start, Needs& needs) {
  for (const NodePool& pool : scenario.topology.pools) {
    if (pool.name != cluster.pools.front()) continue;
    start.disk = pool.disk.type;
    start.machines = machines_of(scenario, pool);
  }
  if (scenario.prices) start.currency = scenario.costs.currency;
  start.has_components = scenario.clusters.size() > 1 || cluster.has_services || scenario.management || scenario.costs.secondary_storage;
  for (const NodePool& pool : scenario.topology.pools)
    start.has_components = start.has_components || pool.name == "storage" || pool.name == "programs" || pool.name == "reports";
  start.services = scenario.costs.services;
  for (const ServiceCount& service : start.services) start.has_components = start.has_components || service.name.starts_with("opensearch");
  needs.low_end = cluster.calibration ? 1 : cluster.costs.least_carried;
  needs.platform = runs_on_kubernetes(scenario) ? Platform::kubernetes : Platform::vm;
}

}  // namespace

Result<void> start_from(const Scenario& scenario, const std::string& text, Needs& needs) {
  std::vector<std::string> names;
  names.reserve(scenario.clusters.size());
  for (const Cluster& cluster : scenario.clusters) names.push_back(cluster.name);
  const auto index = needs.cluster.empty() ? 0 : static_cast<std::size_t>(std::find(names.begin(), names.end(), needs.cluster) - names.begin());
  if (index == names.size())
    return fail(scenario.place_of("clusters"), fmt::format("there is no cluster '{:.80}'{}", needs.cluster, did_you_mean(needs.cluster, names)));
  if (scales(scenario.member_steps))
    return fail(scenario.place_of("script"),
                "advice applies to one cluster size, but this script scales the cluster. Move the script under 'incidents'");
  for (const NodePool& pool : scenario.topology.pools)
    if (has_unknown_type(pool))
      return fail(scenario.place_of("topology.nodePools." + pool.name + ".type"),
                  "advice needs the size and the price of each machine type. Correct this type, or define it under topology.machines");
  const Cluster& cluster = scenario.clusters[index];
  Start start{.text = text,
              .file = scenario.file,
              .cluster = cluster.path,
              .pool = {},
              .zones = {},
              .index = index,
              .name = names.size() > 1 ? cluster.name : "",
              .brokers = cluster.brokers,
              .partitions = cluster.partitions,
              .copies = cluster.replication};
  take_pools(scenario, cluster, start);
  take_installation(scenario, cluster, start, needs);
  needs.cloud = scenario.catalogs.prices;
  needs.region = region_name(start.occupied.front());
  needs.profile = cluster.profile_name;
  needs.product = cluster.product;
  for (const Region& region : scenario.topology.regions)
    if (region.name == needs.region) take_zones(region, start);
  if (!needs.business.downtime_cost && scenario.operations) needs.business.downtime_cost = scenario.operations->downtime_cost_per_h;
  start.expect = scenario.expect;
  const auto asked = take(Requirement::zones, needs.zones, scenario, start);
  if (asked) needs.zones = static_cast<int>(std::clamp(std::ceil(*asked), 1.0, 100.0));
  start.asks_for_zones = asked.has_value();
  const std::size_t zones = start.keeps == Start::Keeps::nothing ? start.zones.size() : start.occupied.size();
  if (!needs.zones) needs.zones = std::min(Needs::usual_zones, static_cast<int>(zones));
  const Business& business = needs.business;
  if (start.has_components && (business.retention || business.storage || business.hosting || !business.with.empty()))
    return fail(
        scenario.place_of(cluster.path + ".components"),
        "the scenario already describes its storage and components. Change them there, and leave out --retention, --storage, --hosting and --with");
  if (business.load && business.load->counts_tasks)
    return fail(scenario.place_of(cluster.path + ".load"), "for a scenario, give --load in process instances, not in tasks");
  start.is_unpinned = cluster.spread == Spread::scheduler;
  settle_scope(needs, cluster.support);
  take_load(cluster, start, needs);
  take_expectations(scenario, start, needs);
  needs.start = std::move(start);
  return {};
}

Setting load_setting(const Cluster& cluster, double per_s) {
  const std::string path = cluster.path + ".load", rate = load_value(per_s, cluster.load.busy_hours);
  if (cluster.load.is_stated_in_bytes)
    return {path + ".throughput", fmt::format("{:.0f}B/s", std::ceil(per_s * static_cast<double>(cluster.load.bytes)))};
  if (cluster.load.kind != Load::Kind::none) return {path + (cluster.load.kind == Load::Kind::appends ? ".appends" : ".processInstances"), rate};
  return {path, product_of(cluster).counts_instances() ? fmt::format("{{processInstances: {}}}", rate) : fmt::format("{{appends: {}, size: 1KiB}}", rate)};
}

std::vector<Setting> settings_of(const Start& start, const Design& design) {
  std::vector<Setting> all;
  if (start.added_zones > 0) {
    const auto zones = std::span(start.zones).first(std::max(design.site.zones(), start.zones.size() - start.added_zones));
    all.push_back({"topology.regions." + design.site.regions.front().name + ".zones", fmt::format("['{}']", fmt::join(zones, "', '"))});
  }
  if (start.keeps < Start::Keeps::zones)
    all.push_back({start.pool + ".zones",
                   std::cmp_less(design.brokers, design.site.zones()) ? listed_zones_value(occupied_site(design)) : zones_value(design.site)});
  if (start.keeps < Start::Keeps::brokers) all.push_back({start.pool + ".nodes", std::to_string(std::max(design.brokers, start.least_nodes))});
  std::vector<std::string> pools = start.other_pools;
  pools.insert(pools.begin(), start.pool);
  for (const std::string& pool : pools)
    all.insert(all.end(), {{pool + ".type", design.machine}, {pool + ".disk.type", design.disk}, {pool + ".disk.size", fmt::format("{}Gi", design.disk_gib)}});
  all.insert(all.end(), {{start.cluster + ".brokers", std::to_string(design.brokers)},
                         {start.cluster + ".partitions", std::to_string(design.partitions)},
                         {start.cluster + ".replication", std::to_string(design.copies)}});
  if (start.is_unpinned) all.push_back({start.cluster + ".spread", "zone"});
  return all;
}

}  // namespace nines::scenarios
