// A member is away while it does not run, stands still, or is cut off from the largest part of its group. What follows is the product's rule:
// * Consul, Nomad and Vault remove a dead voter (hashicorp/raft-autopilot, reconcile.go). In Consul and Nomad it votes again when it has been back for a
//   while. In Vault it stays out until somebody deletes its data and joins it (Healing::rejoining).
// * With redundancy zones a learner takes its vote, from the same zone if there is one. People do the same by hand, and undo it afterwards.
// * CockroachDB, TiKV and Redpanda make its replicas again on other brokers, and move replicas back when it has returned.
// Each change is a write, so nothing heals without a quorum. This procedure only says whom a group needs; its leader does the rest.
#include "models/world/procedures/healing.hpp"
#include "sim/engine/cluster/procedures/procedure_healing.hpp"

#include <algorithm>

#include "sim/engine/cluster/procedures/procedure_scale.hpp"

namespace nines::world {
namespace {

// The members that run and are connected with the one that reaches most voters.
MemberSet members_together(const Around& around, MemberSet voters, std::size_t seats) {
  MemberSet most;
  for (raft::Member center = 0; center < seats; ++center) {
    MemberSet reached;
    for (raft::Member m = 0; m < seats && has(around.running(), center); ++m)
      if (has(around.running(), m) && around.both_ways(center, m)) reached.insert(m);
    if (std::pair(count(reached & voters), count(reached)) > std::pair(count(most & voters), count(most))) most = reached;
  }
  return most;
}

}  // namespace

HealingProcedure::Watched& HealingProcedure::watched(const Controls& world, const GroupPlan& group) {
  Watched& one = groups_[group.partition.index() - world.groups_of(cluster_).front().partition.index()];
  one.seats.resize(group.members);
  return one;
}

void HealingProcedure::observe(const Controls& world, const failure::Change& change) {
  const Plan& plan = world.plan();
  if (!plan.options.clusters[cluster_].members.healing.acts()) return;
  if (!std::exchange(has_begun_, true)) {  // Any faults may be under way at the start.
    for (const GroupPlan& group : world.groups_of(cluster_)) watch(world, group, change);
    return;
  }
  if (!traits(change.effect).takes_brokers() || traits(change.effect).of_disks) return;
  for (const std::uint32_t b : plan.brokers_at(change.element.scope, change.element.a))
    for (const std::uint32_t g : plan.groups_of_broker[b])
      if (plan.groups[g].cluster == cluster_) watch(world, plan.groups[g], change);
}

void HealingProcedure::watch(const Controls& world, const GroupPlan& group, const failure::Change& change) {
  const MemberSet together = members_together(world.around(group), world.state_of(group).wanted().voters, group.members);
  Watched& one = watched(world, group);
  bool has_changed = false;
  for (raft::Member m = 0; m < group.members; ++m) {
    Seat& seat = one.seats[m];
    if (!has(together, m) && seat.stable != never) one.emptied.erase(m);
    if (world.plan().membership(group).healing.rejoining && world.has_lost_disk(group.brokers[m].value)) one.emptied.insert(m);
    if (has(together, m) == (seat.stable != never)) continue;
    seat = has(together, m) ? Seat{.stable = after(change.at, world.plan().membership(group).healing.stable)} : away_since(world, group.brokers[m], change);
    has_changed = true;
  }
  if (has_changed) one.is_displaced ? set_due(one, group.partition, change.at) : schedule(one, group.partition, change.at);
}

// All groups of a broker give it up at the same instant.
HealingProcedure::Seat HealingProcedure::away_since(const Controls& world, BrokerId broker, const failure::Change& change) const {
  const Healing& healing = world.options().clusters[cluster_].members.healing;
  const double u = world.stream("healing", cluster_).uniform({broker.value, static_cast<std::uint64_t>(count_ns(change.at))});
  const Instant earliest = after(change.at, traits(change.effect).planned ? attended_stop : 0ns);
  Seat seat{.stable = never};
  // The new replica counts only when it has the retained log.
  const Duration copy = healing.copies ? world.options().clusters[cluster_].members.log_copy : 0ns;
  if (healing.replaces_after)
    seat.to_replace = after(std::max(earliest, after(world.staffed(healing.shift, change.at), healing.replaces_after->sample(u))), copy);
  if (healing.removes_after) seat.to_remove = std::max(earliest, after(change.at, healing.removes_after->sample(u)));
  return seat;
}

// The members that cannot join by themselves, and that nobody has joined by `at`. The group has been advanced to `at`.
MemberSet HealingProcedure::left_out(const Controls& world, const GroupPlan& group, MemberSet to_remove, Instant at) {
  const Cluster& cluster = world.options().clusters[cluster_];
  const std::optional<Rejoining>& steps = cluster.members.healing.rejoining;
  if (!steps) return {};
  const auto joined_at = [&](BrokerId broker) {
    if (!steps->takes) return never;
    const double u = world.stream("rejoin", cluster_).uniform({broker.value, static_cast<std::uint64_t>(count_ns(at))});
    return after(after(world.staffed(steps->shift, at), steps->takes->sample(u)), cluster.start.costs.sealed_for(failure::Effect::planned_stop));
  };
  Watched& one = watched(world, group);
  const Group& state = world.state_of(group);
  one.given_up = (one.given_up | to_remove) & state.intended().members;
  for (raft::Member m = 0; m < group.members; ++m) {
    Seat& seat = one.seats[m];
    if (!has(one.given_up, m) || seat.stable == never) continue;
    // It is still a member if it came back before the leader could remove it.
    const bool needs_joining = !has(one.emptied | state.configuration().members(), m);
    if (needs_joining && !seat.joined) seat.joined = joined_at(group.brokers[m]);
    if (needs_joining && at < *seat.joined) continue;
    one.given_up.erase(m);
    if (needs_joining) seat.stable = after(at, cluster.members.healing.stable);
  }
  return one.given_up;
}

// The next review is when the health of a member changes, from `from` on. Who becomes stable matters only to a group that lacks somebody.
void HealingProcedure::schedule(Watched& group, PartitionId partition, Instant from) {
  Instant due = never;
  for (const Seat& seat : group.seats)
    for (const Instant at : {seat.to_replace, seat.to_remove, seat.joined.value_or(never), group.is_displaced ? seat.stable : never})
      if (at >= from) due = std::min(due, at);
  set_due(group, partition, due);
}

void HealingProcedure::set_due(Watched& group, PartitionId partition, Instant due) {
  dues_.erase({std::exchange(group.due, due), partition.value});
  if (due != never) dues_.emplace(due, partition.value);
}

void HealingProcedure::act(Controls& world, Instant at) {
  while (due() == at) review(world, world.plan().groups[dues_.begin()->second], at);
}

void HealingProcedure::review(Controls& world, const GroupPlan& group, Instant at) {
  Watched& one = watched(world, group);
  world.advance(group, at);
  Health health;
  for (raft::Member m = 0; m < group.members; ++m)
    if (one.seats[m].to_remove <= at) health.to_remove.insert(m);
  health.to_remove |= left_out(world, group, health.to_remove, at);
  std::vector<ZoneId> zones;
  const std::uint32_t first_absent = world.brokers_of(cluster_).front() + static_cast<std::uint32_t>(brokers_at(world.options(), cluster_, at));
  for (raft::Member m = 0; m < group.members; ++m) {
    if (one.seats[m].to_replace <= at) health.to_replace.insert(m);
    const bool exists = group.brokers[m].value < first_absent || has(world.state_of(group).intended().members, m);
    if (one.seats[m].stable <= at && exists) health.stable.insert(m);
    zones.push_back(world.options().topology.nodes[world.options().brokers[group.brokers[m].index()].node.index()].zone);
  }
  const Group& state = world.state_of(group);
  const Lineup intended = state.intended();
  const Lineup wanted = healed(world.plan().membership(group).healing, intended, state.configuration().incoming, health, zones);
  if (wanted != state.wanted()) world.want(group, at, wanted);
  one.is_displaced = wanted != intended || ((health.to_replace | health.to_remove) & intended.members) != 0;
  schedule(one, group.partition, at + 1ns);
}

}  // namespace nines::world
