// Reads a log of outages in any of its forms, and finds the form by itself. `nines fit` and the traces of scenarios both use this reader.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

enum class LogForm : std::uint8_t { table, incident_list, range_query };

// "a table of incidents", "a list of incidents in JSON" or "a range query of Prometheus".
const char* name_of(LogForm form);

// How many elements a log covers, including those that never failed, and for how long.
struct LogCoverage {
  std::optional<std::uint64_t> elements{};
  std::optional<Duration> window{};
};

struct IncidentLog {
  enum class Subject : std::uint8_t {
    elements,    // Each record names the element that failed.
    services,    // Each record names a whole system.
    one_system,  // The records name nothing.
  };
  std::string file;
  LogForm form = LogForm::table;
  Subject subject = Subject::elements;
  std::vector<IncidentRecord> records{};  // One for each element that an incident hit.
  std::vector<std::string> elements{};    // In the order of the file. A range query also has those that never failed.
  LogCoverage coverage{};                 // Only a range query states it.
  std::optional<Duration> begin{};        // The first instant of that window.
  double observed = 1;                    // The share of that coverage for which the state of the elements is known.
  std::string reading{};                  // A sentence about the columns or labels that were chosen. Empty if the user named them all.
  Errors warnings{};
  // The incidents of a list before any condition, and the time from the first start to the last. They show whether a feed was cut off.
  std::size_t listed = 0;
  Duration listed_span{0};
};

inline constexpr std::size_t log_most_records = 2'000'000;

// The text in UTF-8, with LF at the ends of its lines and without the prefixes of a CI log. The places of errors refer to it. Text that is neither
// UTF-8 nor UTF-16 is read as Windows-1252, which Excel saves in Western Europe and America.
std::string log_text(std::string_view saved);

// Whether a file is a log that read_log() understands without the names of its columns. Only the header of a table is read.
bool is_log(std::string_view saved);

// Reads at most csv_most_bytes. Columns that `columns` does not name are found by their usual names. Several conditions on one column are
// alternatives. `stated` is what the user says about the log; it decides whether numbers without a unit are a question.
Result<IncidentLog> read_log(std::string_view saved, const std::string& file, const IncidentColumns& columns, SettingStyle style, const LogCoverage& stated = {});

}  // namespace nines::scenarios
