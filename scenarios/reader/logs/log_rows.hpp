// Prepares the rows of a log, so that each one is an outage with its start in one cell and its end in another.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "scenarios/reader/logs/incidents.hpp"
#include "scenarios/reader/logs/log_columns.hpp"

namespace nines::scenarios {

// The two columns of a time whose day and time of day are separate.
struct DayAndClock {
  std::size_t day = 0, clock = 0;
};
// If `column` has only one part of its times, finds the other among the columns with the usual names of these roles.
std::optional<DayAndClock> day_and_clock_columns(const CsvTable& table, std::size_t column, ColumnRole day, ColumnRole clock);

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
