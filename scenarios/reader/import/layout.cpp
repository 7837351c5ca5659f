#include "scenarios/reader/import/layout.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>

#include "models/base/check.hpp"
#include "models/broker/spread.hpp"
#include "scenarios/reader/schema/layout.hpp"

namespace nines::scenarios {
namespace {

struct Places {
  topology::Topology topology;
  std::vector<NodeId> nodes;  // The nodes of the brokers' pools, in the order of the pools.
};

Places places_of(const Deployment& deployment) {
  Topology topology;
  for (const auto& region : deployment.regions) {
    Region& to = topology.regions.emplace_back(Region{region.name, {}});
    for (const auto& zone : region.zones) to.zones.push_back({region.name + '/' + zone, {}});
  }
  const topology::Topology zones = scenarios::places_of(topology);
  for (const auto& pool : deployment.pools) {
    if (pool.use != PoolUse::brokers) continue;
    NodePool& to = topology.pools.emplace_back();
    to.name = pool.name;
    to.nodes = pool.nodes;
    for (const auto& pattern : pool.zones)
      for (const ZoneId zone : broker::zones_matching(zones, pattern)) to.zones.push_back(zones.zones[zone.index()].name);
  }
  Places places{scenarios::places_of(topology), {}};
  for (std::size_t n = 0; n < places.topology.nodes.size(); ++n) places.nodes.push_back(NodeId{n});
  return places;
}

// Nodes of one pool in one zone are interchangeable.
bool alike(const topology::Topology& topology, NodeId a, NodeId b) {
  const auto &left = topology.nodes[a.index()], &right = topology.nodes[b.index()];
  return left.zone == right.zone && left.pool == right.pool;
}

std::map<NodeId, std::vector<int>> brokers_by_node(const std::vector<NodeId>& where) {
  std::map<NodeId, std::vector<int>> by_node;
  for (std::size_t b = 0; b < where.size(); ++b) by_node[where[b]].push_back(static_cast<int>(b));
  return by_node;
}

// Whether both placements are equivalent: each broker has interchangeable nodes in them, and the same brokers share a node.
bool is_the_same(const topology::Topology& topology, const std::vector<NodeId>& a, const std::vector<NodeId>& b) {
  std::map<NodeId, NodeId> node_for;
  std::set<NodeId> taken;
  for (std::size_t i = 0; i < a.size(); ++i) {
    if (!alike(topology, a[i], b[i])) return false;
    const auto [known, is_new] = node_for.emplace(a[i], b[i]);
    if (is_new ? !taken.insert(b[i]).second : known->second != b[i]) return false;
  }
  return true;
}

// Assigns a broker of `offered` to each broker of `target`, so that their nodes are interchangeable and brokers that share a node still share one.
// Empty if this is impossible.
std::vector<int> match(const topology::Topology& topology, const std::vector<NodeId>& target, const std::vector<NodeId>& offered) {
  const auto wanted = brokers_by_node(target);
  auto free = brokers_by_node(offered);
  std::vector<int> number_of(target.size(), -1);
  for (const auto& one_node : wanted) {
    const std::vector<int>& brokers = one_node.second;
    const auto found = std::find_if(
        free.begin(), free.end(), [&](const auto& one) { return alike(topology, one.first, one_node.first) && one.second.size() == brokers.size(); });
    if (found == free.end()) return {};
    for (std::size_t k = 0; k < brokers.size(); ++k) number_of[static_cast<std::size_t>(brokers[k])] = found->second[k];
    free.erase(found);
  }
  return number_of;
}

// Gives each broker its own node, in the same zone and pool. This is used if a scenario cannot express how brokers share nodes.
void unshare(Deployment& deployment, const Places& places) {
  std::map<std::string, int> brokers_in;
  for (const int node : deployment.node_of) ++brokers_in[places.topology.nodes[places.nodes[static_cast<std::size_t>(node)].index()].pool];
  std::map<std::string, std::vector<int>> of_pool;
  for (std::size_t b = 0; b < deployment.node_of.size(); ++b)
    of_pool[places.topology.nodes[places.nodes[static_cast<std::size_t>(deployment.node_of[b])].index()].pool].push_back(static_cast<int>(b));
  int first = 0;
  for (auto& pool : deployment.pools) {
    if (pool.use != PoolUse::brokers) continue;
    SIM_CHECK(pool.zones.size() == 1, "a pool whose brokers were counted stands in one zone");
    for (const int broker : of_pool[pool.name]) deployment.node_of[static_cast<std::size_t>(broker)] = first++;
    pool.nodes = brokers_in[pool.name];
  }
}

int lost_with(const Layout& layout, const std::string& place) {
  int lost = 0;
  for (const auto& partition : layout.partitions) {
    std::size_t left = 0;
    for (const auto& replica : partition) {
      const std::string& zone = layout.zone_of[static_cast<std::size_t>(replica.broker)];
      left += zone != place && zone.rfind(place + '/', 0) != 0 ? 1u : 0u;
    }
    lost += left < partition.size() / 2 + 1 ? 1 : 0;
  }
  return lost;
}

std::string counted(int number, const char* noun) { return std::to_string(number) + ' ' + noun + (number == 1 ? "" : "s"); }

std::string why_zones_do_not_do(const Deployment& deployment, int zones) {
  const int replication = deployment.replication.value, regions = static_cast<int>(deployment.regions.size());
  if (deployment.spread.value != Spread::zone && deployment.spread.value != Spread::scheduler)
    return deployment.flaw_of_spread.empty() ? std::string() : ". The reason is that " + deployment.flaw_of_spread;
  if (regions > 1) return {};
  if (zones < replication)
    return ". With " + counted(replication, "replica") + " in " + counted(zones, "zone") +
           (zones % 2 == 0 && replication % 2 == 1 ? " (an even number)" : "") + ", too few replicas remain";
  if (deployment.brokers.value % zones != 0)
    return ". The " + counted(deployment.brokers.value, "broker") + " cannot be spread evenly over " + counted(zones, "zone") +
           (zones % 2 == 0 ? ", an even number" : "");
  return {};
}

}  // namespace

Layout layout_of(Deployment& deployment) {
  Layout layout{.spread = deployment.spread.value, .number_of = {}, .partitions = {}, .zone_of = {}};
  Places places = places_of(deployment);
  const int brokers = deployment.brokers.value;
  layout.partitions = deployment.replicas.value;
  if (layout.partitions.empty()) layout.partitions = broker::round_robin(brokers, deployment.partitions.value, deployment.replication.value);
  std::vector<NodeId> where;
  if (deployment.node_of.empty()) {
    where = broker::spread_brokers(places.topology, places.nodes, brokers, layout.spread);
  } else {
    const auto targets = [&] {
      std::vector<NodeId> nodes;
      for (const int node : deployment.node_of) nodes.push_back(places.nodes[static_cast<std::size_t>(node)]);
      return nodes;
    };
    where = targets();
    const auto by_rule = [&](Spread spread) { return broker::spread_brokers(places.topology, places.nodes, brokers, spread); };
    for (const Spread spread : {Spread::zone, Spread::node}) {
      layout.spread = spread;
      if (is_the_same(places.topology, where, by_rule(spread))) break;
      if (spread != Spread::node) continue;
      layout.number_of = match(places.topology, where, by_rule(Spread::node));
      if (!layout.number_of.empty()) break;
      layout.nodes_are_shared_evenly = false;
      unshare(deployment, places);
      places = places_of(deployment);
      where = targets();
      layout.number_of = match(places.topology, where, by_rule(Spread::node));
      SIM_CHECK(!layout.number_of.empty(), "brokers on nodes of their own can be named");
    }
    bool is_in_order = true;
    for (std::size_t b = 0; b < layout.number_of.size(); ++b) is_in_order = is_in_order && layout.number_of[b] == static_cast<int>(b);
    if (is_in_order) layout.number_of.clear();
    deployment.spread.value = layout.spread;
  }
  for (const NodeId node : where) layout.zone_of.push_back(places.topology.zones[places.topology.nodes[node.index()].zone.index()].name);
  return layout;
}

Errors warnings_of(const Layout& layout, const Deployment& deployment) {
  Errors warnings;
  const int partitions = deployment.partitions.value;
  if (!layout.nodes_are_shared_evenly)
    warnings.push_back({{},
                        "some nodes run more brokers than others, which a scenario cannot express. The scenario gives each broker its own node, so a "
                        "node failure stops only one broker"});
  const std::set<std::string> used(layout.zone_of.begin(), layout.zone_of.end());
  if (used.size() == 1 && deployment.brokers.value > 1) {
    warnings.push_back({deployment.spread.place, "all brokers run in the zone " + *used.begin() + ", so an outage of that zone stops the whole cluster"});
    return warnings;
  }
  if (!deployment.has_raft_groups) return warnings;
  std::string worst;
  int zones_that_do = 0, most = 0;
  for (const auto& zone : used) {
    const int lost = lost_with(layout, zone);
    zones_that_do += lost > 0 ? 1 : 0;
    if (lost <= most) continue;
    most = lost;
    worst = zone;
  }
  const std::string order = layout.spread == Spread::scheduler && used.size() > 2 && deployment.brokers.value > deployment.replication.value
                                ? "if the brokers are placed round-robin over the zones, "
                                : "";
  if (most > 0 && used.size() > 1)
    warnings.push_back({deployment.spread.place, order + "the loss of the zone " + worst + " stops " + std::to_string(most) + " of " +
                                                     counted(partitions, "partition") + (zones_that_do > 1 ? ", and it is not the only such zone" : "") +
                                                     why_zones_do_not_do(deployment, static_cast<int>(used.size()))});
  if (deployment.regions.size() < 2) return warnings;
  for (const auto& region : deployment.regions)
    if (const int lost = lost_with(layout, region.name); lost > 0) {
      warnings.push_back({deployment.replication.place, "the loss of the region " + region.name + " stops " + std::to_string(lost) + " of " +
                                                            counted(partitions, "partition") + " until operators intervene"});
      break;
    }
  return warnings;
}

}  // namespace nines::scenarios
