#include "scenarios/reader/schema/data_lifetime.hpp"

#include <algorithm>

namespace nines::scenarios {

std::vector<const NodePool*> pools_with_brokers(const Scenario& scenario) {
  std::vector<const NodePool*> pools;
  for (const NodePool& pool : scenario.topology.pools) {
    const auto uses_it = [&](const Cluster& cluster) {
      return cluster.controller_pool == pool.name || std::ranges::count(cluster.pools, pool.name) > 0;
    };
    if (std::ranges::any_of(scenario.clusters, uses_it)) pools.push_back(&pool);
  }
  return pools;
}

// ECS stops a task when one of its essential containers exits (its manual, Task definition parameters).
DataLifetime::DataLifetime(const Scenario& scenario)
    : evicts_pods_(runs_on_kubernetes(scenario)), replaces_crashed_pods_(scenario.operations && scenario.operations->platform == "ecs") {
  failure::Holder shortest = failure::Holder::volume;
  for (const NodePool* pool : pools_with_brokers(scenario)) {
    shortest = std::min(shortest, pool->disk.lifetime.value_or(shortest));
    const bool is_memory = pool->disk.type == "memory";
    is_in_memory_ = is_in_memory_ && is_memory;
    holder_ = std::max(holder_, pool->disk.lifetime.value_or(is_memory ? failure::Holder::pod : failure::Holder::volume));
  }
  if (shortest < failure::Holder::node) holder_ = shortest;
}

// Kubernetes evicts the pods of a node that it drains or that stays down. It evicts none while all of its zones are down
// (kubernetes.io, Nodes: Rate limits on eviction).
failure::Holder DataLifetime::ended_by(failure::Effect effect, failure::Scope scope) const {
  using failure::Scope;
  const bool is_of_processes = scope == Scope::broker || scope == Scope::cluster;
  const bool ends_pods = is_of_processes ? traits(effect).planned : evicts_pods_ && scope != Scope::region;
  return ends_pods || replaces_crashed_pods_ ? failure::Holder::pod : failure::Holder::container;
}

failure::Effect DataLifetime::effect_of(failure::Effect effect, failure::Scope scope, std::optional<failure::Holder> ends) const {
  using failure::Scope;
  const bool is_plain_stop = traits(effect).stops && !traits(effect).damages_disks();
  if (!is_plain_stop || scope == Scope::component || scope == Scope::external || failure::is_link(scope)) return effect;
  const bool clears_memory = is_in_memory_ && scope != Scope::broker && scope != Scope::cluster;
  if (!clears_memory && ends.value_or(ended_by(effect, scope)) < holder_) return effect;
  return traits(effect).planned ? failure::Effect::planned_empty : failure::Effect::stop_empty;
}

}  // namespace nines::scenarios
