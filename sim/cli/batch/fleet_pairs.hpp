// Finds the earlier files of each cluster of a fleet whose Kubernetes resources may be spread over files.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/reader/import/cluster_files.hpp"
#include "sim/cli/batch/fleet_changes.hpp"

namespace nines::scenarios {

// The clusters that the earlier manifests describe, with the paths that FleetChanges uses. `loose` are
// today's manifests that no other file names, and `named` are the files that another one names.
std::vector<ClusterFiles> earlier_clusters(const FleetChanges& changes, const std::set<std::string>& changed, const std::set<std::string>& loose,
                                           const std::set<std::string>& named);

// For each of today's clusters, the index of its earlier version, if it has one. Each is used only once. A
// cluster stays the same if it keeps a file with servers, or if all its servers stay in its directory.
// `renamed` holds the earlier path of each file that has moved.
std::vector<std::optional<std::size_t>> pair_clusters(const std::vector<ClusterFiles>& earlier, const std::vector<ClusterFiles>& today,
                                                      const std::map<std::string, std::string>& renamed);

}  // namespace nines::scenarios
