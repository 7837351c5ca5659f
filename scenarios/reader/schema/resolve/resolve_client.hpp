// The section `client:` of a cluster: its library, that library's options, and what lies between.
#pragma once

#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The cluster has its profile and its pools.
void resolve_client(const ClusterDocument& written, const Scenario& scenario, const Catalogs& catalogs, Cluster& cluster, Context& context);

}  // namespace nines::scenarios
