#include "models/world/clients/ways.hpp"

#include <set>

#include "models/world/slowdown.hpp"

namespace nines::world {

using failure::Scope;

std::vector<Server> entrances_of(const Options& options, std::size_t cluster) {
  const services::Clients& clients = options.services.clients[cluster];
  std::vector<Server> servers;
  if (clients.has_standalone_gateways) {
    for (const std::uint32_t process : clients.gateways)
      servers.push_back({options.services.processes[process].node});
  } else if (clients.rules.way != clients::Way::leader) {
    for (const BrokerId broker : clients.brokers) servers.push_back(server_of(options, broker));
  }
  return servers;
}

Symptom symptom_of(Scope scope, failure::Effect effect) {
  const failure::EffectTraits does = traits(effect);
  if (does.stops) return failure::stops_machines(scope, effect) ? Symptom::silence : Symptom::closed;
  if (does.cuts) return failure::is_link(scope) ? Symptom::nothing : Symptom::silence;
  return does.pauses && !does.of_disks ? Symptom::standstill : Symptom::nothing;
}

failure::Element seen_by_clients(const Options& options, std::size_t cluster, const failure::Element& element,
                                 failure::Effect effect) {
  if (element.scope != Scope::region || !traits(effect).cuts) return element;
  std::set<RegionId> regions;
  for (const BrokerId broker : options.services.clients[cluster].brokers)
    regions.insert(region_of(options, broker));
  return regions.size() <= 2 && regions.contains(RegionId{element.a})
             ? failure::Element{Scope::backbone, 0, 0}
             : element;
}

bool is_inside(const failure::Site& site, const Server& server, Scope scope, std::uint32_t index) {
  const std::size_t node = server.node.index();
  switch (scope) {
    case Scope::broker:
    case Scope::broker_pair: return server.broker == BrokerId{index};
    case Scope::cluster: return server.broker.exists() && site.broker_cluster[server.broker.index()] == index;
    case Scope::node: return node == index;
    case Scope::rack: return site.node_rack[node] == index;
    case Scope::pool_in_zone: return site.node_pool_zone[node] == index;
    case Scope::spot_in_region: return site.node_spot_region[node] == index;
    case Scope::zone:
    case Scope::zone_pair: return site.node_zone[node] == index;
    case Scope::region:
    case Scope::region_pair: return site.zone_region[site.node_zone[node]] == index;
    case Scope::backbone: return true;
    case Scope::component:
    case Scope::external: break;
  }
  return false;
}

bool separates(const failure::Site& site, const failure::Element& cut, const Server& a, const Server& b) {
  const auto end_at = [&](const Server& server) {
    return LinkEnd{is_inside(site, server, cut.scope, cut.a),
                   failure::is_pair(cut.scope) && is_inside(site, server, cut.scope, cut.b),
                   site.zone_region[site.node_zone[server.node.index()]]};
  };
  return a.node != b.node && passes_through(cut.scope, end_at(a), end_at(b));
}

}  // namespace nines::world
