#include "scenarios/reader/schema/layout.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "models/base/check.hpp"
#include "models/broker/automatic_placement.hpp"
#include "models/broker/spread.hpp"
#include "models/broker/zone_use.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"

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

std::vector<ZoneId> zones_of_nodes(const topology::Topology& places, const std::vector<NodeId>& nodes) {
  std::vector<ZoneId> zones;
  zones.reserve(nodes.size());
  for (const NodeId node : nodes) zones.push_back(places.nodes[node.index()].zone);
  return zones;
}

bool has_rule(const Cluster& cluster, PlacementRule rule) {
  return cluster.placement == Placement::round_robin && product_of(cluster).placement == rule;
}

// What the scheduler chooses from, and partitions that are the same in all of its layouts.
struct Scheduled {
  broker::ZoneDraws draws;
  broker::Partitions partitions;
  std::vector<ZoneId> pinned;  // The zone of each broker with `spread: zone`.
};

// A product that places across zones follows the brokers, so one order stands for all. A share that names a zone pins the brokers of its region.
Scheduled scheduled(const Cluster& cluster, const topology::Topology& places, const std::vector<NodeId>& nodes) {
  std::vector<NodeId> where = broker::spread_brokers(places, nodes, cluster.brokers, Spread::zone);
  Scheduled made{.draws = {}, .partitions = {}, .pinned = zones_of_nodes(places, where)};
  const broker::ZoneDraws draws = broker::scheduler_draws(places, nodes, cluster.brokers);
  const bool follows_brokers = has_rule(cluster, PlacementRule::across_zones);
  if (follows_brokers) where = broker::nodes_in_zones(places, nodes, broker::sampled_layout(draws, 0));
  std::set<RegionId> pinned_regions;
  for (const ZoneShare& share : cluster.shares)
    for (const topology::Zone& zone : places.zones)
      if (zone.name == share.zone) pinned_regions.insert(zone.region);
  for (const broker::ZoneDraw& draw : draws) {
    if (!follows_brokers && !pinned_regions.contains(places.zones[draw.zones.front().index()].region))
      made.draws.push_back(draw);
    else
      for (const int b : draw.brokers) made.draws.push_back({{b}, {places.nodes[where[static_cast<std::size_t>(b)].index()].zone}});
  }
  made.partitions = placement_of(cluster, places, where);
  return made;
}

int needed_by(const Cluster& cluster, const Topic& topic) { return write_rule_of(cluster).waits_for_all ? topic.min_replicas : 1; }

// Kinds of topic are assumed to be placed independently.
broker::ZoneChance chance_of_random_topics(const Cluster& cluster, const std::vector<ZoneId>& zones) {
  std::map<std::pair<int, int>, int> partitions;  // By replicas, and by how many of them a write needs.
  for (const Topic& topic : topics_of(cluster)) partitions[{topic.replication, needed_by(cluster, topic)}] += topic.partitions;
  broker::ZoneChance all{.value = 1};
  for (const auto& [kind, count] : partitions) {
    const broker::ZoneChance one = broker::chance_at_random(zones, count, kind.first, broker::most_exact_steps, {.least = kind.second});
    all.value *= one.value;
    all.samples = std::max(all.samples, one.samples);
  }
  all.survivors = static_cast<std::uint64_t>(std::llround(all.value * static_cast<double>(all.samples)));
  return all;
}

// The controllers need a majority whenever a zone with replicas is lost.
broker::ZoneChance chance_with_controllers(const Cluster& cluster, const topology::Topology& places) {
  const std::vector<NodeId> where = nodes_of_brokers(cluster, places);
  const std::vector<ZoneId> zones = zones_of_nodes(places, where);
  const std::vector<ZoneId> controllers = zones_of_nodes(places, nodes_of_controllers(cluster, places, where));
  const auto stops_controllers = [&](ZoneId zone) { return std::ranges::count(controllers, zone) > quorum::tolerated_failures(cluster.controllers); };
  if (std::ranges::any_of(zones, stops_controllers)) return {.value = 0};
  if (is_placed_at_random(cluster)) return chance_of_random_topics(cluster, zones);
  const auto zone_of = [&](const broker::Assignment& replica) { return zones[static_cast<std::size_t>(replica.broker)]; };
  const broker::Partitions placement = placement_of(cluster, places, where);
  auto partition = placement.begin();
  for (const Topic& topic : topics_of(cluster))
    for (int p = 0; p < topic.partitions; ++p, ++partition)
      for (const broker::Assignment& replica : *partition)
        if (std::ranges::count(*partition, zone_of(replica), zone_of) > topic.replication - needed_by(cluster, topic)) return {.value = 0};
  return {.value = 1};
}

broker::Partitions placement_of_one_kind(const Cluster& cluster, const topology::Topology& topology, const std::vector<NodeId>& where) {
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

std::vector<NodeId> nodes_of_brokers(const Cluster& cluster, const topology::Topology& places) {
  const std::vector<NodeId> nodes = nodes_of(cluster, places);
  if (cluster.spread != Spread::scheduler) return broker::spread_brokers(places, nodes, cluster.brokers, cluster.spread);
  const Scheduled choices = scheduled(cluster, places, nodes);
  return broker::nodes_in_zones(places, nodes, broker::median_layout(choices.draws, choices.partitions));
}

std::vector<NodeId> nodes_of_controllers(const Cluster& cluster, const topology::Topology& places, const std::vector<NodeId>& where) {
  if (cluster.controller_pool.empty()) return {where.begin(), where.begin() + std::min<std::ptrdiff_t>(cluster.controllers, std::ssize(where))};
  std::vector<NodeId> nodes;
  for (std::size_t n = 0; n < places.nodes.size(); ++n)
    if (places.nodes[n].pool == cluster.controller_pool) nodes.emplace_back(n);
  return broker::spread_brokers(places, nodes, cluster.controllers, Spread::zone);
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
  const std::vector<NodeId> where = nodes_of_brokers(cluster, places);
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
  broker::Partitions all = placement_of_one_kind(cluster, topology, where);
  if (cluster.topics.empty()) return all;
  std::map<int, broker::Partitions> others;  // By their replication.
  std::ptrdiff_t first = 0;
  for (const Topic& topic : topics_of(cluster)) {
    if (topic.replication != cluster.replication) {
      broker::Partitions& alike = others[topic.replication];
      if (alike.empty()) alike = placement_of_topic(cluster, {.partitions = cluster.partitions, .replication = topic.replication}, topology, where);
      std::copy_n(alike.begin() + first, topic.partitions, all.begin() + first);
    }
    first += topic.partitions;
  }
  return all;
}

broker::Partitions placement_of_topic(Cluster cluster, const Topic& topic, const topology::Topology& topology, const std::vector<NodeId>& where) {
  cluster.partitions = topic.partitions;
  cluster.replication = std::min(topic.replication, cluster.brokers);
  cluster.placement = Placement::round_robin;
  return placement_of_one_kind(cluster, topology, where);
}

bool is_placed_at_random(const Cluster& cluster) { return has_rule(cluster, PlacementRule::random) && cluster.brokers > cluster.replication; }

broker::ZoneChance chance_of_surviving_zones(const Cluster& cluster, const topology::Topology& places) {
  if (cluster.controllers > 0) return chance_with_controllers(cluster, places);
  if (cluster.spread == Spread::scheduler && !is_placed_at_random(cluster)) {
    const Scheduled choices = scheduled(cluster, places, nodes_of(cluster, places));
    return broker::chance_of_draws(choices.draws, choices.partitions);
  }
  // For a random placement only the zones' numbers of brokers matter, and those are alike in all layouts of the scheduler.
  const std::vector<NodeId> where = nodes_of_brokers(cluster, places);
  const std::vector<ZoneId> zones = zones_of_nodes(places, where);
  if (is_placed_at_random(cluster)) return broker::chance_at_random(zones, cluster.partitions, cluster.replication);
  return {.value = broker::survives_every_zone(zones, placement_of(cluster, places, where)) ? 1.0 : 0.0};
}

bool depends_on_scheduler(const Cluster& cluster, const topology::Topology& places) {
  const std::vector<NodeId> nodes = nodes_of(cluster, places);
  if (nodes.empty() || cluster.brokers == cluster.replication) return false;
  const Scheduled choices = scheduled(cluster, places, nodes);
  const bool has_choice = std::any_of(choices.draws.begin(), choices.draws.end(), [](const broker::ZoneDraw& draw) { return draw.zones.size() > 1; });
  return has_choice && !broker::partitions_at_risk(choices.draws, choices.partitions).empty();
}

bool needs_pinned_brokers(const Cluster& cluster, const topology::Topology& places) {
  const std::vector<NodeId> nodes = nodes_of(cluster, places);
  if (nodes.empty() || cluster.brokers == cluster.replication || is_placed_at_random(cluster) || has_rule(cluster, PlacementRule::across_zones))
    return false;
  const Scheduled choices = scheduled(cluster, places, nodes);
  return broker::survives_every_zone(choices.pinned, choices.partitions) && !broker::partitions_at_risk(choices.draws, choices.partitions).empty();
}

bool lacks_pinning(const Cluster& cluster, const topology::Topology& places) {
  if (!is_placed_at_random(cluster)) return cluster.spread == Spread::scheduler && needs_pinned_brokers(cluster, places);
  if (nodes_of(cluster, places).empty()) return false;
  Cluster apart = cluster;
  set_rule(apart, PlacementRule::across_zones);
  // The first partition may get any brokers, so it alone shows whether the chance is 1.
  const std::vector<ZoneId> zones = zones_of_nodes(places, nodes_of_brokers(apart, places));
  return broker::chance_at_random(zones, 1, cluster.replication, broker::most_exact_steps, write_rule_of(cluster)).value < 1 &&
         chance_of_surviving_zones(apart, places).value >= 1;
}

int partitions_wasting_zones(const Scenario& scenario, std::size_t cluster) {
  const Cluster& of = scenario.clusters[cluster];
  const topology::Topology places = places_of(scenario.topology);
  const std::vector<NodeId> nodes = nodes_of(of, places);
  if (nodes.empty()) return 0;
  const std::vector<NodeId> where = nodes_of_brokers(of, places);
  return broker::partitions_wasting_zones(places, placement_of(of, places, where), where, nodes, write_rule_of(of));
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
  if (!own || (of.spread != Spread::zone && of.spread != Spread::scheduler)) return {};
  const NodePool& pool = scenario.topology.pools[*own];
  const auto sized = [&](int brokers) {
    const bool one_each = pool.nodes == of.brokers;
    const bool needs_pins = of.spread == Spread::scheduler && brokers > of.replication;
    return BetterLayout{.spread = needs_pins ? std::optional(Spread::zone) : std::nullopt,
                        .brokers = brokers,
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
  std::vector<Setting> settings;
  if (layout.spread) settings.push_back({.path = of.path + ".spread", .value = "zone"});
  if (layout.brokers == 0) return settings;
  settings.push_back({.path = of.path + ".brokers", .value = std::to_string(layout.brokers)});
  if (layout.partitions != of.partitions) settings.push_back({.path = of.path + ".partitions", .value = std::to_string(layout.partitions)});
  settings.push_back({.path = "topology.nodePools." + of.pools.front() + ".nodes", .value = std::to_string(layout.nodes)});
  return settings;
}

}  // namespace nines::scenarios
