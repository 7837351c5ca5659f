// Finds the clusters of a fleet that the model cannot express. The gate compares only their settings.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/cli/batch/batch_files.hpp"
#include "sim/cli/batch/fleet_changes.hpp"

namespace nines::scenarios {

// The basis of each side is an outline.
struct OutlinedCluster {
  Inputs before, now;
};

// Those among the skipped files that both sides have. `taken` are the files of the other clusters.
std::vector<OutlinedCluster> outlined_clusters(const BatchFiles& found, const FleetChanges& changes, std::set<std::string> taken);

}  // namespace nines::scenarios
