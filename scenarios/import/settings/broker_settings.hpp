// Reads the settings of the running brokers from pods, statefulsets and configuration maps: the size of the cluster, resources, disks, and the other
// components.
#pragma once

#include "scenarios/import/deployment.hpp"
#include "scenarios/import/helm/helm.hpp"
#include "scenarios/import/kubernetes/lists.hpp"

namespace nines::scenarios {

// Reads the version, the size of the cluster, the resources and the components.
Result<void> read_broker_settings(const Lists& lists, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment);

// Reads the disks. Call it when the brokers' nodes are known.
void finish_broker_settings(const Lists& lists, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
