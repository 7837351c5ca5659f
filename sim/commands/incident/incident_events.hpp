// The tables of what happened in an incident: the changes of the cluster, and the capabilities that were lost.
#pragma once

#include <string>

#include "sim/commands/incident/incident_report.hpp"

namespace nines::scenarios {

// `method` says how the history was simulated.
analysis::Table change_sheet(const Played& played, const std::string& method);
analysis::Table capability_sheet(const Played& played, const std::string& method);

}  // namespace nines::scenarios
