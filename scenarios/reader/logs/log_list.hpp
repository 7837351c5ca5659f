// Turns a list of incidents in JSON into a table, as Statuspage, Google Cloud, PagerDuty and others write such lists.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scenarios/reader/logs/log_json.hpp"
#include "scenarios/reader/text/csv.hpp"

namespace nines::scenarios {

inline constexpr std::size_t list_most_keys = 500;
inline constexpr std::size_t list_most_cells = 5'000'000;

// Whether the first value has a list called `incidents`, or objects with a usual start and a usual end or length.
bool has_incident_list(const std::vector<JsonValue>& roots);

// Whether an answer of PagerDuty's or Opsgenie's API says that it is not the last page.
bool has_next_page(const JsonValue& answer);

// One row for each incident, and one column for each key. A nested key is called "service.summary". A list becomes one line for each of its names,
// and null becomes an empty cell. `start` is the key for the start of an incident, which finds the list if its keys are unusual.
Result<CsvTable> incident_table(const std::vector<JsonValue>& roots, const std::string& file, const std::string& start);

}  // namespace nines::scenarios
