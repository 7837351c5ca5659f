// Finds the size of each cluster's secondary storage in what the scenario says: its component, its node pool, or its entry under `costs:`.
#pragma once

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

// Sets Cluster::storage. Costs and services must be resolved before.
void resolve_storage(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context);

// The cluster's secondary storage among its components; null if the scenario lists no components or switches it off.
const Component* storage_component(const Cluster& cluster);

// Without `nodes`, costs.secondaryStorage describes the volumes of the storage's own processes.
bool prices_own_volumes(const Document& document);

// A cluster in two regions has a complete storage in each.
int nodes_of_one_storage(const Scenario& scenario, const Cluster& cluster, const Component& storage);

}  // namespace nines::scenarios
