// Makes the pods that an operator of etcd would make of the resource EtcdCluster. Sources: the types of the resource in etcd-io/etcd-operator,
// coreos/etcd-operator, aenix-io/etcd-operator and improbable-eng/etcd-cluster-operator, and the labels in their controllers.
#pragma once

#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Adds one program for each cluster, unless `programs` has its StatefulSet already, or another product that the files are then about.
Result<void> add_etcd_clusters(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs);

}  // namespace nines::scenarios
