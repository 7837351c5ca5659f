// Turns a saved range query of Prometheus' `up` into a log: the answer of /api/v1/query_range, or of `promtool query range -o json`.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/logs/incident_log.hpp"
#include "scenarios/reader/logs/log_json.hpp"

namespace nines::scenarios {

// Whether the first value is an answer of Prometheus. It may be an error, or the answer to an instant query.
bool is_prometheus_answer(const std::vector<JsonValue>& roots);

// A sample holds until the next one, and for one step if the next one is missing. An element is named by its labels: those in `columns.element`, or
// else `pod` or `instance`. Several answers in one file are joined.
Result<IncidentLog> log_of_samples(const std::vector<JsonValue>& roots, const std::string& file, const IncidentColumns& columns, SettingStyle style);

}  // namespace nines::scenarios
