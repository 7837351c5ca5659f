// The clients of a cluster, as its profile, its components and `client:` describe them.
#pragma once

#include "models/clients/detail/rules.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The names in the catalogues of services.
inline constexpr const char *gateway_name = "gateway", *provider_name = "identityProvider";
inline constexpr const char *start_name = "start-process-instance", *job_name = "complete-job";

clients::Rules client_rules_of(const Cluster& cluster);

// How many standalone gateways clients use; 0: they talk to brokers. A product that has such gateways gets one that never fails if the cluster
// lists no components.
int standalone_gateways(const Cluster& cluster);

// Whether commands carry tokens of an identity provider that runs apart from the brokers.
bool uses_tokens(const Cluster& cluster);

}  // namespace nines::scenarios
