#include "scenarios/reader/schema/scaling.hpp"

#include <algorithm>

#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {
namespace {

// A pinned broker keeps its node when more follow it. The scheduler's layout would be drawn anew.
void fix_placement(Cluster& cluster, const Topology& topology) {
  if (cluster.placement == Placement::fixed) return;
  if (cluster.spread == Spread::scheduler) cluster.spread = Spread::zone;
  const topology::Topology places = places_of(topology);
  for (const broker::Partition& partition : placement_of(cluster, places, nodes_of_brokers(cluster, places))) {
    std::vector<FixedReplica>& replicas = cluster.fixed.emplace_back();
    for (const broker::Assignment& replica : partition) replicas.push_back({replica.broker, replica.priority});
  }
  cluster.placement = Placement::fixed;
}

// The nodes are added to the cluster's pools in turn.
void grow(Cluster& cluster, int brokers, Topology& topology) {
  std::vector<NodePool*> pools;
  int nodes = 0;
  for (NodePool& pool : topology.pools)
    if (std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) != cluster.pools.end()) nodes += pools.emplace_back(&pool)->nodes;
  for (std::size_t added = 0; nodes >= cluster.brokers && nodes < brokers; ++nodes) ++pools[added++ % pools.size()]->nodes;
  cluster.brokers = brokers;
  for (NodePool* pool : pools) pool->occupied = occupied_zones(*pool, places_of(topology));
}

}  // namespace

bool scales(const std::vector<world::MemberStep>& steps) {
  return std::any_of(steps.begin(), steps.end(), [](const world::MemberStep& step) { return step.what == world::MemberStep::What::scale; });
}

Scenario with_room_for(const std::vector<world::MemberStep>& steps, Scenario scenario) {
  for (const world::MemberStep& step : steps) {
    if (step.what != world::MemberStep::What::scale) continue;
    Cluster& cluster = scenario.clusters[step.cluster];
    fix_placement(cluster, scenario.topology);
    if (step.to > cluster.brokers) grow(cluster, step.to, scenario.topology);
  }
  return scenario;
}

}  // namespace nines::scenarios
