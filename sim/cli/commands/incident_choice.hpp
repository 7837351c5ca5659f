// The incident that a command line asks for.
#pragma once

#include <optional>

#include "scenarios/reader/schema/scenario.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// The incident that --incident names, with the changes of the other options. Without --incident, it is the scenario's first, or the loss of a zone if it
// has none. Logs an error if there is no such incident. --flow-control off changes the scenario.
std::optional<Incident> chosen_incident(Scenario& scenario, const Catalogs& catalogs, const IncidentOptions& options);

}  // namespace nines::scenarios
