// Places a cluster's brokers and replicas on nodes, checks whether the layout makes use of the cluster's zones, and proposes better layouts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/broker/detail/zone_chance.hpp"
#include "models/broker/placement.hpp"
#include "models/topology/topology.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

enum class PlacementRule : std::uint8_t;  // See catalog/reader/product.hpp.

// The simulated topology: regions, zones and racks with their distances, and the nodes of all pools.
topology::Topology places_of(const Topology& topology);
// The nodes of the cluster's pools, starting with the first pool.
std::vector<NodeId> nodes_of(const Cluster& cluster, const topology::Topology& places);
// The node of each broker. With `spread: scheduler`, that of the median layout. The cluster must have nodes.
std::vector<NodeId> nodes_of_brokers(const Cluster& cluster, const topology::Topology& places);
// The controllers that are processes of their own: their number, and what their names begin with.
inline int controllers_apart(const Cluster& cluster) { return cluster.controller_pool.empty() ? 0 : cluster.controllers; }
inline std::string controller_prefix(const Cluster& cluster) { return cluster.name + "/controller-"; }
// The node of each controller; none for Raft. `where` is the node of each broker.
std::vector<NodeId> nodes_of_controllers(const Cluster& cluster, const topology::Topology& places, const std::vector<NodeId>& where);
// The brokers that hold each partition of the cluster. `where` is the node of each broker.
broker::Partitions placement_of(const Cluster& cluster, const topology::Topology& topology, const std::vector<NodeId>& where);
// The same for one topic alone, by the product's own rule.
broker::Partitions placement_of_topic(Cluster cluster, const Topic& topic, const topology::Topology& topology, const std::vector<NodeId>& where);
// Replaces the product's own rule of placement. It applies if the cluster's `placement` is `round_robin`, which stands for all rules.
void set_rule(Cluster& cluster, PlacementRule rule);
Scenario with_rule(Scenario scenario, std::size_t cluster, PlacementRule rule);
// How many partitions of a zone-aware placement lack the replicas that their shares ask for.
int partitions_missing_shares(const Cluster& cluster, const Topology& topology);

// The chance that an installation keeps every quorum whichever zone is lost. The cluster must have nodes.
broker::ZoneChance chance_of_surviving_zones(const Cluster& cluster, const topology::Topology& places);
// Whether the product picks the brokers of a partition by chance, and has a choice.
bool is_placed_at_random(const Cluster& cluster);
// Whether the scheduler could choose among layouts, of which at least one stops a partition with a zone. The cluster's `spread` is ignored.
bool depends_on_scheduler(const Cluster& cluster, const topology::Topology& places);
// Whether the cluster survives every zone with `spread: zone`, but not in every layout of the scheduler. The cluster's `spread` is ignored.
bool needs_pinned_brokers(const Cluster& cluster, const topology::Topology& places);
// Whether the chance is below 1, although `spread: zone` or the product's placement across zones would make it 1.
bool lacks_pinning(const Cluster& cluster, const topology::Topology& places);

// The number of partitions that stop when a single zone fails, although the cluster has enough zones to keep their replicas apart. 0 for a cluster
// without a node pool.
int partitions_wasting_zones(const Scenario& scenario, std::size_t cluster);

// A change after which the cluster wastes no zone: a placement across zones, a different `spread`, or different numbers of brokers, partitions and nodes.
struct BetterLayout {
  std::optional<Spread> spread{};  // Absent: it stays.
  int brokers = 0;                 // 0: only `spread` changes.
  int partitions = 0;
  int nodes = 0;
  bool is_across_zones{};  // Only the placement changes.
};
// The smallest changes that help: a placement across zones if the product has one, or a different `spread`, or else the next smaller and the next larger number of brokers. Empty if the layout wastes no
// zone, if the placement is `fixed` or `zone_aware`, or if no such change helps.
std::vector<BetterLayout> better_layouts(const Scenario& scenario, std::size_t cluster);
// The settings that apply this layout to the scenario's file.
std::vector<Setting> settings_of(const BetterLayout& layout, const Scenario& scenario, std::size_t cluster);
// A copy of the scenario with this layout.
Scenario with_layout(Scenario scenario, std::size_t cluster, const BetterLayout& layout);

}  // namespace nines::scenarios
