// Reads files of values together with the chart in whose folder they are.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/reader/import/gitops/repository.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"

namespace nines::scenarios {

// What Camunda's chart gets from `helm template FOLDER -f FILE...`. Absent unless the Chart.yaml next to one of the files depends on that chart.
std::optional<ChartValues> values_in_own_chart(const std::vector<const SourceFile*>& files, const Catalogs& catalogs, Repository& repository);

}  // namespace nines::scenarios
