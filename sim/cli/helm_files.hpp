// The two files of --helm: the values, and a scenario that reads them.
#pragma once

#include <string>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// "values.nines.yaml" for "values.yaml". Empty if the values have another extension: then no scenario is written.
std::string scenario_next_to(const std::string& values_path);

// Without --helm, these do nothing. They log their errors.
Exit check_helm_option(const Arguments& arguments, const Scenario& scenario);
Exit write_helm_option(const Arguments& arguments, const Scenario& scenario, const Catalogs& catalogs);

// Writes the scenario that reads the values of this cluster.
Result<void> write_scenario_of_values(const std::string& values_path, const Scenario& scenario, const Cluster& cluster);
std::string helm_files_said(const std::string& values_path);

}  // namespace nines::scenarios
