// Writes a design as values for Camunda's Helm chart: `--helm`.
#pragma once

#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/catalog/catalogs.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// Fails if no design for these requirements can be written as values, so that the search need not start.
Result<void> check_helm_needs(const Needs& needs, const Catalogs& catalogs);

// The values file for Advice::whole. Fails if the chart cannot express that design.
Result<std::string> helm_values(const Advice& advice, const Catalogs& catalogs);

// Fails if the scenario's product or platform has no chart.
Result<void> check_helm_product(const Scenario& scenario);

// The values file for a scenario with one cluster. Fails if the chart cannot express it.
Result<std::string> helm_values(const Scenario& scenario, const Catalogs& catalogs);

// The pod that these values create for each broker of the scenario. Empty if the chart cannot express the scenario.
std::vector<std::string> helm_pods(const Scenario& scenario);
inline constexpr const char* helm_broker_container = "orchestration";  // The chart's templates/orchestration/statefulset.yaml.

// The text of a scenario in the same folder as `values_file`, which reads it with `from:`.
std::string scenario_of_values(const std::string& values_file, const Scenario& scenario, const Cluster& cluster);

}  // namespace nines::scenarios
