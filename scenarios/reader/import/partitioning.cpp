#include "scenarios/reader/import/partitioning.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/import/kubernetes/cloud.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_named_zones = 15, most_priority = 1'000'000;
constexpr const char* zones_advice = "write its zones to topology.regions and cluster.placement.zoneAware";

const BrokerProperty* of_partitioning(BrokerLookup& lookup, const std::string& name) {
  return lookup.find({"camunda.cluster.partitioning." + name, "zeebe.broker.experimental.partitioning." + name});
}

std::optional<int> whole_of(const BrokerProperty* property, int low, int high) {
  const auto value = property == nullptr ? std::nullopt : read_whole(property->value);
  return value && *value >= low && *value <= high ? std::optional(static_cast<int>(*value)) : std::nullopt;
}

Result<ImportedZone> read_named_zone(BrokerLookup& lookup, const std::string& path, const BrokerProperty& name) {
  if (!is_place_name(name.value)) return fail(name.place, name.label + ": expected the name of a zone, not '" + first_word(name.value) + '\'');
  const auto brokers = whole_of(of_partitioning(lookup, path + "number-of-brokers"), 1, 2000);
  const auto replicas = whole_of(of_partitioning(lookup, path + "number-of-replicas"), 1, 15);
  const auto priority = whole_of(of_partitioning(lookup, path + "priority"), 1, most_priority);
  if (!brokers || !replicas || !priority)
    return fail(name.place, "the zone '" + name.value + "' needs numberOfBrokers (1 to 2000), numberOfReplicas (1 to 15) and priority (1 to 1000000)");
  if (*replicas > *brokers)
    return fail(name.place, fmt::format("the zone '{}' has {} replicas, but only {} brokers", name.value, *replicas, *brokers));
  return ImportedZone{name.value, *brokers, *replicas, *priority, name.place};
}

Errors read_named_zones(BrokerLookup& lookup, const BrokerProperty& scheme, Deployment& deployment) {
  std::vector<ImportedZone> zones;
  int brokers = 0, replicas = 0;
  for (int index = 0; index <= most_named_zones; ++index) {
    const std::string path = fmt::format("zone-aware.zones.{}.", index);
    const BrokerProperty* name = of_partitioning(lookup, path + "name");
    if (name == nullptr) break;
    auto zone = read_named_zone(lookup, path, *name);
    if (!zone) return zone.error();
    if (std::any_of(zones.begin(), zones.end(), [&](const ImportedZone& other) { return other.name == zone->name; }))
      return {{name->place, "the zone '" + zone->name + "' is listed twice"}};
    brokers += zone->brokers;
    replicas += zone->replicas;
    zones.push_back(std::move(*zone));
  }
  if (zones.empty())
    return {{scheme.place, scheme.label + ": zone-aware needs a list of zones with name, numberOfBrokers, numberOfReplicas and priority"}};
  if (brokers > 2000 || replicas > 15)
    return {{scheme.place, fmt::format("the zones have {} brokers and {} replicas in total; at most 2000 and 15 are simulated", brokers, replicas)}};
  Errors errors;
  for (const auto& [said, sum] : {std::pair(&deployment.brokers, brokers), std::pair(&deployment.replication, replicas)}) {
    if (said->is_given && said->value != sum)
      errors.push_back({said->place, fmt::format("{} is {}, but the zones add up to {}. Remove it or correct it", said->how.text(), said->value, sum)});
    *said = {sum, scheme.how + ": the sum over its zones", zones.front().place, true};
  }
  deployment.named_zones = {std::move(zones), scheme.how, scheme.place, true};
  lookup.leave_unread(scheme, zones_advice);
  return errors;
}

// Zeebe's FixedPartitionCfg.java: partitions count from 1, and the default priority is 1.
void read_fixed_replicas(BrokerLookup& lookup, const BrokerProperty& scheme, Deployment& deployment) {
  broker::Partitions partitions(static_cast<std::size_t>(std::max(0, deployment.partitions.value)));
  for (std::size_t index = 0; index < partitions.size(); ++index) {
    const auto id = whole_of(of_partitioning(lookup, fmt::format("fixed.{}.partition-id", index)), 1, deployment.partitions.value);
    for (int replica = 0; id && replica < deployment.replication.value; ++replica) {
      const std::string path = fmt::format("fixed.{}.nodes.{}.", index, replica);
      const auto node = whole_of(of_partitioning(lookup, path + "node-id"), 0, 1999);
      const BrokerProperty* priority = of_partitioning(lookup, path + "priority");
      if (node)
        partitions[static_cast<std::size_t>(*id - 1)].push_back({*node, priority == nullptr ? 1 : whole_of(priority, 1, most_priority).value_or(0)});
    }
  }
  const std::vector<std::string> faults = broker::faults_of(partitions, deployment.brokers.value, deployment.replication.value);
  if (partitions.empty() || !faults.empty())
    return lookup.leave_unread(scheme, "round robin is assumed" + (faults.empty() ? "" : ", because the list does not fit the cluster: " + faults.front()));
  deployment.replicas = {std::move(partitions), scheme.how, scheme.place, true};
}

struct PlacedZone {
  const ImportedZone* zone;
  std::string region;
  bool is_region;  // Otherwise it is an availability zone of `region`.
};

bool looks_like_a_zone(const std::string& name) {
  const std::string word = lowered(name);
  return word.size() <= 2 || word.starts_with("zone") || word.starts_with("az-") || (word.starts_with("az") && is_digit(word[2]));
}

// --region names one region for all zones, or one for each.
Result<std::vector<PlacedZone>> regions_of_zones(const Deployment& deployment, const Cloud& cloud, const ImportSettings& settings, const Catalogs& catalogs) {
  const std::vector<ImportedZone>& zones = deployment.named_zones.value;
  const std::vector<std::string>& given = settings.regions;
  if (given.size() > 1 && given.size() != zones.size())
    return fail(deployment.named_zones.place, fmt::format("{} zones need as many regions, or one for all: --region NAME,NAME,...", zones.size()));
  const cost::PriceBook* book = find_cloud(catalogs, cloud.name);
  std::vector<PlacedZone> placed;
  for (std::size_t z = 0; z < zones.size(); ++z) {
    const std::string& name = zones[z].name;
    const cost::Region* near = book == nullptr ? nullptr : region_at(*book, name);
    const std::string own = near != nullptr && near->name == name ? "" : region_of_zones({name}, catalogs);  // westus2 is no zone of westus.
    if (!given.empty()) {
      const std::string& region = given[given.size() == 1 ? 0 : z];
      const bool is_shared = zones.size() > 1 && (given.size() == 1 || std::count(given.begin(), given.end(), region) > 1);
      placed.push_back({&zones[z], region, !is_shared && own.empty() && !looks_like_a_zone(name)});
    } else if (!own.empty() || looks_like_a_zone(name)) {
      placed.push_back({&zones[z], own.empty() ? std::string(cloud.regions.front()) : own, false});
    } else {
      placed.push_back({&zones[z], near == nullptr ? name : near->name, true});
    }
  }
  for (PlacedZone& one : placed)
    if (std::count_if(placed.begin(), placed.end(), [&](const PlacedZone& other) { return other.region == one.region; }) > 1) one.is_region = false;
  return placed;
}

// Adds the zone's places and its pool, with one node for each broker. Returns the place as `zoneAware` names it.
std::string add_named_zone(const PlacedZone& placed, ImportedPool pool, const std::vector<std::string>& zones, Deployment& deployment) {
  if (deployment.regions.empty() || deployment.regions.back().name != placed.region) deployment.regions.push_back({placed.region, {}});
  pool.name = "brokers-" + placed.zone->name;
  pool.nodes = placed.zone->brokers;
  pool.nodes_how = assumed("one for each broker of the zone ") + placed.zone->name;
  pool.nodes_place = placed.zone->place;
  for (const std::string& zone : zones) {
    deployment.regions.back().zones.push_back(zone);
    pool.zones.push_back(placed.region + '/' + zone);
  }
  deployment.pools.push_back(std::move(pool));
  return placed.is_region ? placed.region : placed.region + '/' + placed.zone->name;
}

void add_spare_pool(ImportedPool pool, Deployment& deployment) {
  pool.use = PoolUse::others;
  pool.name = "others";
  pool.nodes = deployment.brokers.value;
  pool.nodes_how = assumed("one more for each broker, for the other services");
  for (const ImportedRegion& region : deployment.regions) pool.zones.push_back(region.name + "/*");
  deployment.pools.push_back(std::move(pool));
}

}  // namespace

Errors read_partitioning(BrokerLookup& lookup, Deployment& deployment) {
  const BrokerProperty* scheme = of_partitioning(lookup, "scheme");
  const std::string name = scheme == nullptr ? "" : flat_name(scheme->value);
  if (scheme == nullptr || name == "roundrobin") return {};
  if (name == "zoneaware") return read_named_zones(lookup, *scheme, deployment);
  if (name == "fixed")
    read_fixed_replicas(lookup, *scheme, deployment);
  else
    lookup.leave_unread(*scheme, "round robin is assumed");
  return {};
}

Errors place_in_named_zones(const ImportedPool& pool, Spread spread, const Cloud& cloud, const ImportSettings& settings, const Catalogs& catalogs,
                            Deployment& deployment) {
  const auto placed = regions_of_zones(deployment, cloud, settings, catalogs);
  if (!placed) return placed.error();
  const Said<std::vector<ImportedZone>>& named = deployment.named_zones;
  std::vector<broker::ZoneOfBrokers> members(placed->size());
  std::vector<std::string> shares(placed->size());
  int next_broker = 0;
  for (const PlacedZone& first : *placed)  // A scenario numbers its brokers region by region.
    for (std::size_t z = 0; z < placed->size(); ++z) {
      const PlacedZone& one = (*placed)[z];
      if (one.region != first.region || !shares[z].empty()) continue;
      const int count = spread != Spread::node ? std::min(settings.zones.value_or(3), one.zone->brokers) : 1;
      const std::string place =
          add_named_zone(one, pool, one.is_region ? zone_names(cloud, one.region, count, catalogs) : std::vector{one.zone->name}, deployment);
      shares[z] = fmt::format("{{zone: \"{}\", replicas: {}, priority: {}}}", place, one.zone->replicas, one.zone->priority);
      members[z] = {std::vector<int>(static_cast<std::size_t>(one.zone->brokers)), one.zone->replicas, one.zone->priority};
      std::iota(members[z].brokers.begin(), members[z].brokers.end(), next_broker);
      next_broker += one.zone->brokers;
    }
  const auto is_like_first = [&](const PlacedZone& one) { return one.is_region && one.zone->brokers == placed->front().zone->brokers; };
  const bool is_in_turn = spread == Spread::zone && std::all_of(placed->begin(), placed->end(), is_like_first);
  for (std::size_t z = 0; is_in_turn && z < members.size(); ++z)  // With `spread: zone`, the numbers take the regions in turn.
    for (std::size_t pod = 0; pod < members[z].brokers.size(); ++pod) members[z].brokers[pod] = static_cast<int>(pod * members.size() + z);
  add_spare_pool(pool, deployment);
  set_key(deployment, "cluster.placement.zoneAware", {fmt::format("[{}]", fmt::join(shares, ", ")), named.how, named.place, true});
  deployment.replicas = {broker::zone_aware(members, deployment.partitions.value), named.how, named.place, true};
  deployment.spread = {is_in_turn ? Spread::zone : Spread::node,
                       named.how + (is_in_turn ? ", and volume claims pin each broker to a zone" : ": each zone has its own brokers"), named.place, true};
  deployment.regions_how = named.how + (settings.regions.empty() ? "; " + assumed("the regions are inferred from the zone names (--region)") : "; --region");
  deployment.regions_place = named.place;
  std::erase_if(deployment.unread, [](const UnreadSetting& setting) { return setting.advice == zones_advice; });
  const cost::PriceBook* book = find_cloud(catalogs, cloud.name);
  for (const PlacedZone& one : *placed)
    if (settings.regions.empty() && one.is_region && (book == nullptr || cost::find_region(*book, one.region) == nullptr))
      deployment.warnings.push_back(
          {one.zone->place, "the zone '" + one.zone->name +
                                "' is treated as a region at an unknown distance. Name one region for each zone, or one for all, with --region"});
  return {};
}

}  // namespace nines::scenarios
