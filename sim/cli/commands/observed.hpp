// The options --drill and --observed of `nines incident` and `nines run`.
#pragma once

#include "scenarios/reader/logs/incident_log.hpp"
#include "sim/cli/load.hpp"

namespace nines::scenarios {

Exit answer_drill(const Arguments& arguments, const Source& source, const Incident& incident);
Exit answer_period(const Arguments& arguments, const Source& source);

// Reads a log of outages as `nines fit` does, and logs its errors. It is defined with that command.
tl::expected<IncidentLog, Exit> outage_log(const std::string& path, const FitOptions& options);

}  // namespace nines::scenarios
