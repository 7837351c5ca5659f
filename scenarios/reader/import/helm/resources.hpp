// Reads the values that resources and files of deployment tools give to Helm charts: Application and ApplicationSet of Argo CD, HelmRelease of Flux,
// HelmChart and HelmChartConfig of k3s, `helmCharts` of Kustomize, `releases` of Helmfile, and Release of Crossplane.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

enum class Layer : std::uint8_t { under, whole, over };  // `under` and `over` complete the values of a release that is described elsewhere.

struct Release {
  Node values{.kind = Node::Kind::map, .place = {}, .entries = {}};
  std::string chart;  // The name of the chart as the file writes it; empty if it names none.
  Said<std::string> version;
  std::string name;  // "HelmRelease 'camunda'"
  Place place;
  Layer layer = Layer::whole;
  Errors warnings;
  Errors other_resources;                  // The files, ConfigMaps and Secrets with values that cannot be read.
  std::vector<UnreadSetting> unread{};     // Patches, templates and other steps that are not applied.
  bool is_umbrella = false;                // Its chart depends on Camunda's, and `version` is that of the dependency.
  bool has_references = false;             // It takes values from a file, a ConfigMap or a Secret.
  bool takes_only_references = false;      // A ConfigMap that it does not name has no effect.
  Said<std::string> installed_as{}, in{};  // The name and the namespace that Helm gets. Each is empty if the files do not say it.
  std::optional<StoreName> cluster{};      // The Kubernetes cluster, if the tool chooses one.
};

// Parses a text that a YAML value holds. The places of the result are those in the file.
Result<Node> read_inner(const Node& text, const SourceFile& file, AliasBudget* aliases = nullptr);

void move_places(Node& node, int lines, int columns);
void set_place(Node& node, const Place& place);  // Also the places of everything below it.

// Sets a value by a path as `helm --set` does: "orchestration.env[0].name". A backslash before a dot makes it part of the key.
void set_by_path(Node& values, std::string_view path, const Node& value);

}  // namespace nines::scenarios
