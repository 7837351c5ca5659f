// Finds the programs among Kubernetes resources: running pods, StatefulSets and Deployments, and resources from which an operator makes pods.
#pragma once

#include <vector>

#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Pods of one StatefulSet or Deployment are one program. A workload counts only if the lists have no running pod of the same role.
// The result points into the documents of `lists` and into `made`.
Result<std::vector<SeenProgram>> programs_of(const Lists& lists, MadeNodes& made);

// Reads a number of replicas, from 0 to 2000. `otherwise` applies if `count` is null.
Result<Said<int>> read_replicas(const Node* count, const Node& owner, const std::string& name, int otherwise);

}  // namespace nines::scenarios
