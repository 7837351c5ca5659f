// The manual steps in an incident: a failover to another region, or a restore from a backup.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// One sentence for each manual procedure on the incident's cluster, for the headline.
std::vector<std::string> people_lines(const Played& played);

// One row for each step that was completed before the end, in order of time. Nothing if the incident needed no manual step.
std::optional<analysis::Table> steps_sheet(const Played& played);
// Those of people_lines() that are about rolling updates, replaced nodes and the last replica. The short answer has them too.
std::vector<std::string> procedure_lines(const Played& played);

// The steps of the updates and replacements that the script starts, by instant. Each is a sentence without a capital and a full stop.
std::vector<std::pair<Instant, std::string>> platform_story(const Played& played);

}  // namespace nines::scenarios
