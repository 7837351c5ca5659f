#include "scenarios/schema/layout.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "models/broker/automatic_placement.hpp"
#include "models/broker/spread.hpp"
#include "models/broker/zone_use.hpp"
#include "scenarios/schema/product_rules.hpp"
#include "scenarios/schema/resolve/resolve.hpp"
#include "sim/base/check.hpp"

namespace nines::scenarios {
namespace {

// The brokers in the zones of each share. Brokers in other zones hold no replicas.
std::vector<broker::ZoneOfBrokers> shares_of(const Cluster& cluster, const topology::Topology& topology, const std::vector<NodeId>& where) {
  std::vector<broker::ZoneOfBrokers> shares;
  for (const ZoneShare& share : cluster.shares) {
    const std::vector<ZoneId> zones = broker::zones_matching(topology, share.zone);
    broker::ZoneOfBrokers members{.brokers = {}, .replicas = share.replicas, .priority = share.priority};
    for (std::size_t b = 0; b < where.size(); ++b)
      if (std::find(zones.begin(), zones.end(), topology.nodes[where[b].index()].zone) != zones.end()) members.brokers.push_back(static_cast<int>(b));
    shares.push_back(std::move(members));
  }
  return shares;
}

// The index of the cluster's node pool, if it has exactly one and no other cluster uses that pool.
std::optional<std::size_t> own_pool(const Scenario& scenario, std::size_t cluster) {
  const std::vector<std::string>& names = scenario.clusters[cluster].pools;
  if (names.size() != 1) return std::nullopt;
  const auto uses = [&](const Cluster& one) { return std::find(one.pools.begin(), one.pools.end(), names.front()) != one.pools.end(); };
  if (std::count_if(scenario.clusters.begin(), scenario.clusters.end(), uses) != 1) return std::nullopt;
  const std::vector<NodePool>& pools = scenario.topology.pools;
  const auto found = std::find_if(pools.begin(), pools.end(), [&](const NodePool& pool) { return pool.name == names.front(); });
  return static_cast<std::size_t>(found - pools.begin());
}

}  // namespace

topology::Topology places_of(const Topology& from) {
  topology::Topology to;
  std::map<std::string_view, ZoneId> zones;
  for (const Region& region : from.regions) {
    const RegionId region_id{to.regions.size()};
    to.regions.push_back({region.name});
    for (const Zone& zone : region.zones) {
      const ZoneId zone_id{to.zones.size()};
      zones[zone.name] = zone_id;
      to.zones.push_back({zone.name, region_id});
      for (const std::string& rack : zone.racks) to.racks.push_back({rack, zone_id});
    }
  }
  to.same_node = from.same_node;
  to.same_zone = from.same_zone;
  to.same_region = from.same_region;
  to.other_region = from.other_region;
  to.between = from.between;
  for (const NodePool& pool : from.pools) {
    std::vector<ZoneId> in;
    for (const std::string& zone : pool.zones) in.push_back(zones.at(zone));
    if (!in.empty() && pool.nodes > 0) broker::add_nodes(to, pool.name, in, pool.nodes);
  }
  return to;
}

std::vector<NodeId> nodes_of(const Cluster& cluster, const topology::Topology& places) {
  std::vector<NodeId> nodes;
  for (const std::string& pool : cluster.pools)
    for (std::size_t n = 0; n < places.nodes.size(); ++n)
      if (places.nodes[n].pool == pool) nodes.push_back(NodeId{n});
  return nodes;
}

void set_rule(Cluster& cluster, PlacementRule rule) {
  if (product_of(cluster).placement == rule) return;
  Product product = product_of(cluster);
  product.placement = rule;
  cluster.product = std::make_shared<const Product>(std::move(product));
}

Scenario with_rule(Scenario scenario, std::size_t cluster, PlacementRule rule) {
  set_rule(scenario.clusters[cluster], rule);
  return scenario;
}

int partitions_missing_shares(const Cluster& cluster, const Topology& topology) {
  const topology::Topology places = places_of(topology);
  const std::vector<NodeId> where = broker::spread_brokers(places, nodes_of(cluster, places), cluster.brokers, cluster.spread);
  const std::vector<broker::ZoneOfBrokers> zones = shares_of(cluster, places, where);
  const broker::Partitions placement = placement_of(cluster, places, where);
  return static_cast<int>(std::count_if(placement.begin(), placement.end(), [&](const broker::Partition& partition) {
    return std::any_of(zones.begin(), zones.end(), [&](const broker::ZoneOfBrokers& zone) {
      const auto is_inside = [&](const broker::Assignment& replica) {
        return std::binary_search(zone.brokers.begin(), zone.brokers.end(), replica.broker);
      };
      return std::count_if(partition.begin(), partition.end(), is_inside) != zone.replicas;
    });
  }));
}

broker::Partitions placement_of(const Cluster& cluster, const topology::Topology& topology, const std::vector<NodeId>& where) {
  const Product& product = product_of(cluster);
  switch (cluster.placement) {
    case Placement::round_robin: break;
    case Placement::zone_aware: {
      const auto place = product.equal_zones == EqualZones::first_leads ? broker::zone_aware : broker::rack_aware;
      return place(shares_of(cluster, topology, where), cluster.partitions);
    }
    case Placement::fixed: {
      broker::Partitions partitions;
      for (const auto& replicas : cluster.fixed) {
        broker::Partition& partition = partitions.emplace_back();
        for (const FixedReplica& replica : replicas) partition.push_back({.broker = replica.broker, .priority = replica.priority});
      }
      SIM_CHECK(broker::faults_of(partitions, cluster.brokers, cluster.replication).empty(), "a fixed placement that the reader let pass");
      return partitions;
    }
  }
  switch (product.placement) {
    case PlacementRule::across_zones: return broker::across_zones(topology, where, cluster.partitions, cluster.replication);
    case PlacementRule::random: return broker::at_random(cluster.brokers, cluster.partitions, cluster.replication);
    case PlacementRule::round_robin: break;
  }
  return broker::round_robin(cluster.brokers, cluster.partitions, cluster.replication);
}

int partitions_wasting_zones(const Scenario& scenario, std::size_t cluster) {
  const Cluster& of = scenario.clusters[cluster];
  const topology::Topology places = places_of(scenario.topology);
  const std::vector<NodeId> nodes = nodes_of(of, places);
  if (nodes.empty()) return 0;
  const std::vector<NodeId> where = broker::spread_brokers(places, nodes, of.brokers, of.spread);
  return broker::partitions_wasting_zones(places, placement_of(of, places, where), where, nodes);
}

Scenario with_layout(Scenario scenario, std::size_t cluster, const BetterLayout& layout) {
  Cluster& of = scenario.clusters[cluster];
  if (layout.is_across_zones) set_rule(of, PlacementRule::across_zones);
  if (layout.spread) of.spread = *layout.spread;
  if (layout.brokers == 0) return scenario;
  of.brokers = layout.brokers;
  of.partitions = layout.partitions;
  const auto own = own_pool(scenario, cluster);
  SIM_CHECK(own, "another number of nodes for a pool that is shared");
  NodePool& pool = scenario.topology.pools[*own];
  pool.nodes = layout.nodes;
  pool.occupied = occupied_zones(pool, places_of(scenario.topology));
  return scenario;
}

std::vector<BetterLayout> better_layouts(const Scenario& scenario, std::size_t cluster) {
  const Cluster& of = scenario.clusters[cluster];
  if (of.placement != Placement::round_robin || partitions_wasting_zones(scenario, cluster) == 0) return {};
  const auto is_good = [&](const BetterLayout& layout) { return partitions_wasting_zones(with_layout(scenario, cluster, layout), cluster) == 0; };
  if (const BetterLayout apart{.is_across_zones = true}; !product_of(of).zone_setting.empty() && is_good(apart)) return {apart};
  if (const BetterLayout by_zone{.spread = Spread::zone}; of.spread != Spread::zone && is_good(by_zone)) return {by_zone};
  const auto own = own_pool(scenario, cluster);
  if (!own || of.spread != Spread::zone) return {};
  const NodePool& pool = scenario.topology.pools[*own];
  const auto sized = [&](int brokers) {
    const bool one_each = pool.nodes == of.brokers;
    return BetterLayout{.brokers = brokers,
                        .partitions = of.partitions % of.brokers == 0 ? of.partitions / of.brokers * brokers : of.partitions,
                        .nodes = one_each ? brokers : std::max(pool.nodes, brokers)};
  };
  std::vector<BetterLayout> good;
  // In one region, round robin repeats after one broker in each zone. In several regions, it repeats when each region has as many brokers as the
  // largest region has zones. The search covers about two rounds in each direction.
  const int round = static_cast<int>(pool.occupied.size());
  const int least = std::max(of.replication, of.brokers - 2 * round), most = of.brokers + 2 * round;
  for (int brokers = of.brokers - 1; brokers >= least && good.empty(); --brokers)
    if (const BetterLayout smaller = sized(brokers); is_good(smaller)) good.push_back(smaller);
  const std::size_t smaller = good.size();
  for (int brokers = of.brokers + 1; brokers <= most && good.size() == smaller; ++brokers)
    if (const BetterLayout larger = sized(brokers); is_good(larger)) good.push_back(larger);
  return good;
}

std::vector<Setting> settings_of(const BetterLayout& layout, const Scenario& scenario, std::size_t cluster) {
  const Cluster& of = scenario.clusters[cluster];
  if (layout.is_across_zones) return {{.path = of.path + ".placement", .value = "across-zones"}};
  if (layout.spread) return {{.path = of.path + ".spread", .value = "zone"}};
  std::vector<Setting> settings{{.path = of.path + ".brokers", .value = std::to_string(layout.brokers)}};
  if (layout.partitions != of.partitions) settings.push_back({.path = of.path + ".partitions", .value = std::to_string(layout.partitions)});
  settings.push_back({.path = "topology.nodePools." + of.pools.front() + ".nodes", .value = std::to_string(layout.nodes)});
  return settings;
}

}  // namespace nines::scenarios
