// Turns a table into a log: chooses its columns and rows, and gives each element of an incident a record of its own.
#pragma once

#include "scenarios/reader/logs/incident_log.hpp"

namespace nines::scenarios {

// `form` says whether the table comes from CSV or from JSON. The other arguments are those of read_log().
Result<IncidentLog> log_of_table(CsvTable table, LogForm form, const IncidentColumns& columns, SettingStyle style, const LogCoverage& stated);

}  // namespace nines::scenarios
