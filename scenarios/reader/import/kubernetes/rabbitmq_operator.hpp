// Makes the pods that RabbitMQ's cluster operator would make of the resource RabbitmqCluster.
// Source: rabbitmq/cluster-operator, api/v1beta1/rabbitmqcluster_types.go.
#pragma once

#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Adds one program for each cluster, unless `programs` has its StatefulSet already.
Result<void> add_rabbitmq_clusters(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs);

}  // namespace nines::scenarios
