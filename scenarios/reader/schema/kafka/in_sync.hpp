// The keys of a cluster whose partitions keep in-sync replicas: `inSync`, `controllers` and `load.consumerGroups`.
#pragma once

#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Lays `inSync` over the profile. Call it before the load is resolved, whose default size is among these rules.
void resolve_in_sync_rules(const ClusterDocument& written, Cluster& cluster, Context& context);
// Call it next. It may raise the number of partitions.
void resolve_topics(const ClusterDocument& written, Cluster& cluster, Context& context);

// Call it when the cluster's profile, numbers, load and placement are resolved. For other products, these keys are errors.
void resolve_in_sync(const ClusterDocument& written, const Scenario& scenario, Cluster& cluster,
                     Context& context);

// Refuses the operations that such a cluster does not have.
void check_operations_of_in_sync(const Scenario& scenario, Context& context);

// These clusters are always simulated, so the default number of replications falls with their partitions.
void fit_replications_to_in_sync(Scenario& scenario, Context& context);

}  // namespace nines::scenarios
