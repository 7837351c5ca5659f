// The servers that clients connect to, and what a fault does to the way from a client to a leader.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "models/failure/change.hpp"
#include "models/failure/timeline.hpp"
#include "models/world/options.hpp"

namespace nines::world {

// A broker, or a standalone gateway on the node where it starts.
struct Server {
  NodeId node;
  BrokerId broker{};  // Does not exist for a gateway.
};
inline Server server_of(const Options& options, BrokerId broker) {
  return {options.brokers[broker.index()].node, broker};
}

// The servers over which the clients of a cluster are spread evenly. Empty if they talk to leaders, or to gateways that are assumed never to fail.
std::vector<Server> entrances_of(const Options& options, std::size_t cluster);

// What the clients of a server notice of a fault whose element holds the server.
enum class Symptom : std::uint8_t {
  nothing,
  closed,     // Their connections end.
  silence,    // What they send is lost.
  standstill  // What they send waits.
};
// Clients are assumed to be outside of whatever is cut off. A cut between two places hides no server from them.
Symptom symptom_of(failure::Scope scope, failure::Effect effect);

// The element of a fault, as the clients of a cluster see it. They are in its regions. So a region that is cut off from the only other one, or that
// is the only one, still has clients: that cut is one of the links between regions.
failure::Element seen_by_clients(const Options& options, std::size_t cluster, const failure::Element& element,
                                 failure::Effect effect);

// Whether this share of the servers, which a fault of the scope hits, is one of several regions.
constexpr bool is_one_of_regions(failure::Scope scope, double servers) {
  return scope == failure::Scope::region && servers < 1 - 1e-9;
}

bool is_inside(const failure::Site& site, const Server& server, failure::Scope scope, std::uint32_t index);
// Whether a cut of this element lies between the two servers. A connection needs both directions.
bool separates(const failure::Site& site, const failure::Element& cut, const Server& a, const Server& b);

}  // namespace nines::world
