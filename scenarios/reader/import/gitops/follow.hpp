// The first step of an import: it follows the references in the files of Argo CD, Flux, Helmfile and Kustomize.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/gitops/kustomize.hpp"
#include "scenarios/reader/import/gitops/repository.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"

namespace nines::scenarios {

// What became of one given file.
struct FollowedFile {
  bool is_left_out = false;             // It counts only where another file names it.
  bool is_followed = false;             // The next two members replace its content.
  std::optional<ChartValues> values{};  // Of Camunda's chart.
  std::vector<Node> resources{};        // The other resources of a kustomization.
};

struct Followed {
  std::map<const SourceFile*, FollowedFile> given;
  std::vector<SourceFile> files;  // Those that were read and not given.
  std::vector<Place> used;        // The ConfigMaps and Secrets that gave values.
  Errors missing, warnings;
  std::vector<UnreadSetting> unread;
  Errors hints;                      // They explain why the files may have no brokers.
  std::optional<StoreName> cluster;  // That of the release.
  std::vector<Destination> destinations;

  const std::vector<SourceFile>* named = nullptr;  // The given files.
  std::vector<SourceFile> all;                     // Both kinds, if `files` is not empty.

  const std::vector<SourceFile>& texts() const { return files.empty() ? *named : all; }
  bool is_used(const Node& resource) const;
  // Adds the warnings, the missing references, the unread settings and the Kubernetes cluster. To errors, it adds what may have caused them.
  Result<Deployment> noted_in(Result<Deployment> deployment) const;
};

// `may_refer` tells which files can have references. `files` must outlive the result.
Result<Followed> follow_references(const std::vector<SourceFile>& files, const std::function<bool(const SourceFile&)>& may_refer,
                                   const FileAccess* access, const Catalogs& catalogs);

}  // namespace nines::scenarios
