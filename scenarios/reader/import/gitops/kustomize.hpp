// Collects the resources of a kustomization, with its bases, components and generated ConfigMaps. Patches and other transformers are only named.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/gitops/repository.hpp"

namespace nines::scenarios {

// The files whose resources an Application or a Kustomization of Flux installs into one Kubernetes cluster.
struct Destination {
  StoreName cluster;
  std::set<std::string> files{};
};

struct Built {
  std::vector<Node> resources;  // A kustomization with `helmCharts` is among them.
  Errors missing{};
  std::vector<UnreadSetting> unread{};
  std::string command{};  // It prints the manifests.
  std::vector<Destination> destinations{};
};

bool is_kustomization(const Node& document);
bool is_name_of_manifest(std::string_view name);

// These fail for a mistake in a file, and for a cycle.
Result<Built> build_kustomization(const Node& kustomization, Repository& repository);
Result<Built> build_folder(const Reference& folder, Repository& repository);  // Empty if it has no kustomization.
// The resources in the folders that Applications of Argo CD and Kustomizations of Flux name.
Result<Built> build_named_folders(std::span<const Node> documents, Repository& repository);

}  // namespace nines::scenarios
