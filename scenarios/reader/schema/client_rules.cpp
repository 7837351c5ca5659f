#include "scenarios/reader/schema/client_rules.hpp"

#include <algorithm>

#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

const Component* component_of(const Cluster& cluster, const char* name) {
  const auto found = std::find_if(cluster.components.begin(), cluster.components.end(), [&](const Component& one) { return one.spec.name == name; });
  return found == cluster.components.end() ? nullptr : &*found;
}

// An instance takes three appends, and three more for each job. Its start is the one command that any partition can take.
double share_of_starts(const Load& load) { return load.kind == Load::Kind::process_instances ? 3 / std::max(3.0, load.appends_per_instance) : 0; }

}  // namespace

clients::Rules client_rules_of(const Cluster& cluster) {
  const Product& product = product_of(cluster);
  const Duration timeout = cluster.profile.client_timeout;
  const ClientLibrary* library = product.client.library.get();
  clients::Rules rules{.keep_alive = product.keep_alive.value_or(clients::KeepAlive{timeout, timeout}),
                       .retries = library != nullptr ? library->retries : product.retries,
                       .library = {.worker_connections = library != nullptr ? std::min(1, library->worker_connections) : 0},
                       .via = product.client.via};
  if (product.has_timers_of_library())
    rules = rules_of(product.client);
  else if (library != nullptr)
    rules.library.redial = rules_of(product.client).library.redial;
  rules.way = standalone_gateways(cluster) > 0 ? clients::Way::gateway : product.client_way;
  rules.timeout = timeout;
  if (rules.library.redial.rounds >= 0) rules.library.redial.addresses = cluster.brokers;
  rules.free_share = share_of_starts(cluster.load);
  rules.resends = product.resends && rules.way != clients::Way::leader;
  // Clients that talk to leaders ask for the new one, and dial no other server.
  if (rules.way == clients::Way::leader) {
    rules.library = {.tcp_gives_up = rules.library.tcp_gives_up};
    rules.via.fails_over_after = 0ns;
  }
  return rules;
}

int standalone_gateways(const Cluster& cluster) {
  if (!cluster.has_services)
    return cluster.profile.gateway == raft::Gateway::standalone && product_of(cluster).client_way == clients::Way::gateway ? 1 : 0;
  const Component* gateway = component_of(cluster, gateway_name);
  if (gateway == nullptr || gateway->of_management || gateway->spec.runs == Runs::brokers) return 0;
  return gateway->spec.runs == Runs::process ? gateway->spec.replicas : 1;
}

bool uses_tokens(const Cluster& cluster) {
  const Component* provider = component_of(cluster, provider_name);
  return provider != nullptr && (provider->of_management || provider->spec.runs != Runs::brokers) && product_of(cluster).token_lifetime > 0ns;
}

}  // namespace nines::scenarios
