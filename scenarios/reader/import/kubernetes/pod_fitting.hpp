// Makes assumed nodes fit the pods that run on them, so that the imported pods fit as they do in the real cluster.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/kubernetes/scheduling.hpp"

namespace nines::scenarios {

struct PodChoices {
  NodeChoice brokers;
  std::map<std::string, NodeChoice> components{};  // By name; only those that have pods of their own.
};

Resources usual_request(const ServiceCatalog& services, const std::string& component);

// Adds node pools for components that select other nodes than the brokers, and fits an assumed machine type to the requests of its pods.
// `deployment` has its regions, pools, components and all requests.
void fit_pods_on_nodes(const PodChoices& choices, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
