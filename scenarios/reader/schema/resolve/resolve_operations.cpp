// Resolves the section `operations:`: who repairs faults, and the procedures for failover, backups and standby regions.
#include <algorithm>
#include <set>
#include <utility>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {

namespace {

std::size_t regions_of(const Cluster& cluster, const Scenario& scenario) {
  std::set<std::string> regions;
  for (const NodePool& pool : scenario.topology.pools)
    for (const std::string& name : cluster.pools)
      if (pool.name == name)
        for (const std::string& zone : pool.occupied) regions.insert(zone.substr(0, zone.find('/')));
  return regions.size();
}

// A failover needs a cluster with brokers in two regions, and a system that can change several members at once.
void resolve_failover(const RegionFailoverDocument& written, const Place& place, Operations& operations, Scenario& scenario, Context& context) {
  if (written.off.ok) return;
  operations.failover = RegionFailover{.detection = *written.detection,
                                       .decision = *written.decision,
                                       .reroute = *written.reroute,
                                       .removal = *written.removal,
                                       .redeploy = *written.redeploy,
                                       .restore = *written.restore};
  bool spans_regions = false;
  for (const Cluster& cluster : scenario.clusters) {
    if (regions_of(cluster, scenario) < 2) continue;
    spans_regions = true;
    if (cluster.profile.membership != raft::Membership::joint)
      context.error(
          place,
          cluster.name + ": " + cluster.profile.name +
              " changes its members one at a time, but a failover is only simulated for systems that change several at once. Leave failover out");
    else if (const Product& product = product_of(cluster); !product.has_region_failover)
      context.warning(place, "the failover steps and their default times come from Camunda. Check that " + product.words.name +
                                 " can continue without the replicas of a lost region, and give your own times");
  }
  if (!spans_regions) context.warning(place, "'operations.failover' has no effect: no cluster has brokers in two regions");
}

void resolve_last_replica(const Written<LastReplicaDocument>& written, Operations& operations, const Scenario& scenario, Context& context) {
  operations.last_replica = LastReplica{.detection = *written->detection, .decision = *written->decision, .force = *written->force};
  for (const Cluster& cluster : scenario.clusters)
    if (cluster.replication > 2 && cluster.profile.membership == raft::Membership::fixed)
      context.error(written.place, cluster.name + " cannot change its members (raft.membership is fixed); leave lastReplica out");
}

void resolve_member_replacement(const MemberReplacementDocument& written, Operations& operations, const Scenario& scenario, Context& context) {
  if (written.takes.ok) operations.replacing_takes = *written.takes;
  if (written.by.ok || written.takes.ok) operations.replaced_by = written.by.ok ? *written.by : ReplacedBy::people;
  if (written.takes.given && operations.replaced_by == ReplacedBy::nobody)
    context.warning(written.takes.place, "'takes' has no effect if nobody does it");
  const auto tolerates_a_loss = [](const Cluster& cluster) { return cluster.replication > 2; };
  if (operations.replaced_by && operations.replaced_by != ReplacedBy::nobody && std::none_of(scenario.clusters.begin(), scenario.clusters.end(), tolerates_a_loss))
    context.warning(written.by.ok ? written.by.place : written.takes.place,
                    "'memberReplacement' has no effect on lost disks: with fewer than 3 replicas, one lost disk already breaks the quorum");
}

void explain_member_replacement(const Document& document, const Scenario& scenario, Context& context) {
  const auto needs_it = [](const Cluster& cluster) {
    const MemberRules& rules = product_of(cluster).members;
    return cluster.replication > 2 && (rules.needs_replacing || (rules.is_healing_on && rules.healing == SelfHealing::removes && !rules.rejoins));
  };
  const MemberReplacementDocument written = document.operations ? document.operations->member_replacement : MemberReplacementDocument{};
  if (!written.by.given && !written.takes.given && std::none_of(scenario.clusters.begin(), scenario.clusters.end(), needs_it)) return;
  if (!written.by.given) context.explain_default("operations.memberReplacement.by", "people", "assumption: it is not automated");
  if (const ReplacedBy by = written.by.ok ? *written.by : ReplacedBy::people; !written.takes.given && by != ReplacedBy::nobody)
    context.explain_default("operations.memberReplacement.takes", std::to_string(usual_replacing_time(by) / 1min) + "min", "assumption");
}

void resolve_backup(const BackupDocument& written, Operations& operations) {
  if (!written.every.ok) return;
  operations.backup = Backup{.every = *written.every,
                             .takes = written.takes.ok ? *written.takes : least_backup_time,
                             .bytes = {},
                             .detection = *written.detection,
                             .decision = *written.decision,
                             .download = {},
                             .start = {}};
  if (written.size.ok) operations.backup->bytes = *written.size;
  if (written.download.ok) operations.backup->download = *written.download;
  if (written.start.ok) operations.backup->start = *written.start;
  operations.backup->place = *written.place;
  operations.backup->continuous = *written.continuous;
  operations.backup->noticed = *written.noticed;
  operations.backup->follows_size = !written.takes.ok;
}

void resolve_standby(const StandbyDocument& written, Operations& operations, Context& context) {
  const bool is_cold = *written.kind == Standby::Kind::cold;
  const auto given_or = [&](const Written<Law>& law, Duration when_cold) { return law.ok ? *law : Law::fixed(is_cold ? when_cold : 0ns); };
  operations.standby = Standby{.kind = *written.kind,
                               .decision = *written.decision,
                               .machines = given_or(written.machines, 40min),
                               .storage = given_or(written.storage, 30min),
                               .reroute = *written.reroute,
                               .behind = *written.behind,
                               .is_lag_given = written.behind.given};
  if (written.moves_after.ok && *written.kind == Standby::Kind::hot) operations.standby->moves_after = *written.moves_after;
  if (*written.kind != Standby::Kind::hot && !operations.backup)
    context.warning(written.decision.place, "operators have nothing to restore in the other region, because all data is lost with this region" +
                                                as_hint("; write 'backup: {every: 1h}' beside 'standby'"));
  if (is_cold && operations.backup && operations.backup->place == Backup::Place::same_region)
    context.warning(written.decision.place,
                    "operators have nothing to restore in the other region, because backups in the same region are lost with it" +
                        as_hint("; write 'place: another-region'"));
}

cost::Money resolve_downtime_cost(const Written<cost::Money>& written, const Scenario& scenario, Context& context) {
  const Costs& costs = scenario.costs;
  const std::string& currency = written->currency;
  if (scenario.prices && currency != costs.currency && std::ranges::find(costs.exchanges, currency, &cost::Exchange::from) == costs.exchanges.end())
    context.warning(written.place, "there is no yearly total, because no exchange rate for " + currency + " is known" +
                                       as_hint("; write the cost in " + costs.currency + ", or give costs.exchange." + currency));
  return converted(costs, *written);
}

}  // namespace

void resolve_operations(const Document& document, Scenario& scenario, Context& context) {
  explain_member_replacement(document, scenario, context);
  if (!document.operations) return;
  const OperationsDocument& written = *document.operations;
  Operations operations{.platform = *written.platform, .coverage = *written.coverage, .backup = {}, .standby = {}, .failover = {}, .downtime_cost_per_h = {}};
  if (written.rebalance.ok) operations.rebalance = *written.rebalance;
  if (written.max_unavailable.ok) operations.max_unavailable = *written.max_unavailable;
  if (written.budgets.ok) operations.budgets = *written.budgets;
  if (written.reserved.cpu.ok) operations.reserved_cpu = *written.reserved.cpu;
  if (written.reserved.memory.ok) operations.reserved_memory_bytes = *written.reserved.memory;
  if (written.failover.ok) resolve_failover(*written.failover, written.failover.place, operations, scenario, context);
  if (written.last_replica.ok) resolve_last_replica(written.last_replica, operations, scenario, context);
  resolve_member_replacement(written.member_replacement, operations, scenario, context);
  if (written.node_replacement) operations.spare_nodes = *written.node_replacement->spare_nodes;
  if (written.backup) resolve_backup(*written.backup, operations);
  if (written.standby) resolve_standby(*written.standby, operations, context);
  if (written.recovery_region.ok) operations.recovery_region = *written.recovery_region;
  if (written.data_in.ok) operations.data_area = area_named(*written.data_in).value_or("");
  if (written.data_in.ok && operations.data_area.empty())
    context.error(written.data_in.place, "no cloud has a region there; expected eu, or a country such as germany or CH");
  if (written.downtime_cost.ok) operations.downtime_cost_per_h = resolve_downtime_cost(written.downtime_cost, scenario, context);
  operations.business_hours = read_hours(*written.business_hours).value_or(failure::Shift{});
  operations.has_maintenance_window = *written.maintenance_window;
  scenario.operations = std::move(operations);
}

}  // namespace nines::scenarios
