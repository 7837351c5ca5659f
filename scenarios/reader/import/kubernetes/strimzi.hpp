// Makes the pods that Strimzi's operator would make of the resources Kafka and KafkaNodePool.
// Source: strimzi.io, "Strimzi Custom Resource API Reference".
#pragma once

#include <string_view>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

bool is_of_strimzi(const Node& resource, std::string_view kind);

// Adds one program for each node pool. It fails for a cluster with ZooKeeper, and for one whose node pools are not among the resources.
Result<void> add_strimzi(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs);

}  // namespace nines::scenarios
