// The short answer to an incident: the faults, the share of commands that succeeded, the outages, and the time of the recovery.
#pragma once

#include <string>

#include "analysis/report/short_answer.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

std::string fault_line(const IncidentFault& fault);  // "At 3:20, zone us-east-1/b is lost. The fault lasts 2 min."

analysis::ShortAnswer answer_of(const Played& played, const Scenario& scenario);

}  // namespace nines::scenarios
