#include "sim/commands/explain/against.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios {
namespace {

std::optional<double> minutes_saved(Variants& variants, const Scenario& changed, std::size_t cluster, std::string_view uptime) {
  const auto saving = variants.saving(variants.of(changed), cluster, uptime);
  return saving ? std::optional(saving->minutes) : std::nullopt;
}

std::vector<NodePool*> pools_of(Scenario& scenario, const Cluster& cluster) {
  std::vector<NodePool*> pools;
  for (NodePool& pool : scenario.topology.pools)
    if (std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) != cluster.pools.end()) pools.push_back(&pool);
  return pools;
}

std::set<std::string> zones_of(Scenario scenario, const Cluster& cluster) {
  std::set<std::string> zones;
  for (const NodePool* pool : pools_of(scenario, cluster)) zones.insert(pool->occupied.begin(), pool->occupied.end());
  return zones;
}

// Spreads the cluster over `wanted` zones of its first region, with at least one node in each zone.
Scenario in_zones(Scenario scenario, std::size_t c, std::size_t wanted) {
  Cluster& cluster = scenario.clusters[c];
  const auto pools = pools_of(scenario, cluster);
  const std::string region = pools.front()->zones.front().substr(0, pools.front()->zones.front().find('/'));
  const auto place =
      std::find_if(scenario.topology.regions.begin(), scenario.topology.regions.end(), [&](const Region& each) { return each.name == region; });
  for (char letter = 'a'; place->zones.size() < wanted; ++letter) {
    const std::string name = region + '/' + letter;
    if (std::none_of(place->zones.begin(), place->zones.end(), [&](const Zone& zone) { return zone.name == name; }))
      place->zones.push_back({.name = name, .racks = {}});
  }
  for (NodePool* pool : pools) {
    pool->zones.clear();
    for (std::size_t z = 0; z < wanted; ++z) pool->zones.push_back(place->zones[z].name);
    pool->nodes = std::max(pool->nodes, static_cast<int>(wanted));
    pool->occupied = pool->zones;
  }
  cluster.spread = Spread::zone;
  return scenario;
}

// The number of partitions that lose their quorum with a single zone, because it holds at least half of their replicas.
std::size_t partitions_in_one_zone(const Scenario& scenario, std::size_t c) {
  const world::Options world = to_world(scenario);
  const world::Consequences consequences(world, c);
  std::size_t count = 0;
  for (std::uint32_t zone = 0; zone < world.topology.zones.size(); ++zone)
    count += consequences.without(consequences.inside(failure::Scope::zone, zone)).no_quorum;
  return std::min(count, world.clusters[c].partitions.size());  // Half of the replicas may be in each of two zones.
}

void add_storage_of(Variants& variants, std::size_t c, std::vector<Departure>& all) {
  const Scenario& scenario = variants.base().scenario();
  const Cluster& cluster = scenario.clusters[c];
  for (std::size_t s = 0; s < cluster.components.size(); ++s) {
    const Component& component = cluster.components[s];
    if (component.spec.name != "secondaryStorage" || component.spec.runs != Runs::process || component.spec.replicas > 1) continue;
    Scenario other = scenario;
    other.clusters[c].components[s].spec.replicas = 3;
    all.push_back({cluster.name, "a single node of secondary storage",
                   "If that node fails, all readers stop, and the brokers must keep the records that they cannot export.", "three nodes",
                   "Operate is unavailable", minutes_saved(variants, other, c, "capability.monitor-in-operate.uptime")});
  }
}

void add_of(Variants& variants, std::size_t c, std::vector<Departure>& all) {
  const Scenario& scenario = variants.base().scenario();
  const Cluster& cluster = scenario.clusters[c];
  const std::string partition = "a partition does not accept writes";
  const auto add = [&](std::string what, std::string sentence, std::string instead, const Scenario& other) {
    all.push_back({cluster.name, std::move(what), std::move(sentence), std::move(instead), partition,
                   minutes_saved(variants, other, c, analysis::named::uptime_all)});
  };
  const auto replicated = [&](int replicas) {
    Scenario other = scenario;
    other.clusters[c].replication = replicas;
    other.clusters[c].brokers = std::max(other.clusters[c].brokers, replicas);
    for (NodePool* pool : pools_of(other, other.clusters[c])) pool->nodes = std::max(pool->nodes, replicas);
    return other;
  };
  if (cluster.placement == Placement::round_robin && cluster.replication == 1)
    add("one replica", "If a broker fails, its partitions are down until it returns.", "three replicas on three brokers", replicated(3));
  if (cluster.placement == Placement::round_robin && cluster.replication == 2)
    add("two replicas",
        "The quorum needs both, so losing either one stops the partition. That happens twice as often as with one replica, and costs more.",
        "three replicas", replicated(3));
  add_storage_of(variants, c, all);
  // With fewer than three replicas, the missing replicas are the problem and not the zones.
  if (cluster.pools.empty() || cluster.placement != Placement::round_robin || cluster.replication < 3) return;
  const std::set<std::string> zones = zones_of(scenario, cluster);
  std::set<std::string> regions;
  for (const std::string& zone : zones) regions.insert(zone.substr(0, zone.find('/')));
  const std::size_t hit = partitions_in_one_zone(scenario, c);
  const std::string counted_partitions = analysis::counted(static_cast<std::uint64_t>(cluster.partitions), "partitions");
  const std::string of_all = std::to_string(hit) + " of " + counted_partitions;
  if (regions.size() == 1 && zones.size() == 1)
    add("one zone", "The loss of the zone stops everything.", "three zones", in_zones(scenario, c, 3));
  else if (regions.size() == 1 && zones.size() == 2)
    add("two zones", "One of the two zones holds at least half of a partition's replicas, so " + of_all + " stop if a zone fails.", "three zones",
        in_zones(scenario, c, 3));
  else if (regions.size() == 1 && cluster.spread == Spread::node && hit > 0)
    add("brokers kept apart by node and not by zone", "Neighbouring brokers share a zone, so " + of_all + " stop if a zone fails.", "spread: zone",
        in_zones(scenario, c, zones.size()));
  else if (cluster.spread == Spread::scheduler && hit > 0 && needs_pinned_brokers(cluster, places_of(scenario.topology)))
    add("brokers not pinned to zones", "The scheduler fills the zones in any order. In the median layout, " + of_all + " stop if a zone fails.",
        "spread: zone", with_layout(scenario, c, {.spread = Spread::zone}));
  else if (const std::vector<BetterLayout> better = better_layouts(scenario, c); !better.empty())
    add(std::to_string(cluster.brokers) + " brokers over " + std::to_string(zones.size()) + " zones",
        (better.front().is_across_zones ? "The placement ignores zones, so " : "They are spread unevenly, so ") +
            std::to_string(partitions_wasting_zones(scenario, c)) + " of " + counted_partitions +
            " have too many replicas in one zone and stop if it fails.",
        better.front().is_across_zones ? "placement: across-zones"
        : better.front().brokers == 0  ? "spread: zone"
                                       : std::to_string(better.front().brokers) + (better.front().spread ? " pinned brokers" : " brokers"),
        with_layout(scenario, c, better.front()));
}

}  // namespace

std::vector<Departure> departures_of(Variants& variants) {
  std::vector<Departure> all;
  for (std::size_t c = 0; c < variants.base().scenario().clusters.size(); ++c) add_of(variants, c, all);
  return all;
}

}  // namespace nines::scenarios
