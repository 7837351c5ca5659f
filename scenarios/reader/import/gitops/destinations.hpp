// The Kubernetes cluster that each deployment tool installs into. The name is empty for the cluster in which the tool itself runs.
#pragma once

#include <span>

#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/schema/detail/stores.hpp"

namespace nines::scenarios {

// `generators` are those of an ApplicationSet, or null.
StoreName cluster_of_argo(const Node& spec, const Node* generators);
StoreName cluster_of_flux(const Node& spec);  // Of a HelmRelease or a Kustomization.
StoreName cluster_of_crossplane(const Node& spec);

// `own` is the release's kubeContext, which may be empty. The other settings may be in any document of the file.
StoreName cluster_of_helmfile(const StoreName& own, std::span<const Node> documents);

}  // namespace nines::scenarios
