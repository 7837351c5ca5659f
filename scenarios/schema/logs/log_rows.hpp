// Prepares the rows of a log, so that each one is an outage with its start in one cell and its end in another.
#pragma once

#include <cstddef>
#include <string>

#include "scenarios/schema/logs/incidents.hpp"

namespace nines::scenarios {

// Joins a day and a time of day that stand in separate columns. An end without a day that is earlier than its start lies on the next day. Returns
// the name of the column that completed the start, or nothing if the table has no such column.
std::string join_days_and_times(CsvTable& table, const IncidentColumns& columns);

// Monitors list their periods of uptime too. Removes them if other rows say "down" in the column `state`. Returns a warning if any row says "up".
Errors leave_out_uptime(CsvTable& table, std::size_t state);

// A maintenance of Statuspage starts at `scheduled_for`; its `started_at` may be the time of the announcement. Removes those that have not begun.
void use_scheduled_starts(CsvTable& table, std::size_t start);

// Ends the incidents that are over, but have no end, at their last change. Returns a warning if there are any.
Errors end_closed_incidents(CsvTable& table, std::size_t end);

}  // namespace nines::scenarios
