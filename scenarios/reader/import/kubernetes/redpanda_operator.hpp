// Makes the pods that Redpanda's operator would make of the resource Redpanda. Its `clusterSpec` holds values of Redpanda's chart.
// Source of the defaults: redpanda-data/helm-charts, charts/redpanda (values.yaml and statefulset.go) of January and May 2025.
#pragma once

#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Adds one program for each cluster, unless `programs` has its StatefulSet already.
Result<void> add_redpanda_clusters(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs);

}  // namespace nines::scenarios
