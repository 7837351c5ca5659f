// The names that people and tools give to the columns of a log, such as PagerDuty's `created_on` and `seconds_to_resolve`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

enum class ColumnRole : std::uint8_t {
  start,
  end,
  length,
  machine,  // It names a host or a broker.
  service,  // It names a whole system.
  impact,   // It says how severe an incident was.
  cause,
  state,        // It may say that a row is about uptime, or that an incident is over.
  last_change,  // It stands in for a missing end.
  // Some tables have the day and the time of day in separate columns.
  start_day,
  start_clock,
  end_day,
  end_clock,
  // Of a log of requests.
  sent,
  latency,
  answered,  // It stands in for a missing latency.
  result,
  error,        // It is empty after a success.
  status_code,  // It stands in for a missing result.
  client,
};

// The usual names for a role, the best one first.
std::vector<std::string> usual_names(ColumnRole role);

// The columns with a usual name for this role, the best one first. Letter case, punctuation and a unit or time zone at the end do not matter. A
// nested key of JSON, such as "attributes.started_at", also counts by its last part, and a time such as "Incident start" without its first word.
std::vector<std::string> usual_columns(const std::vector<std::string>& names, ColumnRole role);

// Whether the names include a start, and an end or a length.
bool has_usual_times(const std::vector<std::string>& names);

// The unit of time in a name such as "Duration (min)", "durationMs" or "seconds_to_resolve", as seconds_of() reads it. Empty if there is none.
std::string unit_in_name(std::string_view column);

// The unit of the first number in lengths such as 1:30: "h" for "Duration (h:mm)", "min" for "Duration (mm:ss)". Empty if the name has none.
std::string clock_unit_in_name(std::string_view column);

// Opsgenie's `closeTime`, which is the milliseconds from the creation of an alert until it was closed. Empty for the columns of other tools.
std::string opsgenie_length(const std::vector<std::string>& names);

// Whether a cell has only digits and the marks for decimals or thousands.
bool is_bare_number(std::string_view cell);

// A setting as a message proposes it, in quotes: '--gaps down' or 'columns.gaps: down'.
std::string proposed(SettingStyle style, std::string_view option, std::string_view key, std::string_view value);
// '--where job=zeebe' or 'where: {job: zeebe}'.
std::string proposed_condition(SettingStyle style, std::string_view column, std::string_view value);
// '--column element=pod' or 'columns.element: pod'.
std::string proposed_element(SettingStyle style, std::string_view column);

}  // namespace nines::scenarios
