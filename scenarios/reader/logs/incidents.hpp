// Reads a log of incidents. IncidentColumns says which columns hold the start, end, element and cause, and how times are written.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/time.hpp"
#include "scenarios/reader/logs/log_times.hpp"
#include "scenarios/reader/text/csv.hpp"

namespace nines::scenarios {

// What missing samples of a Prometheus query count as. `unknown`: the element was not observed.
enum class MissingSamples : std::uint8_t { unknown, down, up };
template <>
struct Words<MissingSamples> {
  using enum MissingSamples;
  static constexpr std::pair<const char*, MissingSamples> words[] = {{"unknown", unknown}, {"down", down}, {"up", up}};
};

struct IncidentColumns {
  std::string start = "start";
  std::string end = "end";
  std::vector<std::string> element{"element"};  // The columns that name the element. Their values are joined by a slash.
  // With one column, its value is the cause. With several columns, each stands for one cause: the name of the first column that is not empty is the
  // cause. With no column, the column `cause` is used if the table has one.
  std::vector<std::string> cause;
  std::string time_format;                                 // The format for read_time(); empty: as read_times() reads them.
  std::vector<std::pair<std::string, std::string>> where;  // Columns and values: only records with these values are read.
  // The column with the length of an outage, which replaces its end. Empty: `duration`, if the table has this column and none for the end.
  std::string duration;
  std::optional<Dates> dates;
  std::string open_until;       // The end of outages that were still open when the log was written. Empty: such outages are an error.
  std::string duration_unit{};  // The unit of lengths that are bare numbers, such as "min". Empty: the name of the column gives it.
  std::optional<MissingSamples> gaps{};
  std::optional<DecimalMark> decimal{};  // The decimal mark of columns whose cells leave it open.
  std::vector<std::string> successes{};  // The results of successful requests in a log of requests. Empty: the usual ones.
  CellQuoting quoting = CellQuoting::all;
};

// How errors name a setting of IncidentColumns: as an option of the command line, or as a key of a scenario.
enum class SettingStyle : std::uint8_t { option, key };

struct IncidentRecord {
  Duration start{0};  // Time since 1970, or the file's own seconds. Time zones and daylight saving time are ignored.
  Duration end{0};
  std::string element;
  std::string cause;  // Empty if unknown.
  int line = 0;
  bool is_open = false;            // The log has no end for it, and `end` is open_until.
  bool lacks_time_of_day = false;  // The log gives only its day and its length.
};

// The same for a table that is already read. It must have the columns under the names that `columns` gives.
Result<std::vector<IncidentRecord>> incidents_of(const CsvTable& table, const IncidentColumns& columns, SettingStyle style = SettingStyle::key);

// Reads a time by a format like strptime's, with %Y %y %m %d %H %M %S. Every other character must occur in the text as it is.
bool read_time(std::string_view text, std::string_view format, Duration& out);
// Whether read_time() can use this format: it needs year, month and day, and each field may occur only once.
bool is_time_format(std::string_view format);
// Reads seconds such as "90061.5" without rounding.
bool read_seconds_exactly(std::string_view text, Duration& out);

// Turns "Human Error" into "human-error". Letters that are not ASCII, and symbols such as emoji, stay as they are.
std::string hyphenated(std::string_view cause);

// Merges records of the same element that overlap or touch. A merged record has the cause of the earliest one. The result is sorted by start, then by
// element.
std::vector<IncidentRecord> joined(std::vector<IncidentRecord> records);

}  // namespace nines::scenarios
