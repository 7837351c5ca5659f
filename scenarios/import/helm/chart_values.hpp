// Finds the values of Camunda's chart in a file. People keep them below the key of an umbrella chart, in resources of Argo CD, Flux, k3s and Kustomize,
// and as the output of `helm get values`.
#pragma once

#include <string>

#include "scenarios/import/values.hpp"
#include "sim/base/result.hpp"

namespace nines::scenarios {

struct ChartValues {
  Node values{.kind = Node::Kind::map, .place = {}, .entries = {}};  // The values as the chart receives them.
  Said<std::string> version;  // The version of the chart that the file names, such as "12.8.1" or "~13.0"; empty if it names none.
  Errors warnings;            // Values in other places, which the import does not read.
};

// Fails if the file has no values of this chart, or values of several releases.
Result<ChartValues> find_chart_values(const SourceFile& file, const Catalogs& catalogs, AliasBudget* aliases = nullptr);

// False for values that many charts could have, such as only `global` or `elasticsearch`.
bool is_specific_to_chart(const Node& values);

// Whether this is the name or the address of Camunda's chart: "camunda-platform", "oci://ghcr.io/camunda/helm/camunda-platform".
bool is_camundas_chart(std::string_view name);

}  // namespace nines::scenarios
