// Reads from Helm values the volumes of the chart's own Elasticsearch, and how long Operate and Optimize keep their history.
#pragma once

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {

// `deployment` has its components and its prices. `extra` may have storage classes.
void read_helm_storage(const Asked& values, const Lists& extra, Deployment& deployment);

}  // namespace nines::scenarios
