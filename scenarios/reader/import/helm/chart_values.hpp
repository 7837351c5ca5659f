// Finds the values of Camunda's chart in a file. People keep them below the key of an umbrella chart, in resources of Argo CD, Flux, k3s and Kustomize,
// and as the output of `helm get values`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

class Repository;

// What holds the values: nothing, a file of values, only ConfigMaps and Secrets, a HelmRelease, or a release of another tool.
enum class ValuesHolder : std::uint8_t { none, file, configuration, flux, release };

struct ChartValues {
  Node values{.kind = Node::Kind::map, .place = {}, .entries = {}};  // The values as the chart receives them.
  Said<std::string> version;  // The version of the chart that the file names, such as "12.8.1" or "~13.0"; empty if it names none.
  Errors warnings;            // Values in other places, which the import does not read.
  ValuesHolder holder = ValuesHolder::none;
  Errors missing{};                     // References that cannot be followed.
  std::vector<UnreadSetting> unread{};  // Steps that are not applied.
  std::vector<Place> used{};            // The ConfigMaps and Secrets that gave values.
  bool has_references = false;
  Said<std::string> installed_as{}, in{};  // See Release.
  std::optional<StoreName> cluster{};
};

// Fails if the file has no values of this chart, or values of several releases.
Result<ChartValues> find_chart_values(const SourceFile& file, const Catalogs& catalogs, AliasBudget* aliases = nullptr);

// The same with the files that the documents refer to. Without values of this chart, `holder` is none and `warnings` say why.
enum class PlainValues : std::uint8_t { searched, ignored };  // Those in documents that are not of a deployment tool.
Result<ChartValues> find_chart_values(const std::vector<Node>& documents, PlainValues plain, const Catalogs& catalogs, Repository& repository);

// The documents of a file of values, which are maps. A file with only comments has none.
Result<std::vector<Node>> read_value_documents(const SourceFile& file, AliasBudget* aliases);

// False for values that many charts could have, such as only `global` or `elasticsearch`.
bool is_specific_to_chart(const Node& values);

// Whether this is the name or the address of Camunda's chart: "camunda-platform", "oci://ghcr.io/camunda/helm/camunda-platform".
bool is_camundas_chart(std::string_view name);

}  // namespace nines::scenarios
