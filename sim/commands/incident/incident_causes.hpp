// Why the commands of an incident fail, and what its faults could do that the simulation leaves out.
#pragma once

#include <string>
#include <vector>

#include "analysis/stats/failure_cause.hpp"
#include "sim/commands/incident/incident_outages.hpp"

namespace nines::scenarios {

// Why commands fail in a period: as in the table of losses, unless only overload or slowness explains most of it.
analysis::FailureCause cause_in(const Played& played, const Period& period);

// A clause for each known effect of such faults that is not modelled.
std::vector<std::string> unmodelled_effects(const Played& played, const Cluster& cluster);

}  // namespace nines::scenarios
