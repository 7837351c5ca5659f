// Reads the node groups in a ClusterConfig of eksctl. Source: eksctl.io, "Config File Schema".
#pragma once

#include "scenarios/reader/import/kubernetes/known_nodes.hpp"

namespace nines::scenarios {

bool is_eksctl(const Node& document);

// Limits: those of `read_documents`, 100 groups, 26 zones and 10,000 nodes in a group.
Result<void> add_eksctl(const Node& document, KnownNodes& known);

}  // namespace nines::scenarios
