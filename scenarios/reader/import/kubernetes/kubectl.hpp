// `nines import kubectl`: reads nodes, pods and statefulsets from the output of kubectl, and returns the deployment as it runs now.
#pragma once

#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/helm/helm.hpp"

namespace nines::scenarios {

// Takes the output of `kubectl get ... -o json` or `-o yaml`, in any order and with one or several lists in each file. It takes every file
// for Kubernetes resources, whatever it looks like.
Result<Deployment> read_kubectl(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs);

}  // namespace nines::scenarios
