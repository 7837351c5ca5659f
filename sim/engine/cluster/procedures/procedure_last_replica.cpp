// This is etcd's --force-new-cluster, the peers.json of Consul and Nomad, and Zeebe's forced removal of brokers. People begin when the disks of a
// majority of some partition are empty and every partition still has a replica with data. They keep the empty brokers down, because an empty majority
// could elect a leader. When they have decided, the survivors become the only voters. The other brokers join again as soon as their machines run.
// Where an empty broker votes, as in Zeebe, they stand down if one returns that can be filled from the survivors and cannot outvote them.
//
// A survivor may lack the last acknowledged writes: the lost majority did not need it to commit them. The group counts what is missing.
#include "sim/engine/cluster/procedures/procedure_last_replica.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "models/world/consequences.hpp"

namespace nines::world {
namespace {

// The voters that hold the data, if `emptied` lose their disks too. Without any, the older data of a removed voter are better than none.
MemberSet survivors_of(const Controls& world, const GroupPlan& group, const std::vector<std::uint32_t>& emptied) {
  MemberSet lost;
  for (raft::Member m = 0; m < group.members; ++m)
    if (std::find(emptied.begin(), emptied.end(), group.brokers[m].value) != emptied.end()) lost.insert(m);
  const MemberSet voters = world.state_of(group).voters_with_data() - lost;
  return voters != 0 ? voters : world.state_of(group).removed_with_data() - lost;
}

bool has_lost_majority(const Controls& world, const GroupPlan& group, MemberSet survivors) {
  const MemberSet voters = world.state_of(group).configuration().voters();
  return half_is_majority(world.options(), group.cluster) ? !quorum::has_quorum(survivors, voters) : quorum::has_quorum(voters - survivors, voters);
}

// Extends `brokers` by all that have to be removed. A removed broker loses its other replicas too, which can cost further majorities. Absent if some
// partition would be left without data.
std::optional<std::vector<std::uint32_t>> brokers_to_remove(const Controls& world, std::uint16_t cluster, std::vector<std::uint32_t> brokers) {
  for (bool has_grown = true; has_grown;) {
    has_grown = false;
    for (const GroupPlan& group : world.groups_of(cluster)) {
      const MemberSet survivors = survivors_of(world, group, brokers);
      if (survivors == 0) return std::nullopt;
      if (!has_lost_majority(world, group, survivors)) continue;
      const MemberSet lost = world.state_of(group).configuration().voters() - survivors;
      for (raft::Member m = 0; m < group.members; ++m) {
        if (!has(lost, m) || std::find(brokers.begin(), brokers.end(), group.brokers[m].value) != brokers.end()) continue;
        brokers.push_back(group.brokers[m].value);
        has_grown = true;
      }
    }
  }
  return brokers;
}

// Whether the brokers among `lost` whose machines run give each partition a quorum together with its survivors, and none without them.
bool can_be_filled(const Controls& world, std::uint16_t cluster, const std::vector<std::uint32_t>& lost, const std::vector<std::uint32_t>& held) {
  if (!world.options().clusters[cluster].profile.match_may_fall) return false;
  const std::span<const GroupPlan> groups = world.groups_of(cluster);
  return std::all_of(groups.begin(), groups.end(), [&](const GroupPlan& group) {
    const MemberSet survivors = survivors_of(world, group, lost), voters = world.state_of(group).configuration().voters();
    if (!has_lost_majority(world, group, survivors)) return true;
    MemberSet back;
    for (raft::Member m = 0; m < group.members; ++m)
      if (const std::uint32_t b = group.brokers[m].value; world.stops(b) == std::count(held.begin(), held.end(), b)) back.insert(m);
    return (back & survivors) != 0 && quorum::has_quorum(back, voters) && !quorum::has_quorum(back - survivors, voters);
  });
}

}  // namespace

std::uint64_t LastReplicaProcedure::losses(const Controls& world) const {
  return half_is_majority(world.options(), cluster_) ? world.majorities_lost(cluster_) : world.quorums_emptied(cluster_);
}

void LastReplicaProcedure::observe(Controls& world, const failure::Change& change) {
  has_news_ = has_news_ || traits(change.effect).damages_disks();
  if (!is_reacting_ && (!has_news_ || world.is_recovering(cluster_))) return;
  has_news_ = false;
  if (std::exchange(losses_seen_, losses(world)) == losses(world) && !is_reacting_) return;
  for (const GroupPlan& group : world.groups_of(cluster_)) world.advance(group, change.at);
  const auto removed = brokers_to_remove(world, cluster_, held_);
  if (!removed && is_reacting_) {
    // The brokers stay down until act(), so that a restore can take them over first.
    is_reacting_ = false;
    rescues_.back().abandoned = due_ = change.at;
  }
  if (!removed || removed->empty()) return;
  if (can_be_filled(world, cluster_, *removed, held_)) return stand_down(world, change.at);
  if (!is_reacting_) begin(world, change);
  for (std::size_t i = held_.size(); i < removed->size(); ++i) world.hold((*removed)[i], change.at, rescues_.back().mode);
  held_ = *removed;
}

void LastReplicaProcedure::stand_down(Controls& world, Instant at) {
  world.tell(cluster_, Notice::members_removed, at);
  if (!std::exchange(is_reacting_, false)) return;
  rescues_.back().abandoned = due_ = at;
  stood_down_.insert(rescues_.size() - 1);
}

void LastReplicaProcedure::begin(const Controls& world, const failure::Change& change) {
  const LastReplica& steps = world.options().last_replicas[index_];
  const Words draws = world.stream("last replica", cluster_).words({rescues_.size(), 0});
  Rescue rescue{.cluster = cluster_, .mode = change.mode, .lost = change.at};
  rescue.detected = after(change.at, steps.detection.sample(to_unit(draws[0])));
  rescue.decided = after(world.staffed(steps.shift, rescue.detected), steps.decision.sample(to_unit(draws[1])));
  due_ = after(rescue.decided, steps.force.sample(to_unit(draws[2])));
  is_reacting_ = true;
  rescues_.push_back(rescue);
}

void LastReplicaProcedure::act(Controls& world, Instant at) {
  Rescue& rescue = rescues_.back();
  if (is_reacting_) {
    for (const GroupPlan& group : world.groups_of(cluster_)) {
      world.advance(group, at);
      const MemberSet survivors = survivors_of(world, group, held_);
      if (!has_lost_majority(world, group, survivors)) continue;
      world.force(group, at, survivors, rescue.mode);
      ++rescue.partitions;
    }
    rescue.forced = at;
    is_reacting_ = false;
    losses_seen_ = losses(world);
    world.tell(cluster_, Notice::members_removed, at);
  }
  release_brokers(world, at);
  world.review(at, rescue.mode);
}

void LastReplicaProcedure::release_brokers(Controls& world, Instant at) {
  for (const std::uint32_t b : held_) world.release(b, at, rescues_.back().mode);
  held_.clear();
  due_ = never;
}

void LastReplicaProcedure::hear(Controls& world, Notice notice, Instant at) {
  if (notice == Notice::restore_begins) release_brokers(world, at);
  has_news_ = true;  // The brokers that another procedure keeps down lose their disks.
}

void LastReplicaProcedure::report(const Controls& world, Record& record) const {
  const Instant horizon = Instant{} + record.horizon;
  for (std::size_t r = 0; r < rescues_.size(); ++r) {
    Rescue rescue = rescues_[r];
    for (Instant* step : {&rescue.detected, &rescue.decided})
      if (*step >= std::min(horizon, rescue.abandoned)) *step = never;
    const Instant last = std::max(rescue.forced, end_of_outages(world.plan(), record, cluster_, rescue.lost, rescue.forced));
    if (last < horizon) rescue.writable = last;
    const LostWrites writes = lost_writes(world.plan(), record, cluster_, rescue.forced, last);
    rescue.lost_entries = writes.entries;
    rescue.lost_time = writes.time;
    record.rescues.push_back(rescue);
    using enum Step::What;
    add_steps({.cluster = cluster_, .procedure = Step::Of::last_replica, .partitions = rescue.partitions},
              {{lost, rescue.lost},
               {detected, rescue.detected},
               {decided, rescue.decided},
               {stood_down_.contains(r) ? stood_down : abandoned, rescue.abandoned},
               {forced, rescue.forced},
               {writable, rescue.writable}},
              record);
  }
}

}  // namespace nines::world
