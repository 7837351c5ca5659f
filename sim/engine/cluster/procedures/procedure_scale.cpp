// New brokers start, and then replicas move one at a time, partition by partition: the new one joins and catches up, and the old one leaves (Camunda
// docs, Cluster scaling). Where a replica votes as soon as it joins, the partition needs 3 of 4 meanwhile (zeebe-chaos, 2023-12-19). A move that cannot
// go on holds up all later ones, and so does a scaling. At the end, leaders are rebalanced as after other planned work.
#include "sim/engine/cluster/procedures/procedure_scale.hpp"

#include <algorithm>
#include <optional>

namespace nines::world {
namespace {

constexpr Duration brokers_start = 1min;  // Assumption: their machines are there, and their pods have to start.
constexpr Duration looks_every = 1s;      // And less often while nothing happens.

raft::Member seat_of(const GroupPlan& group, BrokerId broker) {
  return static_cast<raft::Member>(std::find(group.brokers.begin(), group.brokers.end(), broker) - group.brokers.begin());
}

// The lineup after the next move, if one is left. A replica stays in its zone if it can.
std::optional<Lineup> after_move(const Options& options, const GroupPlan& group, Lineup now, const std::vector<MemberStep::Place>& target) {
  MemberSet wanted;
  for (const MemberStep::Place& place : target) wanted.insert(seat_of(group, place.broker));
  const auto zone = [&](raft::Member m) { return options.topology.nodes[options.brokers[group.brokers[m].index()].node.index()].zone; };
  std::optional<Lineup> next;
  for (raft::Member joins = 0; joins < group.members; ++joins)
    for (raft::Member leaves = 0; leaves < group.members; ++leaves) {
      if (!has(wanted - now.voters, joins) || !has(now.voters - wanted, leaves)) continue;
      next = Lineup{(now.members | only(joins)) - only(leaves), (now.voters | only(joins)) - only(leaves)};
      if (zone(joins) == zone(leaves)) return next;
    }
  return next;
}

// While replicas move, those that stay rank as they will at the end, and before those that leave. Equal priorities would split the vote.
std::vector<int> priorities_of(const GroupPlan& group, MemberSet voters, const std::vector<MemberStep::Place>& target) {
  std::vector<int> priorities(group.members, 0);
  for (const MemberStep::Place& place : target) priorities[seat_of(group, place.broker)] = place.priority;
  std::vector<raft::Member> ranked;
  for (raft::Member m = 0; m < group.members; ++m)
    if (has(voters, m)) ranked.push_back(m);
  std::stable_sort(ranked.begin(), ranked.end(), [&](raft::Member a, raft::Member b) { return priorities[a] > priorities[b]; });
  int next = group.top_priority;
  for (const raft::Member m : ranked) priorities[m] = std::max(0, next--);
  return priorities;
}

}  // namespace

int brokers_at(const Options& options, std::uint16_t cluster, Instant at) {
  std::optional<int> brokers;
  for (const MemberStep& step : options.member_steps)
    if (step.cluster == cluster && step.what == MemberStep::What::scale)
      brokers = Instant{step.at} + (step.to > step.from ? brokers_start : 0ns) <= at ? step.to : brokers.value_or(step.from);
  return brokers.value_or(static_cast<int>(options.brokers.size()));
}

void ScaleProcedure::find_next(const Options& options, Instant from) {
  const std::vector<MemberStep>& steps = options.member_steps;
  while (step_ < steps.size() && (steps[step_].cluster != cluster_ || steps[step_].what != MemberStep::What::scale)) ++step_;
  phase_ = Phase::waiting;
  due_ = step_ < steps.size() ? std::max(from, Instant{} + steps[step_].at) : never;
}

void ScaleProcedure::observe(const Controls& /*world*/, const failure::Change& change) {
  last_news_ = change.at;
  if (phase_ == Phase::moving) due_ = std::min(due_, change.at + looks_every);
}

void ScaleProcedure::act(Controls& world, Instant at) {
  switch (phase_) {
    case Phase::waiting: {
      const MemberStep& step = world.options().member_steps[step_];
      runs_.push_back({.brokers = step.to, .begun = at});
      partition_ = 0;
      phase_ = Phase::starting;
      due_ = after(at, step.to > step.from ? brokers_start : 0ns);
      return;
    }
    case Phase::starting: runs_.back().ready = at; return move_on(world, at);
    case Phase::copying:
    case Phase::moving: return move_on(world, at);
    case Phase::rebalancing:
      if (const Rebalancing& when = world.options().clusters[cluster_].rebalancing; when.after_work > 0ns || when.every > 0ns)
        for (const GroupPlan& group : world.groups_of(cluster_)) world.rebalance(group, at);
      return find_next(world.options(), at);
  }
}

void ScaleProcedure::move_on(Controls& world, Instant at) {
  const Cluster& cluster = world.options().clusters[cluster_];
  for (; partition_ < cluster.partitions.size(); ++partition_) {
    const GroupPlan& group = world.groups_of(cluster_)[partition_];
    const std::vector<MemberStep::Place>& target = world.options().member_steps[step_].placement[partition_];
    world.advance(group, at);
    const std::optional<Lineup> next = after_move(world.options(), group, world.state_of(group).intended(), target);
    const bool is_busy = world.state_of(group).changes_members();
    if (next && !is_busy && phase_ != Phase::copying && cluster.members.log_copy > 0ns) {
      phase_ = Phase::copying;
      due_ = after(at, cluster.members.log_copy);
      return;
    }
    if (next && !is_busy) {
      world.prioritize(group, at, priorities_of(group, world.state_of(group).intended().voters | next->voters, target));
      world.intend(group, at, *next);
      ++runs_.back().moves;
      last_news_ = at;
    }
    if (next || is_busy) {
      phase_ = Phase::moving;
      due_ = after(at, std::max<Duration>(looks_every, (at - last_news_) / 50));
      return;
    }
    std::vector<int> priorities(group.members, 1);
    for (const MemberStep::Place& place : target) priorities[seat_of(group, place.broker)] = place.priority;
    world.prioritize(group, at, priorities);
  }
  runs_.back().done = at;
  ++step_;
  find_next(world.options(), at);
  if (const Instant settled = after(at, cluster.rebalancing.after_work); settled < due_) {  // Else the next scaling rebalances for both.
    phase_ = Phase::rebalancing;
    due_ = settled;
  }
}

void ScaleProcedure::report(const Controls& /*world*/, Record& record) const {
  using enum Step::What;
  for (const Run& run : runs_)
    add_steps({.cluster = cluster_, .procedure = Step::Of::scale, .partitions = run.moves, .broker = run.brokers},
              {{lost, run.begun}, {ready, run.ready}, {whole, run.done}}, record);
}

}  // namespace nines::world
