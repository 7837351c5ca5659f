// Reads from Helm values what pods request and which nodes they select, so that the imported pods fit as they do in the real cluster.
#pragma once

#include <string>

#include "scenarios/reader/import/helm/helm.hpp"

namespace nines::scenarios {

// Adds the requests of brokers and components, and node pools for components that select other nodes than the brokers. Enlarges an assumed machine
// type that is too small for its pods. `deployment` has its regions, pools and components.
void read_helm_pods(Asked& asked, const std::string& base, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
