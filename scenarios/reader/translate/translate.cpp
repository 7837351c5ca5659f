#include "scenarios/reader/translate/translate.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <optional>
#include <set>

#include "models/base/check.hpp"
#include "models/broker/spread.hpp"
#include "models/topology/delay.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/evictions.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/kafka/in_sync_of.hpp"
#include "scenarios/reader/translate/membership_of.hpp"
#include "scenarios/reader/translate/pods.hpp"
#include "scenarios/reader/translate/services_of.hpp"
#include "scenarios/reader/translate/standby.hpp"

namespace nines::scenarios {
namespace {

// The appends are spread evenly over the partitions, because Zeebe's gateway distributes process instances round robin. Appends within one heartbeat
// interval, or within a quarter of a second if that is less, are proposed together. They only reset timers here, so this shortens a failover by half
// of that time on average. Where followers fetch, the spread of their timeouts makes up for a whole heartbeat. The size of appends is 0 here, because
// the time that a replica needs to catch up is part of its start.
world::Load load_of(const Cluster& cluster) {
  if (cluster.load.kind == Load::Kind::none) return {};
  const raft::Profile& profile = cluster.profile;
  const Duration together = profile.replication == raft::Replication::pull ? profile.heartbeat : std::min<Duration>(profile.heartbeat, 250ms);
  return {.appends_per_second = cluster.load.appends_per_s / cluster.partitions, .bytes = 0, .together = together};
}

// A cluster on several pools starts as on the weakest. Limits that no broker reaches are left out, so that designs on larger machines have equal worlds
// and share their solution.
world::StartOptions start_options_of(const Cluster& cluster, const world::Cluster& placed, const std::map<std::string, const NodePool*>& pools) {
  world::StartOptions start{.costs = cluster.start.costs, .entry_bytes = static_cast<double>(cluster.load.bytes), .cores = cluster.cpu_limit};
  start.readiness = cluster.start.readiness;
  // The scenario counts this delay from the start of the container. The world counts it from the end of the stop, when the process is up.
  if (start.readiness.when == failure::Readiness::When::running) start.readiness.delay -= start.costs.process;
  const auto lower = [](double& limit, double other) {
    if (other > 0 && (limit <= 0 || other < limit)) limit = other;
  };
  for (const std::string& name : cluster.pools) {
    const NodePool& pool = *pools.at(name);
    lower(start.cores, pool.machine.cores);
    for (const double rate : {pool.disk.bytes_per_s, pool.disk.is_on_network ? pool.machine.disk_bytes_per_s : 0, pool.machine.network_bytes_per_s})
      lower(start.write_bytes_per_s, rate);
  }
  std::map<BrokerId, int> replicas_on;
  int most = 0;
  for (const std::vector<world::Replica>& replicas : placed.partitions)
    for (const world::Replica& replica : replicas) most = std::max(most, ++replicas_on[replica.broker]);
  if (start.cores >= most) start.cores = 0;
  if (start.write_bytes_per_s >= most * start.costs.transfer_bytes_per_s) start.write_bytes_per_s = 0;
  return start;
}

failure::Shift shift_of(const std::string& coverage) { return read_hours(coverage).value_or(failure::Shift{}); }

failure::Shift shift_of(const Scenario& scenario) { return scenario.operations ? shift_of(scenario.operations->coverage) : failure::Shift{}; }

// Planned work consists of upgrades and patches. After it, people are assumed to need 5 minutes to see that the restarted brokers are healthy.
world::Rebalancing rebalancing_of(RebalanceWhen when, const Cluster& cluster) {
  const Duration by_itself = product_of(cluster).balances_every;
  if (by_itself > 0ns && when != RebalanceWhen::never && cluster.profile.rebalance != raft::Rebalance::none)
    return {.after_work = 0ns, .every = by_itself};
  switch (when) {
    case RebalanceWhen::after_upgrades: return {.after_work = 5min, .every = 0ns};
    case RebalanceWhen::daily: return {.after_work = 0ns, .every = 24h};
    case RebalanceWhen::never: break;
  }
  return {};
}

std::shared_ptr<const failure::Trace> trace_of(const Scenario& scenario, const world::Options& world) {
  if (!scenario.trace) return nullptr;
  const Trace& from = *scenario.trace;
  SIM_CHECK(from.is_read, "a trace that nobody has read");
  std::map<std::string, std::uint16_t> modes;
  for (std::size_t m = 0; m < world.modes.size(); ++m) modes[world.modes[m].name] = static_cast<std::uint16_t>(m);
  const failure::Site site = world::site_of(world);
  const std::vector<std::string>& names = failure::names_of(site, from.scope);
  std::map<std::string, std::uint32_t> places;
  for (std::uint32_t i = 0; i < names.size(); ++i) places[names[i]] = i;
  std::vector<failure::RecordedFault> faults;
  for (const Trace::Fault& fault : from.faults)
    faults.push_back({fault.begin, fault.end, {from.scope, places.at(fault.element), 0}, modes.at(fault.mode)});
  const auto rotation = from.rotate ? failure::Rotation::everywhere : failure::Rotation::none;
  return std::make_shared<const failure::Trace>(std::move(faults), from.length, rotation);
}

// Whether every cluster runs in several regions, and no two regions of a cluster are further apart than the round trip `within`.
bool are_near(const world::Options& world, Duration within) {
  return std::all_of(world.clusters.begin(), world.clusters.end(), [&](const world::Cluster& cluster) {
    std::map<std::size_t, NodeId> regions;  // One node in each region.
    for (const auto& replicas : cluster.partitions)
      for (const auto& replica : replicas) {
        const NodeId node = world.brokers[replica.broker.index()].node;
        regions.emplace(world.topology.region_of(node).index(), node);
      }
    const auto trip_s = [&](NodeId a, NodeId b) {
      return topology::mean_delay_s(world.topology.link(a, b)) + topology::mean_delay_s(world.topology.link(b, a));
    };
    return regions.size() > 1 && std::all_of(regions.begin(), regions.end(), [&](const auto& a) {
             return std::all_of(regions.begin(), regions.end(), [&](const auto& b) { return a == b || trip_s(a.second, b.second) <= seconds(within); });
           });
  });
}

// Only people at work can unseal a process; see failure::waits_to_be_unsealed(). The steps of a platform and recorded faults keep their own times.
void wait_for_key_holders(const Scenario& scenario, world::Options& world) {
  const failure::Shift shift = shift_of(scenario.operations->coverage);
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    if (shift.always() || !world.clusters[c].start.costs.is_sealed()) continue;
    world.clusters[c].start.key_holders = shift;
    const std::vector<std::string>& pools = scenario.clusters[c].pools;
    for (failure::Mode& mode : world.modes) {
      const bool hits = mode.pools.empty() || std::find_first_of(mode.pools.begin(), mode.pools.end(), pools.begin(), pools.end()) != mode.pools.end();
      if (hits && traits(mode.effect).crashes() && !mode.recorded && !mode.replacement) mode.repair.people = true;
    }
  }
}

// A scenario with a hot standby but without backups is restored from the standby.
Backup backup_by(const Standby& standby) {
  Backup backup;
  backup.every = std::max(standby.behind, Duration{1s});
  backup.takes = standby.behind;
  backup.detection = backup.decision = Law::fixed(5min);
  return backup;
}

// How a cluster's lost data are restored: from a backup or a hot standby. Absent if the scenario has neither.
std::optional<world::BackupRestore> restore_of(const Scenario& scenario, const world::Options& world, std::uint16_t cluster) {
  const Operations& operations = *scenario.operations;
  const Standby* standby = usable_standby(scenario, world);
  const bool has_hot = standby != nullptr && standby->kind == Standby::Kind::hot;
  if (!operations.backup && !has_hot) return std::nullopt;
  const Backup backup = operations.backup ? *operations.backup : backup_by(*standby);
  const Cluster& written = scenario.clusters[cluster];
  const Duration takes = operations.backup ? backup_time(scenario, written) : backup.takes;
  world::BackupRestore restore{.cluster = cluster,
                               .shift = shift_of(operations.coverage),
                               .every = std::max(backup.every, takes),  // Backups do not overlap.
                               .takes = takes,
                               .detection = backup.detection,
                               .decision = backup.decision,
                               .download = download_time(backup, scenario, written),
                               .start = start_time(backup, scenario, written),
                               .is_lost_with_region = backup.place == Backup::Place::same_region || recovers_in_place(scenario, world, cluster),
                               .standby = {},
                               .history = written.history ? written.history->restore_time() : 0ns,
                               .has_backups = operations.backup.has_value(),
                               .noticed = backup.noticed};
  if (const auto& billed = scenario.costs.backups; billed && billed->is_kept_given) restore.kept = billed->kept;
  if (has_hot)
    restore.standby = {.behind = standby->behind, .start = start_of(backup, 0)};
  else if (standby != nullptr && standby->kind == Standby::Kind::warm)
    restore.standby = {.behind = {}, .start = start_time(backup, scenario, written)};
  return restore;
}

}  // namespace

world::Options clusters_in_place(const Scenario& scenario) {
  world::Options world;
  world.topology = places_of(scenario.topology);
  const std::vector<std::string> spot = spot_pools(scenario);
  for (topology::Node& node : world.topology.nodes) node.is_spot = std::ranges::count(spot, node.pool) > 0;
  world.topology.has_own_sites = has_own_sites(scenario);
  std::map<std::string, const NodePool*> pools;
  for (const NodePool& pool : scenario.topology.pools) pools[pool.name] = &pool;
  for (const Cluster& cluster : scenario.clusters) {
    const auto where = nodes_of_brokers(cluster, world.topology);
    const std::size_t first = world.brokers.size();
    for (std::size_t b = 0; b < where.size(); ++b)
      world.brokers.push_back(
          {.name = cluster.name + '/' + std::to_string(b), .node = where[b], .flush = pools[world.topology.nodes[where[b].index()].pool]->disk.fsync});
    world::Cluster& target = world.clusters.emplace_back();
    target.name = cluster.name;
    target.profile = cluster.profile;
    target.writes = write_rule_of(cluster);
    target.load = load_of(cluster);
    target.state_bytes = cluster.state_bytes;
    target.rebalancing = rebalancing_of(scenario.operations ? scenario.operations->rebalance : RebalanceWhen::after_upgrades, cluster);
    for (const broker::Partition& partition : placement_of(cluster, world.topology, where)) {
      auto& replicas = target.partitions.emplace_back();
      for (const broker::Assignment& here : partition)
        replicas.push_back({.broker = BrokerId{first + static_cast<std::size_t>(here.broker)}, .priority = here.priority});
    }
    target.start = start_options_of(cluster, target, pools);
    put_membership(scenario, world.clusters.size() - 1, shift_of(scenario), world);
  }
  put_in_sync_clusters(scenario, world);
  return world;
}

world::Options to_world(const Scenario& scenario) {
  world::Options world = clusters_in_place(scenario);
  std::map<std::string, std::vector<NodeId>> nodes;
  for (std::size_t n = 0; n < world.topology.nodes.size(); ++n) nodes[world.topology.nodes[n].pool].push_back(NodeId{n});
  for (const failure::Mode& mode : scenario.faults)
    if (mode.scope != failure::Scope::component && mode.scope != failure::Scope::external && mode.effect != failure::Effect::export_stop && !is_unfelt(mode, scenario))
      world.modes.push_back(mode);
  std::erase_if(world.modes, [&](const failure::Mode& mode) { return mode.within > Duration{0} && !are_near(world, mode.within); });
  world.services = services_of(scenario, world, nodes);
  hold_pods_without_room(scenario, world);
  if (scenario.operations)
    for (auto* modes : {&world.modes, &world.services.modes})
      for (failure::Mode& mode : *modes) mode.repair.shift = shift_of(scenario.operations->coverage);
  if (scenario.operations)
    for (failure::Mode& mode : world.modes)
      if (traits(mode.effect).planned && !mode.rollout) mode.most_unavailable = scenario.operations->max_unavailable;
  if (scenario.operations) wait_for_key_holders(scenario, world);
  if (scenario.operations && scenario.operations->failover) {
    const RegionFailover& steps = *scenario.operations->failover;
    for (std::uint16_t c = 0; c < world.clusters.size(); ++c)
      if (world::spans_regions(world, c))
        world.failovers.push_back({.cluster = c,
                                   .shift = shift_of(scenario.operations->coverage),
                                   .detection = steps.detection,
                                   .decision = steps.decision,
                                   .reroute = steps.reroute,
                                   .removal = steps.removal,
                                   .redeploy = steps.redeploy,
                                   .restore = steps.restore});
  }
  if (usable_standby(scenario, world) != nullptr) move_to_standby(scenario, world);
  if (scenario.operations) {
    for (std::uint16_t c = 0; c < world.clusters.size(); ++c) {
      if (auto restore = restore_of(scenario, world, c)) world.restores.push_back(std::move(*restore));
    }
  }
  put_member_procedures(scenario, shift_of(scenario), world);
  world.trace = trace_of(scenario, world);
  world.script = scenario.script;
  put_member_steps(scenario.member_steps, scenario, world);
  bridge_outages(scenario, world);
  if (scenario.operations)
    for (failure::ScriptedFault& fault : world.script) fault.most_unavailable = scenario.operations->max_unavailable;
  world.horizon = Duration{std::llround(scenario.simulation.years * static_cast<double>(year.count()))};
  add_exporters(scenario, shift_of(scenario), world);
  world.fidelity = scenario.simulation.fidelity == Fidelity::full ? world::Fidelity::full : world::Fidelity::sleep;
  return world;
}

}  // namespace nines::scenarios
