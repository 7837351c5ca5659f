// The section `client:` of a cluster: its library, that library's options, and what lies between.
#pragma once

#include "scenarios/schema/documents/document.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

// The cluster has its profile. `pool` has all its nodes, and may be null after an error.
void resolve_client(const ClusterDocument& written, const NodePool* pool, const Catalogs& catalogs, Cluster& cluster, Context& context);

}  // namespace nines::scenarios
