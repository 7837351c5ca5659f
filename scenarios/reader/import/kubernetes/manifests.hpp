// Reads Kubernetes resources: rendered manifests, and the lists of kubectl.
#pragma once

#include <vector>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {

// Brokers that have running pods are placed on the nodes of these pods. Otherwise their rules place them, as for Helm values.
// Members of other clusters are removed from `brokers`.
Result<Deployment> read_manifests(Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs);

// Reads the disruption budget that selects the brokers, and warns of one that looks meant for them and does not.
Result<void> read_budgets(const SeenProgram& broker, const Lists& lists, Deployment& deployment);

}  // namespace nines::scenarios
