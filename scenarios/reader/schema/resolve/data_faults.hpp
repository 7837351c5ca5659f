// Fits the catalogue's failure modes that destroy data to the rest of a scenario.
#pragma once

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

// A mode that is a part of a larger one is switched off with it, unless the scenario names the part. Deletions also keep their share of the operator
// errors. `catalog` may be null.
void follow_larger_modes(const Document& document, const FaultCatalog* catalog, Scenario& scenario);

// A network volume survives its machine: where a pool names one, the catalogue's replacement of a node only stops the brokers.
void keep_network_volumes(const Document& document, Scenario& scenario);

// ECS cannot move a block volume to a new task, so there the data live no longer than their node by default.
void keep_data_on_ecs_hosts(const Document& document, Scenario& scenario, Context& context);

// The replacement of a node loses the disks of the pools whose data live no longer than their nodes.
void lose_disks_with_nodes(Scenario& scenario);

// Lets each stop that ends the holder of the brokers' data empty them. The scenario must have its operations.
void empty_brokers_with_holders(const Document& document, Scenario& scenario, Context& context);

}  // namespace nines::scenarios
