#include "analysis/exact/procedures/reduce.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "analysis/exact/away.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/repairs.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

// Whether the cluster can remove a server that nobody adds back.
bool only_shrinks(const world::Cluster& cluster) {
  const world::Membership& members = cluster.members;
  return members.healing.rejoining && !members.healing.rejoining->takes && std::ssize(world::holders_of(cluster, 0)) > members.least_voters;
}

// With fewer zones than voters, each promotion by zones can move the majority of a partition to another zone for good.
bool moves_majorities(const world::Options& world, const world::Cluster& cluster) {
  if (!cluster.members.healing.by_zones || !cluster.members.healing.promotes || cluster.partitions.size() < 2) return false;
  std::set<ZoneId> zones;
  for (const world::Replica& replica : cluster.partitions.front())
    zones.insert(world.topology.nodes[world.brokers[replica.broker.index()].node.index()].zone);
  return zones.size() > 1 && zones.size() < cluster.partitions.front().size();
}

bool has_in_sync_replicas(const world::Cluster& cluster) { return cluster.in_sync.has_value(); }

// The procedures of such a cluster are those of its controllers, so they go with them.
void remove_controllers(world::Options& world) {
  const auto is_of_controllers = [&](const auto& procedure) { return has_in_sync_replicas(world.clusters[procedure.cluster]); };
  std::erase_if(world.last_replicas, is_of_controllers);
  std::erase_if(world.member_replacements, is_of_controllers);
  for (world::Cluster& cluster : world.clusters) cluster.in_sync.reset();
}

void remove_mechanism(Mechanism what, world::Options& world) {
  switch (what) {
    case Mechanism::empty_wait:
    case Mechanism::improvised: return;  // They never need a simulation.
    case Mechanism::healing:
      for (world::Cluster& cluster : world.clusters) cluster.members.healing.by_zones = false;
      return;
    case Mechanism::no_replacement:
      for (world::Cluster& cluster : world.clusters) cluster.members.replaces_empty = true;
      return;
    case Mechanism::rejoining:
      for (world::Cluster& cluster : world.clusters) cluster.members.healing.rejoining.reset();
      return;
    case Mechanism::in_sync: return remove_controllers(world);
    case Mechanism::script: world.member_steps.clear(); return world.script.clear();
    case Mechanism::failover: return world.failovers.clear();
    case Mechanism::restore: return world.restores.clear();
    case Mechanism::last_replica:
      for (world::LastReplica& steps : world.last_replicas) steps.is_improvised = true;
      return;
    case Mechanism::trace:  // Its modes become random faults, with the laws that sum up the trace.
      world.trace = nullptr;
      for (failure::Mode& mode : world.modes) mode.recorded = false;
      return;
    case Mechanism::waiting_repairs:
      for (failure::Mode& mode : world.modes) mode.repair = {};
      return;
    case Mechanism::upgrade:
      for (failure::Mode& mode : world.modes) mode.rollout.reset();
      return;
    case Mechanism::replacement:
      for (failure::Mode& mode : world.modes) mode.replacement.reset();
      return;
    case Mechanism::disruption_budget:
      for (failure::Mode& mode : world.modes) mode.most_unavailable = 0;
      return;
  }
}

// Why the margin of an approximation is too wide.
const char* why_too_rough(Mechanism what) {
  switch (what) {
    case Mechanism::failover: return "failovers (operations.failover) overlap with other faults";
    case Mechanism::restore: return "other faults delay the restore of a backup (operations.backup)";
    case Mechanism::last_replica: return "other faults hit the last replica (operations.lastReplica)";
    case Mechanism::upgrade: return "rolling updates (operations.upgrades) overlap with other faults or with each other";
    case Mechanism::replacement: return "replacements of nodes (operations.nodeReplacement) wait for a zone or for machines";
    case Mechanism::rejoining: return "removed servers wait to be added back (operations.memberReplacement) while other faults occur";
    default: return "planned work is blocked by the disruption budget (operations.maxUnavailable)";
  }
}

}  // namespace

const char* name_of(Mechanism what) {
  switch (what) {
    case Mechanism::script: return "scripts";
    case Mechanism::trace: return "traces";
    case Mechanism::waiting_repairs: return "repairs that wait";
    case Mechanism::failover: return "failovers";
    case Mechanism::restore: return "restores";
    case Mechanism::last_replica: return "forcing the last replica";
    case Mechanism::upgrade: return "rolling updates";
    case Mechanism::replacement: return "replacements of nodes";
    case Mechanism::empty_wait: return "the wait of new members";
    case Mechanism::improvised: return "improvised recoveries";
    case Mechanism::healing: return "changes of members";
    case Mechanism::no_replacement: return "members that nobody replaces";
    case Mechanism::rejoining: return "the wait of removed servers";
    case Mechanism::in_sync: return "the sets of in-sync replicas";
    case Mechanism::disruption_budget: break;
  }
  return "the disruption budget";
}

bool may_be_too_rough(Mechanism what) { return what != Mechanism::empty_wait && what != Mechanism::improvised && what != Mechanism::healing; }

std::optional<Omitted> first_obstacle(const world::Options& world) {
  if (auto obstacle = obstacle_in_faults(world)) return obstacle;
  const auto needs_joining = [](const world::Cluster& cluster) { return cluster.members.healing.rejoining.has_value(); };
  const bool may_be_refused = has_operations(world) || std::any_of(world.clusters.begin(), world.clusters.end(), needs_joining);
  return may_be_refused ? obstacle_in_operations(*unchecked_model_of(world)) : std::nullopt;
}

std::optional<Omitted> obstacle_in_faults(const world::Options& world) {
  const auto because = [](Mechanism what, std::string why) { return Omitted{what, Omitted::How::needs_simulation, std::move(why)}; };
  if (std::ranges::any_of(world.clusters, has_in_sync_replicas))
    return because(Mechanism::in_sync, "the in-sync replicas depend on the order of faults, but the exact method only counts the running replicas");
  if (world::has_script(world))
    return because(Mechanism::script, "scripted faults happen at fixed times, but the exact method supports only random faults");
  if (world.trace)
    return because(Mechanism::trace, "a recorded trace replays faults at fixed times, but the exact method supports only random faults");
  if (std::any_of(world.clusters.begin(), world.clusters.end(), [](const world::Cluster& cluster) { return !cluster.members.replaces_empty; }) &&
      std::any_of(world.modes.begin(), world.modes.end(), [](const failure::Mode& mode) { return traits(mode.effect).damages_disks(); }))
    return because(Mechanism::no_replacement, "members that nobody replaces (operations.memberReplacement) make each year worse than the last");
  if (std::any_of(world.clusters.begin(), world.clusters.end(), only_shrinks))
    return because(Mechanism::rejoining, "removed servers that nobody adds back (operations.memberReplacement) make each year worse than the last");
  if (std::ranges::any_of(world.clusters, std::bind_front(moves_majorities, std::cref(world))))
    return because(Mechanism::healing,
                   "promotions by redundancy zones change which zone has the majority, but the exact method needs a fixed layout");
  const auto empties_in_updates = [](const failure::Mode& mode) { return mode.rollout && traits(mode.effect).damages_disks(); };
  if (std::ranges::any_of(world.modes, empties_in_updates))
    return because(Mechanism::upgrade, "each step of a rolling update empties a broker, and the exact method cannot track how far it has caught up");
  if (auto why = unsolved_repair(world.modes, world::site_of(world))) return because(Mechanism::waiting_repairs, std::move(*why));
  return std::nullopt;
}

std::optional<Omitted> obstacle_in_operations(const Model& model) {
  const std::optional<Mechanism> what = model.operations ? model.operations->too_rough(model) : std::nullopt;
  if (!what) return std::nullopt;
  const std::string why = why_too_rough(*what);
  return Omitted{*what, Omitted::How::needs_simulation,
                 why + " so often that the exact method could be off by more than " + significant(100 * SolvedOperations::widest_margin, 2) + " %"};
}

std::vector<Omitted> procedures_of(const world::Options& world) {
  std::vector<Omitted> all;
  const auto add = [&](Mechanism what, const char* why) { all.push_back({what, Omitted::How::approximated, why}); };
  if (std::any_of(world.modes.begin(), world.modes.end(), [](const failure::Mode& mode) { return mode.most_unavailable > 0; }))
    add(Mechanism::disruption_budget, "the disruption budget is approximated: planned work waits for brokers that are down, and keeps its rate");
  if (!world.failovers.empty())
    add(Mechanism::failover, "failovers are approximated: only a single fault starts one, and the remaining replicas serve until the failback");
  if (!world.restores.empty()) add(Mechanism::restore, "restores are approximated: each loss of data adds the mean time to decide and to restore");
  if (std::any_of(world.last_replicas.begin(), world.last_replicas.end(), [](const world::LastReplica& steps) { return !steps.is_improvised; }))
    add(Mechanism::last_replica, "forcing the last replica is approximated: each loss of a majority costs the mean time to decide and to force");
  if (std::any_of(world.modes.begin(), world.modes.end(), [](const failure::Mode& mode) { return mode.rollout.has_value(); }))
    add(Mechanism::upgrade,
        "rolling updates are approximated: each costs the downtime of an undisturbed update, plus that of the faults during its steps");
  if (std::any_of(world.modes.begin(), world.modes.end(), [](const failure::Mode& mode) { return mode.replacement.has_value(); }))
    add(Mechanism::replacement, "replacements of nodes are approximated: each takes as long as if it were the only fault");
  return all;
}

std::vector<Omitted> approximations_of(const world::Options& world) {
  std::vector<Omitted> all = procedures_of(world);
  if (!clusters_with_empty_waits(world).empty())
    all.push_back(
        {Mechanism::empty_wait, Omitted::How::approximated,
         "the waiting time of new members is approximated: a broker that has lost its disk votes again only when the others have a quorum"});
  if (std::any_of(world.last_replicas.begin(), world.last_replicas.end(),
                  [&](const world::LastReplica& steps) { return improvising_matters(world, steps); }))
    all.push_back(
        {Mechanism::improvised, Omitted::How::approximated,
         "a majority that has lost its disks costs the assumed time that operators need to improvise a recovery (see operations.lastReplica)"});
  if (std::any_of(world.clusters.begin(), world.clusters.end(), [](const world::Cluster& cluster) { return cluster.members.healing.acts(); }))
    all.push_back({Mechanism::healing, Omitted::How::approximated,
                   "the removal or replacement of members that stay down is approximated from its effect on pairs of faults"});
  return all;
}

Reduced reduce(const world::Options& world) {
  Reduced reduced{.solvable = world, .omitted = {}};
  while (auto obstacle = first_obstacle(reduced.solvable)) {
    remove_mechanism(obstacle->what, reduced.solvable);
    reduced.omitted.push_back(std::move(*obstacle));
  }
  const std::vector<Crew> crews = crews_of(reduced.solvable.modes, world::site_of(world));
  if (std::any_of(crews.begin(), crews.end(), [](const Crew& crew) { return crew.off > 0; }) ||
      std::any_of(reduced.solvable.modes.begin(), reduced.solvable.modes.end(), waits_alone))
    reduced.omitted.push_back(
        {Mechanism::waiting_repairs, Omitted::How::approximated, "repairs that wait for a crew or for working hours are approximated"});
  for (Omitted& approximation : approximations_of(reduced.solvable)) reduced.omitted.push_back(std::move(approximation));
  return reduced;
}

}  // namespace nines::analysis
