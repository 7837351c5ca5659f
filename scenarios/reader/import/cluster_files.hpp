// Finds out which files of Kubernetes resources describe one cluster together. Batches, `nines validate` and
// the gate all use this rule.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct ClusterFiles {
  // The paths of the files. There is at least one, and the first one names the cluster in answers.
  std::vector<std::string> paths;
  // This many files at the front declare the servers. No other cluster has them.
  std::size_t server_files = 1;
  // The product, namespace and name of each workload of servers, or of the operator's resource, in order.
  std::vector<std::string> servers{};
  // Those of the paths that have a resource without a reference to any cluster of the manifests.
  std::vector<std::string> unassigned{};

  const std::string& first() const { return paths.front(); }
  std::span<const std::string> with_servers() const { return std::span(paths).first(server_files); }
  std::span<const std::string> others() const { return std::span(paths).subspan(1); }
};

// Whether the rule below applies to this file.
bool has_manifests(const SourceFile& file, const Catalogs& catalogs);

// Only the files of one directory are joined, because another directory may be another environment.
// * Files with servers are one cluster if an operator's label or the servers' settings join them.
// * Any other file belongs to the clusters that it refers to, or that refer to it. If there is no such
//   reference, it belongs to all clusters of its directory.
// * Files with different versions of one resource are alternatives, and are never joined.
// The result does not depend on the order of `files`. A file that belongs to no cluster is not in it.
std::vector<ClusterFiles> clusters_among(std::vector<SourceFile> files, const Catalogs& catalogs);

}  // namespace nines::scenarios
