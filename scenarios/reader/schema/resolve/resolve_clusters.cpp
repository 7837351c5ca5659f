#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>

#include <fmt/format.h>

#include "models/broker/spread.hpp"
#include "scenarios/reader/catalog/profile_names.hpp"
#include "scenarios/reader/schema/kafka/in_sync.hpp"
#include "scenarios/reader/schema/kafka/topic_load.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/members.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/resolve/resolve_client.hpp"
#include "scenarios/reader/schema/writes.hpp"

namespace nines::scenarios {

namespace {

constexpr std::size_t most_clusters = 100;
constexpr int most_brokers = 2000;
constexpr int most_partitions = 20'000;

constexpr std::int64_t append_bytes = 1024;  // An assumption.

std::vector<std::string> pool_names(const Scenario& scenario) {
  std::vector<std::string> all;
  for (const auto& pool : scenario.topology.pools) all.push_back(pool.name);
  return all;
}

const NodePool* find_pool(const Scenario& scenario, std::string_view name) {
  for (const auto& pool : scenario.topology.pools)
    if (pool.name == name) return &pool;
  return nullptr;
}

const NodePool* check_pool(const Written<std::string>& name, const Scenario& scenario, Context& context) {
  const NodePool* pool = find_pool(scenario, *name);
  if (pool == nullptr) context.error(name.place, "there is no node pool named '" + *name + "'" + did_you_mean(*name, pool_names(scenario), context));
  return pool;
}

// The key of a scenario that overrides this one of a profile.
std::string key_in_cluster(const std::string& path) {
  if (path == "product.clientWay") return "client.way";
  if (path == "product.clientLibrary") return "client.library";
  if (path == "product.keepAlive") return "client.keepAlive";
  return path == "product.placement" ? "placement" : path;
}

// Explains each value of the profile that the scenario does not set. Its source is the catalogue's, or the value that it was derived from.
void explain_profile(const ProfileEntry& entry, const Cluster& cluster, Context& context) {
  if (context.only != nullptr && context.only->empty()) return;
  std::set<std::string> overridden;
  for (const auto& value : context.explanations) {
    for (const char* section : {".raft.", ".inSync.", ".service.", ".start.", ".footprint."})
      if (value.path.rfind(cluster.path + section, 0) == 0) overridden.insert(value.path);
    if (value.path.starts_with(cluster.path + ".placement")) overridden.insert(cluster.path + ".placement");
    if (value.path == cluster.path + ".client.timeout") overridden.insert(cluster.path + ".raft.clientTimeout");
    if (value.path == cluster.path + ".client.library") overridden.insert(cluster.path + ".client.keepAlive");
    for (const char* key : {".client.way", ".client.library", ".client.keepAlive"})
      if (value.path.starts_with(cluster.path + key)) overridden.insert(cluster.path + key);
  }
  const auto is_placement = [](const Explanation& value) { return value.path == "product.placement"; };
  if (!overridden.contains(cluster.path + ".placement") && std::none_of(entry.explanations.begin(), entry.explanations.end(), is_placement))
    context.explain_default(cluster.path + ".placement", "round-robin", "the profile names no other placement");
  std::map<std::string, Duration> derived;
  const auto before = derived_waits(entry.profile), after = derived_waits(cluster.profile);
  for (std::size_t i = 0; i < before.size(); ++i)
    if (before[i].second != after[i].second) derived["raft." + after[i].first] = after[i].second;
  for (const auto& value : entry.explanations) {
    const std::string path = cluster.path + '.' + key_in_cluster(value.path);
    if (overridden.contains(path)) continue;
    const auto found = derived.find(value.path);
    if (found == derived.end())
      context.explain_default(path, value.value, value.source);
    else
      context.explain_default(path, number_text(seconds(found->second)) + 's', "follows heartbeat or electionTimeout, as in " + value.source);
  }
}

void resolve_profile(const ClusterDocument& written, const Catalogs& catalogs, Cluster& cluster, Context& context) {
  if (!written.profile.ok) return;
  cluster.profile_name = *written.profile;
  const ProfileEntry* entry = catalogs.profile(cluster.profile_name);
  if (entry == nullptr) {
    context.error(written.profile.place, "there is no profile named '" + cluster.profile_name + "'" + profile_meant_by(cluster.profile_name, catalogs));
    return;
  }
  cluster.profile = entry->profile;
  cluster.product = entry->product;
  cluster.costs = entry->costs;
  cluster.support = entry->support;
  cluster.start.costs = entry->start;
  cluster.measured = entry->measured;
  if (written.service) apply(*written.service, cluster.costs);
  if (written.resources && written.resources->cpu.ok) cluster.cpu_limit = *written.resources->cpu;
  if (written.resources && written.resources->memory.ok) cluster.memory_limit_bytes = *written.resources->memory;
  if (written.resources && written.resources->heap.ok) cluster.heap_bytes = *written.resources->heap;
  cluster.footprint = entry->footprint;
  if (written.footprint) apply(*written.footprint, cluster.footprint);
  if (written.raft) apply(*written.raft, cluster.profile, written.profile.place, context);
  explain_profile(*entry, cluster, context);
  resolve_flow(written.flow, *entry, cluster, context);
  if (written.raft) warn_of_rules_without_effect(*written.raft, context);
}

void resolve_instances(const LoadDocument& load, Cluster& cluster, Context& context) {
  Load& to = cluster.load;
  const std::string path = cluster.path + ".load.";
  ProcessShape process;
  if (load.tasks.ok) process.tasks = *load.tasks;
  if (load.payload.ok) process.payload_bytes = *load.payload;
  if (load.records.ok) process.records = *load.records;
  if (load.appends_each.ok) process.appends = *load.appends_each;
  const InstanceWrites writes = writes_of(process);
  to.records_per_instance = writes.records;
  to.appends_per_instance = writes.appends;
  to.appends_per_s = to.process_instances_per_s * writes.appends;
  to.bytes = std::llround(std::min(writes.log_bytes, 1e18) / writes.appends);
  to.client_bytes_per_instance = writes.client_bytes;
  to.is_task_assumed = !load.tasks.ok && !load.records.ok && !load.appends_each.ok && !load.calibrate.given;
  to.payload_bytes = process.payload_bytes;
  if (!load.tasks.ok) context.explain_default(path + "tasksPerInstance", "1", "assumption: the smallest process with a wait state");
  if (!load.appends_each.ok)
    context.explain_default(
        path + "appendsPerInstance", number_text(to.appends_per_instance),
        "3, plus 3 per task: create, activate and complete, each a command and one batch of what follows (Zeebe ProcessingCfg.java); ten "
        "tasks cost 5.25 times as much as one (zeebe-chaos 2023-12-20)");
  if (!load.records.ok)
    context.explain_default(path + "recordsPerInstance", number_text(to.records_per_instance),
                            "36, plus 13 per task; zeebe-chaos 2026-04-17: 14,700 records/s at 300 instances/s with one task");
  if (!load.payload.ok) context.explain_default(path + "payload", "0.5KiB", "zeebe-chaos 2025-11-27: stress tests");
}

// An exporter reads every record of the log, so its backlog follows from the load unless the scenario says otherwise.
void export_all_records(const ClusterDocument& written, Cluster& cluster, Context& context) {
  double& exported = cluster.costs.service.exported;
  if (exported <= 0 || (written.service && written.service->exported.given)) return;
  exported = cluster.load.records_per_instance / cluster.load.appends_per_instance;
  const std::string path = cluster.path + ".service.exported";
  std::erase_if(context.explanations, [&](const auto& one) { return one.path == path; });
  context.explain_default(path, number_text(exported), "load.recordsPerInstance divided by load.appendsPerInstance");
}

void resolve_compression(const ClusterDocument& written, Cluster& cluster, Context& context) {
  if (written.compression.ok) cluster.compression = *written.compression;
  if (cluster.compression == Compression::none) return;
  cluster.is_ratio_assumed = !written.compression_ratio.ok;
  cluster.compression_ratio = cluster.is_ratio_assumed ? assumed_ratio(cluster.compression) : *written.compression_ratio;
  if (cluster.is_ratio_assumed)
    context.explain_default(cluster.path + ".compressionRatio", number_text(cluster.compression_ratio),
                            "assumption: usual for text; no ratio has been published for the messages of brokers");
}

// A load that has only a `rate` counts what the product counts. The rate is explained under the key of its unit.
LoadDocument with_unit(LoadDocument load, const Cluster& cluster, Context& context) {
  if (!load.rate.given) return load;
  if (load.kind == Load::Kind::none) {
    load.kind = product_of(cluster).counts_instances() ? Load::Kind::process_instances : Load::Kind::appends;
    load.process_instances = load.appends = load.rate;
  }
  const std::string path = cluster.path + (load.kind == Load::Kind::appends ? ".load.appends" : ".load.processInstances");
  if (std::none_of(context.explanations.begin(), context.explanations.end(), [&](const Explanation& one) { return one.path == path; }))
    for (Explanation& one : context.explanations)
      if (one.path == cluster.path + ".load.rate") one.path = path;
  return load;
}

void resolve_appends(const LoadDocument& load, Cluster& cluster, Context& context) {
  const std::optional<std::int64_t> batch_bytes = product_of(cluster).batch_bytes();
  cluster.load.bytes = load.size.ok ? *load.size : batch_bytes.value_or(append_bytes);
  cluster.load.appends_per_s = load.throughput.given ? *load.throughput / std::max(1.0, static_cast<double>(cluster.load.bytes)) : *load.appends;
  cluster.load.is_stated_in_bytes = load.throughput.given;
  if (load.size.ok) return;
  if (batch_bytes && !load.throughput.given && cluster.load.appends_per_s > 0)
    context.warning(
        load.appends.place,
        fmt::format("this rate counts batches of {:g} KiB, not records, so it equals {:.3g} MB/s. Give the load in MB/s, or give its size",
                    static_cast<double>(*batch_bytes) / 1024, log_bytes_per_s(cluster.load) / 1e6));
  if (batch_bytes)
    context.explain_default(cluster.path + ".load.size", std::to_string(cluster.load.bytes) + 'B', "inSync.batch");
  else
    context.explain_default(cluster.path + ".load.size", "1KiB", "assumption");
}

// Converts the peak to instances or appends a second.
void resolve_peak(const LoadDocument& load, Cluster& cluster, Context& context) {
  const bool counts_instances = load.kind == Load::Kind::process_instances;
  double& per_s = cluster.load.peak_per_s;
  per_s = load.peak->count / load.peak->unit_s;
  if (load.peak->counts_bytes) per_s /= std::max(1.0, static_cast<double>(cluster.load.bytes));
  if (load.peak->counts_tasks && load.tasks.ok) per_s /= std::max(1.0, *load.tasks);
  if (load.peak->counts_bytes && counts_instances)
    context.error(load.peak.place, "the load counts process instances, so its peak needs a rate such as 200/s");
  if (load.peak->counts_tasks && !counts_instances) context.error(load.peak.place, "tasks apply only to a load of processInstances");
}

void resolve_load(const ClusterDocument& written, Cluster& cluster, Context& context) {
  if (!written.load.ok) return;
  const LoadDocument load = with_unit(*written.load, cluster, context);
  cluster.load.kind = load.kind;
  const Written<double>& rate = load.kind == Load::Kind::appends ? load.appends : load.process_instances;
  cluster.load.is_assumed = load.assumed.ok && rate.given && *rate == load.assumed->count / load.assumed->unit_s;
  if (load.busy_hours.ok) cluster.load.busy_hours = *load.busy_hours;
  if (load.working_days.ok) cluster.load.working_days = *load.working_days;
  switch (load.kind) {
    case Load::Kind::none:
      if (!written.load.given)
        context.warning(written.profile.place, "no load is given, and election times differ slightly in an idle cluster" +
                                                   as_hint(". Write 'load: none' if the cluster really is idle"));
      return;
    case Load::Kind::process_instances:
      cluster.load.process_instances_per_s = *load.process_instances;
      resolve_instances(load, cluster, context);
      export_all_records(written, cluster, context);
      break;
    case Load::Kind::appends: resolve_appends(load, cluster, context); break;
  }
  if (load.peak.ok) resolve_peak(load, cluster, context);
  if (cluster.load.appends_per_s <= 0) context.error(written.load.place, "the load must be above 0. For an idle cluster, write 'load: none'");
  if (cluster.load.appends_per_s > 1e6 * cluster.partitions)
    context.error(written.load.place, "the load exceeds a million appends per second per partition, which no disk can sustain");
  if (cluster.load.bytes < 1) context.error(written.load.place, "an append must be at least one byte long");
}

// The number of brokers in each zone.
std::map<std::string, int> brokers_by_zone(const Cluster& cluster, const Scenario& scenario) {
  const topology::Topology places = places_of(scenario.topology);
  const std::vector<NodeId> nodes = nodes_of(cluster, places);
  std::map<std::string, int> count;
  if (nodes.empty()) return count;
  for (const NodeId node : broker::spread_brokers(places, nodes, cluster.brokers, cluster.spread))
    ++count[places.zones[places.nodes[node.index()].zone.index()].name];
  return count;
}

// Zeebe treats zones of equal priority in a way that surprises. The shares must be valid.
void warn_of_equal_priorities(const Place& place, const Cluster& cluster, const Scenario& scenario, Context& context) {
  const std::vector<ZoneShare>& shares = cluster.shares;
  if (product_of(cluster).equal_zones != EqualZones::first_leads || shares.size() < 2 || shares[0].priority != shares[1].priority) return;
  if (shares.back().priority != shares[0].priority)
    return context.warning(place, shares[0].zone + " and " + shares[1].zone + " have the same priority, but Zeebe puts all preferred leaders into " +
                                      shares[0].zone + ", which is listed first");
  if (const int missing = partitions_missing_shares(cluster, scenario.topology); missing > 0)
    context.warning(place, "all zones have the same priority, so Zeebe uses round robin. As a result, " + std::to_string(missing) + " of " +
                               std::to_string(cluster.partitions) +
                               " partitions do not have the requested replicas in each zone. Give the zones different priorities");
}

void resolve_shares(const PlacementDocument& placement, const Place& place, Cluster& cluster, const NodePool* pool, const Scenario& scenario, Context& context) {
  int sum = 0;
  const auto brokers_of = pool == nullptr ? std::map<std::string, int>{} : brokers_by_zone(cluster, scenario);
  std::set<std::string> seen;
  for (const auto& share : *placement.shares) {
    if (!share.zone.ok || !share.replicas.ok || !share.priority.ok) return;
    sum += *share.replicas;
    if (!seen.insert(*share.zone).second) context.error(share.zone.place, "the zone '" + *share.zone + "' is listed twice");
    cluster.shares.push_back({*share.zone, *share.replicas, *share.priority});
    if (pool == nullptr) continue;
    int brokers = 0;
    bool known = false;
    for (const auto& zone : pool->zones) known = known || zone == *share.zone || zone.rfind(*share.zone + '/', 0) == 0;
    for (const auto& [zone, count] : brokers_of)
      if (zone == *share.zone || zone.rfind(*share.zone + '/', 0) == 0) brokers += count;
    if (!known)
      context.error(share.zone.place, "the node pool has no zone '" + *share.zone + "'" + did_you_mean(*share.zone, pool->zones, context));
    else if (brokers < *share.replicas)
      context.error(share.replicas.place, std::to_string(*share.replicas) + " replicas of a partition need as many brokers; " + *share.zone +
                                              " has " + std::to_string(brokers));
  }
  if (sum != cluster.replication)
    context.error(place, "the zones hold " + std::to_string(sum) + " replicas in total, but the replication factor is " + std::to_string(cluster.replication));
  std::stable_sort(cluster.shares.begin(), cluster.shares.end(), [](const ZoneShare& a, const ZoneShare& b) { return a.priority > b.priority; });
  if (context.error_count() == 0 && !brokers_of.empty()) warn_of_equal_priorities(place, cluster, scenario, context);
  if (const std::string& since = product_of(cluster).zone_aware_since; !since.empty())
    context.warning(place, "zone-aware placement was added in " + since + ", so " + cluster.profile_name + " would not place replicas this way");
}

void resolve_fixed(const PlacementDocument& placement, const Place& place, Cluster& cluster, Context& context) {
  cluster.fixed.assign(static_cast<std::size_t>(cluster.partitions), {});
  std::set<int> seen;
  for (const auto& partition : *placement.fixed) {
    if (!partition.partition.ok || !partition.replicas.ok) return;
    if (*partition.partition > cluster.partitions) {
      context.error(partition.partition.place, "there are only " + std::to_string(cluster.partitions) + " partitions");
      continue;
    }
    if (!seen.insert(*partition.partition).second)
      context.error(partition.partition.place, "partition " + std::to_string(*partition.partition) + " is listed twice");
    if (static_cast<int>(partition.replicas->size()) != cluster.replication)
      context.error(partition.replicas.place, std::to_string(partition.replicas->size()) + " replicas are listed, but the replication factor is " +
                                                  std::to_string(cluster.replication));
    auto& replicas = cluster.fixed[static_cast<std::size_t>(*partition.partition - 1)];
    replicas.clear();
    std::set<int> brokers;
    int top = 0, tops = 0;
    for (const auto& replica : *partition.replicas) {
      if (!replica.broker.ok || !replica.priority.ok) return;
      if (*replica.broker >= cluster.brokers)
        context.error(replica.broker.place, "there is no broker " + std::to_string(*replica.broker) + "; brokers are numbered from 0 to " +
                                                std::to_string(cluster.brokers - 1));
      if (!brokers.insert(*replica.broker).second)
        context.error(replica.broker.place, "broker " + std::to_string(*replica.broker) + " is listed twice");
      tops = *replica.priority == top ? tops + 1 : *replica.priority > top ? 1 : tops;
      top = std::max(top, *replica.priority);
      replicas.push_back({*replica.broker, *replica.priority});
    }
    if (tops > 1)
      context.warning(partition.replicas.place, "this partition has no preferred leader, because two replicas share the highest priority");
  }
  if (static_cast<int>(seen.size()) < cluster.partitions)
    context.error(place, "only " + std::to_string(seen.size()) + " of " + std::to_string(cluster.partitions) + " partitions are placed");
}

void check_replication(const ClusterDocument& written, const Cluster& cluster, const NodePool* pool, Context& context) {
  if (cluster.replication > cluster.brokers) {
    context.error(written.replication.place, "a replication factor of " + std::to_string(cluster.replication) +
                                                 " needs at least as many brokers, but the cluster has " + std::to_string(cluster.brokers));
    return;
  }
  std::set<std::string> regions;
  if (pool != nullptr)
    for (const auto& zone : pool->zones) regions.insert(zone.substr(0, zone.find('/')));
  const bool is_dual_region = cluster.replication == 4 && regions.size() == 2;  // Camunda recommends four replicas for two regions.
  if (cluster.replication % 2 == 0 && !is_dual_region && !product_of(cluster).needs_odd_replicas && write_rule_of(cluster).is_majority())
    context.warning(written.replication.place, std::to_string(cluster.replication) + " replicas tolerate no more failures than " +
                                                   std::to_string(cluster.replication - 1) + ", which would cost less");
  if (pool != nullptr && pool->nodes > 0 && cluster.brokers > pool->nodes)
    context.warning(written.brokers.place, std::to_string(cluster.brokers) + " brokers share " + std::to_string(pool->nodes) +
                                               " nodes, so one node failure can stop several brokers");
}

// Sets the cluster's node pools and returns them combined into one pool. Returns nothing if the cluster has no pool or names an unknown one.
std::optional<NodePool> resolve_pools_of(const ClusterDocument& written, Cluster& cluster, const Scenario& scenario, Context& context) {
  std::vector<const NodePool*> pools;
  if (written.node_pool.ok) {
    for (const auto& name : *written.node_pool) {
      const NodePool* pool = check_pool(name, scenario, context);
      if (pool == nullptr) return std::nullopt;
      if (std::find(pools.begin(), pools.end(), pool) != pools.end()) context.error(name.place, "the node pool '" + *name + "' is listed twice");
      pools.push_back(pool);
    }
  } else if (scenario.topology.pools.size() == 1) {
    pools.push_back(&scenario.topology.pools.front());
    context.explain_default(cluster.path + ".nodePool", pools.front()->name, "the only one");
  } else if (scenario.topology.pools.size() > 1 && written.node_pool.place.line == 0) {
    std::string names;
    for (const auto& known : pool_names(scenario)) names += (names.empty() ? "" : ", ") + known;
    context.error(written.profile.place, "'nodePool' is missing; there are " + names);
  }
  if (pools.empty()) return std::nullopt;
  NodePool all;
  std::set<std::string> zones;
  for (const NodePool* pool : pools) {
    cluster.pools.push_back(pool->name);
    all.nodes += pool->nodes;
    zones.insert(pool->zones.begin(), pool->zones.end());
  }
  for (const auto& region : scenario.topology.regions)
    for (const auto& zone : region.zones)
      if (zones.contains(zone.name)) all.zones.push_back(zone.name);
  return all;
}

// A cluster without a load and without a given state is taken to be empty, so it has nothing to open.
void resolve_start(const ClusterDocument& written, Cluster& cluster, Context& context) {
  BrokerStart& start = cluster.start;
  start.is_state_given = written.state.given;
  if (written.start) {
    apply(*written.start, start.costs);
    lay(written.start->probe, start.probe);
    lay(written.start->ready_after, start.readiness.delay);
    lay(written.start->ready_when, start.readiness.when);
    start.readiness.is_assumed = !written.start->ready_after.given && !written.start->ready_when.given;
    // Without a check, nothing is left that the assumed delay could stand for.
    if (!written.start->ready_after.given && start.readiness.when == failure::Readiness::When::running) start.readiness.delay = 0ns;
  }
  if (written.unseal.given && !start.costs.is_sealed())
    context.warning(written.unseal.place, "'" + cluster.path + ".unseal' has no effect: no unsealing is added to the starts of this cluster");
  else if (!written.unseal.given && start.costs.is_sealed())
    context.explain_default(cluster.path + ".unseal", "by-hand", "Vault docs, Seal/Unseal: without a seal in its configuration, it uses Shamir keys");
  if (written.unseal.ok && *written.unseal == Unseal::automatic) start.costs.unseal = 0ns;
  const bool is_asked_for = (written.start && written.start->is_added.given) || start.costs.unseal > 0ns;
  if (cluster.load.appends_per_s <= 0 && !start.is_state_given && !is_asked_for) start.costs.is_added = false;
}

// For other products, hard disks cause an alarm.
void warn_of_hard_disks(const ClusterDocument& written, const Cluster& cluster, const Scenario& scenario, Context& context) {
  const auto has_them = [&](const NodePool& pool) {
    return pool.disk.type == "hdd" && !pool.disk.is_fsync_given && std::ranges::count(cluster.pools, pool.name) > 0;
  };
  if (product_of(cluster).allows_hard_disks && std::ranges::any_of(scenario.topology.pools, has_them))
    context.warning(written.profile.place, "hard disks suit only a light load, and their latency is assumed. Measure it, and set it as disk.fsync");
}

void resolve_cluster(const ClusterDocument& written, const std::string& name, const std::string& path, const Catalogs& catalogs, Scenario& scenario,
                     Context& context) {
  Cluster cluster;
  cluster.name = name;
  cluster.path = path;
  resolve_profile(written, catalogs, cluster, context);
  const std::optional<NodePool> all = resolve_pools_of(written, cluster, scenario, context);
  const NodePool* pool = all ? &*all : nullptr;
  resolve_client(written, scenario, catalogs, cluster, context);
  const bool has_numbers = written.brokers.ok && written.partitions.ok && written.replication.ok;
  if (written.brokers.ok) cluster.brokers = *written.brokers;
  if (written.partitions.ok) cluster.partitions = *written.partitions;
  if (written.replication.ok) cluster.replication = *written.replication;
  if (written.spread.ok) cluster.spread = *written.spread;
  if (written.state.ok) cluster.state_bytes = *written.state;
  cluster.is_state_assumed = !written.state.given;
  if (written.brokers.ok && written.replication.ok) check_replication(written, cluster, pool, context);
  if (has_numbers) resolve_members(written, cluster, context);
  resolve_in_sync_rules(written, cluster, context);
  resolve_topics(written, cluster, context);
  resolve_load(written, cluster, context);
  resolve_topic_loads(written, cluster, context);
  resolve_compression(written, cluster, context);
  resolve_start(written, cluster, context);
  warn_of_hard_disks(written, cluster, scenario, context);
  if (written.placement.ok && has_numbers) {
    cluster.placement = written.placement->kind;
    if (cluster.placement == Placement::round_robin) set_rule(cluster, written.placement->rule);
    if (cluster.placement == Placement::fixed) resolve_fixed(*written.placement, written.placement.place, cluster, context);
    if (cluster.placement == Placement::zone_aware) resolve_shares(*written.placement, written.placement.place, cluster, pool, scenario, context);
  }
  for (const auto& component : *written.components)
    if (*component.name == "secondaryStorage" && !*component.on) cluster.secondary_storage = false;
  resolve_in_sync(written, scenario, cluster, context);
  resolve_calibration(written, catalogs, scenario, cluster, context);
  scenario.clusters.push_back(std::move(cluster));
}

}  // namespace

void resolve_clusters(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (document.cluster) resolve_cluster(*document.cluster, "cluster", "cluster", catalogs, scenario, context);
  if (document.clusters->size() > most_clusters) {
    context.error(document.clusters.place, "a scenario can have at most 100 clusters");
    return;
  }
  for (const auto& written : document.clusters.value)
    resolve_cluster(written, *written.name, "clusters." + *written.name, catalogs, scenario, context);
  int brokers = 0, partitions = 0;
  for (const auto& cluster : scenario.clusters) {
    brokers += cluster.brokers;
    partitions += cluster.partitions;
  }
  if (scenario.clusters.size() < 2) return;  // The field tables already limit a single cluster.
  if (brokers > most_brokers)
    context.error(document.clusters.place, std::to_string(brokers) + " brokers over all clusters; at most 2,000 are simulated");
  if (partitions > most_partitions)
    context.error(document.clusters.place, std::to_string(partitions) + " partitions over all clusters; at most 20,000 are simulated");
}

void resolve_rest(const Document& document, Scenario& scenario, Context& context) {
  const SimulationDocument& simulation = document.simulation;
  if (simulation.years.ok) scenario.simulation.years = *simulation.years;
  scenario.simulation.years_given = simulation.years.given;
  if (simulation.replications.ok) scenario.simulation.replications = *simulation.replications;
  scenario.simulation.replications_given = simulation.replications.given;
  if (simulation.fidelity.ok) scenario.simulation.fidelity = *simulation.fidelity;
  if (simulation.seed.ok) scenario.simulation.seed = *simulation.seed;

  resolve_operations(document, scenario, context);
  if (document.management) {
    const ManagementDocument& written = *document.management;
    Management management{.node_pool = *written.node_pool, .manages = {}, .identity = *written.identity, .components = {}, .capabilities = {}};
    if (written.node_pool.ok) check_pool(written.node_pool, scenario, context);
    std::vector<std::string> known;
    for (const auto& cluster : scenario.clusters) known.push_back(cluster.name);
    for (const auto& name : written.manages) {
      if (!name.ok) continue;
      if (std::find(known.begin(), known.end(), *name) == known.end())
        context.error(name.place, "there is no cluster named '" + *name + "'" + did_you_mean(*name, known, context));
      management.manages.push_back(*name);
    }
    scenario.management = std::move(management);
  }
}

}  // namespace nines::scenarios
