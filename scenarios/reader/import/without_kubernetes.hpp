// Reads the forms that describe brokers without Kubernetes: Compose files, and files that say nothing about the brokers' machines.
#pragma once

#include <vector>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"

namespace nines::scenarios {

// All services run on one machine, unless the brokers' settings name more brokers than the files start.
Result<Deployment> read_compose(const std::vector<Node>& documents, const ReadNeighbour& read_neighbour, const ImportInputs& inputs);

// Reads `inputs.applications` and `inputs.topology`. It assumes one machine for each broker, spread over zones.
Result<Deployment> read_without_places(const ImportInputs& inputs);

// The same for `inputs.kafka`, which must not be empty.
Result<Deployment> read_plain_kafka(const ImportInputs& inputs);

// A static pod of etcd, as kubeadm and RKE2 write one on each node of the control plane. No scheduler places it, and its data is on the node's disk.
bool is_static_pod(const SeenProgram& program);
Result<void> read_static_pods(const Brokers& members, const DataVolume& volume, const ImportInputs& inputs, Deployment& deployment);

}  // namespace nines::scenarios
