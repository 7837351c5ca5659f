#include "sim/engine/cluster/procedures/controls.hpp"

#include <algorithm>
#include <utility>

namespace nines::world {

std::span<const GroupPlan> Controls::groups_of(std::uint16_t cluster) const {
  const std::vector<GroupPlan>& all = plan().groups;
  const auto first = std::partition_point(all.begin(), all.end(), [&](const GroupPlan& group) { return group.cluster < cluster; });
  return {first, options().clusters[cluster].partitions.size()};
}

Stream Controls::stream(std::string_view kind, std::uint16_t cluster) const {
  return world_.streams_.of(stream_key(kind, options().clusters[cluster].name), Purpose::procedure);
}

Instant Controls::staffed(const failure::Shift& shift, Instant t) const {
  if (shift.always() || t == never) return t;
  return after(t, failure::wait_for(shift, (failure::hour_of_start(world_.streams_) + (t - Instant{}) % failure::week) % failure::week));
}

void Controls::fence(std::uint32_t broker, Instant at, failure::Stage stage, std::uint16_t mode) {
  const failure::Change change{.at = at, .element = {failure::Scope::broker, broker, 0}, .effect = failure::Effect::replace, .stage = stage, .mode = mode};
  world_.fences_.push_back(change);
  world_.take_effect(change);
  world_.procedures_.observe_fence(*this, change);
}

std::uint64_t Controls::quorums_emptied(std::uint16_t cluster) const {
  std::uint64_t sum = 0;
  for (const GroupPlan& group : groups_of(cluster)) sum += state_of(group).quorums_emptied();
  return sum;
}

std::uint64_t Controls::majorities_lost(std::uint16_t cluster) const {
  std::uint64_t sum = 0;
  for (const GroupPlan& group : groups_of(cluster)) sum += state_of(group).majorities_lost();
  return sum;
}

void Controls::advance(const GroupPlan& group, Instant at) { world_.group(group.partition).advance(plan(), at, world_.scratch()); }

void Controls::intend(const GroupPlan& group, Instant at, Lineup intended) {
  world_.group(group.partition).intend(intended);
  world_.procedures_.review_members(*this, group, at);
}

void Controls::want(const GroupPlan& group, Instant at, Lineup wanted) { world_.group(group.partition).want(plan(), at, wanted, world_.scratch()); }

void Controls::reconfigure(const GroupPlan& group, Instant at, Lineup next) {
  world_.group(group.partition).reconfigure(plan(), at, next, world_.scratch());
  world_.group(group.partition).change(plan(), at, around(group), no_mode, world_.scratch());
}

void Controls::prioritize(const GroupPlan& group, Instant at, std::span<const int> priorities) {
  world_.group(group.partition).prioritize(plan(), at, priorities, world_.scratch());
}

void Controls::force(const GroupPlan& group, Instant at, MemberSet kept, std::uint16_t mode) {
  world_.group(group.partition).force(plan(), at, kept, mode, world_.scratch());
}

void Controls::restore_backup(const GroupPlan& group, Instant at, Duration since_backup, std::uint16_t mode) {
  world_.group(group.partition).restore_backup(plan(), at, since_backup, mode, world_.scratch());
  world_.in_sync_.restore_backup(world_, group.cluster, at, since_backup, mode);
}

void Controls::rebalance(const GroupPlan& group, Instant at) {
  if (world_.groups_.is_balanced(group.partition.index())) return;
  const MemberSet members = state_of(group).wanted().members;
  for (raft::Member from = 0; from < group.members; ++from) {
    if (!has(members, from)) continue;
    if (const World::BrokerState& broker = world_.brokers_[group.brokers[from].index()]; broker.stopped > 0 || broker.paused > 0) return;
    for (raft::Member to = 0; to < group.members && world_.cuts_ > 0; ++to)
      if (has(members, to) && !world_.passes(group.brokers[from], group.brokers[to])) return;
  }
  world_.rebalance(group.partition.value, at);
}

Instant end_of_outages(const Plan& plan, const Record& record, std::uint16_t cluster, Instant from, Instant to) {
  Instant last = from;
  for (const Outage& outage : record.outages)
    if (plan.groups[outage.partition.index()].cluster == cluster && outage.start <= to && outage.end > from) last = std::max(last, outage.end);
  return last;
}

void add_steps(Step common, std::initializer_list<std::pair<Step::What, Instant>> steps, Record& record) {
  for (const auto& [what, at] : steps) {
    common.what = what;
    common.at = at;
    if (at < Instant{} + record.horizon) record.steps.push_back(common);
  }
}

LostWrites lost_writes(const Plan& plan, const Record& record, std::uint16_t cluster, Instant from, Instant to) {
  LostWrites lost;
  for (const DataLoss& loss : record.data_losses) {
    const GroupPlan& group = plan.groups[loss.partition.index()];
    if (group.cluster != cluster || loss.at < from || loss.at > to) continue;
    lost.entries += loss.entries;
    lost.time = std::max(lost.time, static_cast<std::int64_t>(loss.entries / group.arrival_entries) * group.arrival_interval);
  }
  return lost;
}

}  // namespace nines::world
