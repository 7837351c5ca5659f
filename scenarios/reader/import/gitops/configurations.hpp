// Finds the ConfigMaps and Secrets from which Flux, k3s and Crossplane take values, and the HelmChartConfig of k3s.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/gitops/repository.hpp"

namespace nines::scenarios {

struct ConfigurationKey {
  std::string kind, name, in, key;  // `kind` is "ConfigMap", "Secret" or "HelmChartConfig". `in` is the namespace, and may be empty.
  Place place;
  bool is_optional = false;
};

struct ConfigurationValue {
  std::optional<Node> text{};  // At line 0, it is a whole file.
  std::string reason{};        // Why there is none.
  bool is_absent = false;      // Nothing hints that the cluster has it.
};

enum class Reach : std::uint8_t { given_files, neighbours };

// It searches in this order: the documents of the release, the other given files, the kustomization next to the release, and the files next to it.
class Configurations {
 public:
  Configurations(std::span<const Node> documents, Repository& repository) : documents_(documents), repository_(repository) {}

  ConfigurationValue find(const ConfigurationKey& key);
  // The resource of that kind and name. There are several only if it is not known which one applies.
  std::vector<const Node*> resources(const ConfigurationKey& key, Reach reach);
  const std::vector<Place>& used() const { return used_; }  // The places of the resources that were found.
  std::vector<UnreadSetting>& unread() { return unread_; }  // The steps of a kustomization that gave one of them.

 private:
  struct Neighbours {
    std::vector<Node> built, loose;
    std::vector<UnreadSetting> unread;
  };
  const std::vector<Node>& of_given_files();
  Neighbours& neighbours_of(const Place& place);
  std::vector<const Node*> search(const ConfigurationKey& key, Reach reach);
  ConfigurationValue value_in(const Node& resource, const ConfigurationKey& key);

  std::span<const Node> documents_;
  Repository& repository_;
  std::optional<std::vector<Node>> given_;
  std::map<std::string, Neighbours> neighbours_;
  std::vector<Place> used_;
  std::vector<UnreadSetting> unread_;
  int searches_ = 0;
};

bool is_configuration(const Node& resource, const std::string& kind, const std::string& name, const std::string& in);

}  // namespace nines::scenarios
