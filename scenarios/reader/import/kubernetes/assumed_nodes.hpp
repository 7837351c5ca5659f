// Helm values and rendered manifests name no nodes. These functions assume regions, zones and nodes that fit the pods' rules, in the same way for both.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/kubernetes/cloud.hpp"
#include "scenarios/reader/import/kubernetes/scheduling.hpp"

namespace nines::scenarios {

struct BrokerRules {
  std::string subject;  // What messages call the brokers: "orchestration", "the StatefulSet etcd".
  Scheduling scheduling;
  ChosenCloud cloud;
  Said<int> regions{.value = 1};  // Each has one installation, and broker b runs in region b mod regions.
  std::string spread_advice{};    // The key that would spread the brokers over zones. Empty: those of a pod.
  std::vector<int> pins{};        // The zone of each pod of one installation, from 0 in the order of first use. Empty: no claims pin them.
};

// Sets the regions, the brokers' pools and the spread, and warns of weak rules. `deployment` has its brokers and partitions.
Errors place_on_assumed_nodes(const BrokerRules& rules, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment);

// Sets `max_unavailable` from minAvailable or maxUnavailable below `path`: "spec" in a PodDisruptionBudget. Each installation has its own budget.
// Only a budget that names no Helm release covers the releases of all zones of a region. `deployment` has its regions. `name` is what messages call the budget.
void read_disruption_budget(Asked& asked, const std::string& path, const std::string& name, Deployment& deployment);

}  // namespace nines::scenarios
