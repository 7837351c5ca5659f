#include "scenarios/schema/client_rules.hpp"

#include <algorithm>

#include "scenarios/schema/product_rules.hpp"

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
  const clients::Way way = standalone_gateways(cluster) > 0 ? clients::Way::gateway : product.client_way;
  return {.way = way,
          .keep_alive = product.keep_alive.value_or(clients::KeepAlive{timeout, timeout}),
          .timeout = timeout,
          .free_share = share_of_starts(cluster.load),
          .resends = product.resends && way != clients::Way::leader,
          .retries = product.in_sync.has_value()};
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
