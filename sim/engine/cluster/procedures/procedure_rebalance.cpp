#include "sim/engine/cluster/procedures/procedure_rebalance.hpp"

#include <algorithm>
#include <utility>

namespace nines::world {

namespace {

constexpr Duration settled_after = 10min;  // The elections that a change causes are over by then.

bool degrades(failure::Effect effect) {
  using enum failure::Effect;
  return effect == slow || effect == lossy || effect == slow_disk || effect == hung_disk;
}

}  // namespace

RebalanceProcedure::RebalanceProcedure(const Options& options, std::uint16_t cluster) : cluster_(cluster) {
  if (const Duration every = options.clusters[cluster].rebalancing.every; every > 0ns) regular_ = Instant{} + every;
}

void RebalanceProcedure::resume_rounds(Duration every, const failure::Change& change) {
  if (degrades(change.effect)) degradations_ = std::max(0, degradations_ + (change.stage == failure::Stage::end ? -1 : 1));
  changed_at_ = change.at;
  if (regular_ == never) regular_ = after(change.at, every - (change.at - Instant{}) % every);
}

void RebalanceProcedure::observe(const Controls& world, const failure::Change& change) {
  if (const Duration every = world.options().clusters[cluster_].rebalancing.every; every > 0ns) resume_rounds(every, change);
  if (!traits(change.effect).planned || change.stage != failure::Stage::end) return;
  const Plan& plan = world.plan();
  const Cluster& cluster = plan.options.clusters[cluster_];
  if (cluster.rebalancing.after_work <= 0ns || cluster.profile.rebalance == raft::Rebalance::none) return;
  Round round{.due = after(change.at, cluster.rebalancing.after_work), .groups = {}};
  for (const std::uint32_t b : plan.brokers_at(change.element.scope, change.element.a))
    for (const std::uint32_t g : plan.groups_of_broker[b])
      if (plan.groups[g].cluster == cluster_) round.groups.push_back(g);
  std::sort(round.groups.begin(), round.groups.end());
  round.groups.erase(std::unique(round.groups.begin(), round.groups.end()), round.groups.end());
  if (!round.groups.empty()) after_work_.push_back(std::move(round));
}

void RebalanceProcedure::act(Controls& world, Instant at) {
  if (regular_ == at) {
    const bool is_quiet = degradations_ == 0 && at - changed_at_ >= settled_after && !world.is_recovering(cluster_);
    regular_ = is_quiet ? never : after(at, world.options().clusters[cluster_].rebalancing.every);
    for (const GroupPlan& group : world.groups_of(cluster_)) world.rebalance(group, at);
  }
  for (; !after_work_.empty() && after_work_.front().due == at; after_work_.erase(after_work_.begin()))
    for (const std::uint32_t g : after_work_.front().groups) world.rebalance(world.plan().groups[g], at);
}

}  // namespace nines::world
