#include "models/world/site.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "models/world/plan.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::world {
namespace {

failure::ReturnRules return_rules_of(const Options& options, std::size_t index) {
  const Cluster& cluster = options.clusters[index];
  failure::ReturnRules rules{.readiness = cluster.start.readiness};
  const auto empties_in_updates = [](const failure::Mode& mode) { return mode.rollout && traits(mode.effect).ends_holder; };
  // A broker that holds the only replicas has nobody to wait for.
  if (std::ranges::none_of(options.modes, empties_in_updates) || cluster.partitions.front().size() < 2) return rules;
  if (cluster.in_sync) {
    rules.refill = cluster.in_sync->refill;
    return rules;
  }
  rules.is_replaced = cluster.members.replaces_empty;
  rules.refill = from_seconds(slowest_reseed * reseed_s(options, index));
  if (const MemberReplacement* steps = replacement_of(options, index); steps != nullptr && cluster.partitions.front().size() > 2) {
    rules.replacing = steps->takes;
    rules.shift = steps->shift;
    rules.refill += steps->copy;
    rules.key = stream_key("replace member", cluster.name);
  }
  return rules;
}

}  // namespace

failure::Site site_of(const Options& options) {
  failure::Site site;
  site.has_own_sites = options.topology.has_own_sites;
  for (const Broker& broker : options.brokers) {
    site.brokers.push_back(broker.name);
    site.broker_node.push_back(broker.node.value);
  }
  site.broker_cluster.assign(options.brokers.size(), failure::Site::nowhere);
  for (std::uint32_t c = 0; c < options.clusters.size(); ++c)
    for (const BrokerId broker : brokers_in(options.clusters[c])) site.broker_cluster[broker.index()] = c;
  std::map<std::string, std::uint32_t> pool_zones;
  for (const auto& node : options.topology.nodes) {
    site.nodes.push_back(node.name);
    site.node_rack.push_back(node.rack.exists() ? node.rack.value : failure::Site::nowhere);
    site.node_zone.push_back(node.zone.value);
    site.node_spot_region.push_back(node.is_spot ? options.topology.zones[node.zone.index()].region.value : failure::Site::nowhere);
    const std::string place = node.pool + '/' + options.topology.zones[node.zone.index()].name;
    const auto [known, fresh] = pool_zones.try_emplace(place, static_cast<std::uint32_t>(site.pool_zones.size()));
    site.node_pool.push_back(node.pool);
    site.node_pool_zone.push_back(known->second);
    if (!fresh) continue;
    site.pool_zones.push_back(place);
    site.pool_zone_zone.push_back(node.zone.value);
  }
  for (const auto& rack : options.topology.racks) {
    site.racks.push_back(rack.name);
    site.rack_zone.push_back(rack.zone.value);
  }
  for (const auto& zone : options.topology.zones) {
    site.zones.push_back(zone.name);
    site.zone_region.push_back(zone.region.value);
  }
  for (const auto& region : options.topology.regions) {
    site.regions.push_back(region.name);
    site.spot_regions.push_back("spot/" + region.name);
  }
  for (const Cluster& cluster : options.clusters) site.clusters.push_back(cluster.name);
  for (std::size_t c = 0; c < options.clusters.size(); ++c) site.returns.push_back(return_rules_of(options, c));
  for (const services::Process& process : options.services.processes) {
    (process.node.exists() ? site.processes : site.externals).push_back(process.name);
    (process.node.exists() ? site.process_component : site.external_component).push_back(process.component);
  }
  return site;
}

}  // namespace nines::world
