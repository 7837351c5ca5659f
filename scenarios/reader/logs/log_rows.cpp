#include "scenarios/reader/logs/log_rows.hpp"

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_dates.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

bool cell_says(const std::string& cell, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), hyphenated(cell)) != words.end();
}

enum class TimePart : std::uint8_t { other, day, clock };

// What the first cell of a column that is not empty holds.
TimePart time_part_in(const CsvTable& table, std::size_t column) {
  if (column >= table.names.size()) return TimePart::other;
  const auto row = std::find_if(table.records.begin(), table.records.end(), [&](const CsvRecord& each) { return !each.fields[column].empty(); });
  if (row == table.records.end()) return TimePart::other;
  const std::string& cell = row->fields[column];
  if (read_time_of_day(cell)) return TimePart::clock;
  return read_date(cell + " 0:00") ? TimePart::day : TimePart::other;
}

// Writes both parts into `column`. A row that lacks one of them stays as it is.
void join_time_parts(CsvTable& table, std::size_t column, const DayAndClock& parts) {
  for (CsvRecord& row : table.records) {
    const std::string &day = row.fields[parts.day], &clock = row.fields[parts.clock];
    if (!day.empty() && !clock.empty()) row.fields[column] = fmt::format("{} {}", day, clock);
  }
}

Errors row_warning(const CsvTable& table, int line, std::string what) { return {{Place{table.file, line, 1}, std::move(what)}}; }

}  // namespace

std::optional<DayAndClock> day_and_clock_columns(const CsvTable& table, std::size_t column, ColumnRole day, ColumnRole clock) {
  const TimePart part = time_part_in(table, column);
  if (part == TimePart::other) return std::nullopt;
  for (const std::string& name : usual_columns(table.names, part == TimePart::clock ? day : clock)) {
    const std::size_t other = find_column(table.names, name);
    const DayAndClock parts = part == TimePart::clock ? DayAndClock{other, column} : DayAndClock{column, other};
    if (time_part_in(table, parts.day) == TimePart::day && time_part_in(table, parts.clock) == TimePart::clock) return parts;
  }
  return std::nullopt;
}

std::string join_days_and_times(CsvTable& table, const IncidentColumns& columns) {
  const std::size_t start = find_column(table.names, columns.start);
  const std::size_t end = columns.duration.empty() ? find_column(table.names, columns.end) : table.names.size();
  const auto of_start = day_and_clock_columns(table, start, ColumnRole::start_day, ColumnRole::start_clock);
  const auto of_end = day_and_clock_columns(table, end, ColumnRole::end_day, ColumnRole::end_clock);
  if (!of_start || (!of_end && time_part_in(table, end) == TimePart::day)) return "";
  if (of_end) {
    join_time_parts(table, end, *of_end);
  } else if (time_part_in(table, end) == TimePart::clock) {
    constexpr Duration day = std::chrono::days{1};
    for (CsvRecord& row : table.records) {
      const auto from = read_time_of_day(row.fields[of_start->clock]), to = read_time_of_day(row.fields[end]);
      if (from && to) row.fields[end] = fmt::format("{}s", seconds((*to - *from + 2 * day) % day));
    }
  }
  join_time_parts(table, start, *of_start);
  return table.names[start == of_start->day ? of_start->clock : of_start->day];
}

Errors leave_out_uptime(CsvTable& table, std::size_t state) {
  const auto is_up = [&](const CsvRecord& row) { return cell_says(row.fields[state], {"up", "online"}); };
  const auto is_down = [&](const CsvRecord& row) { return cell_says(row.fields[state], {"down", "offline"}); };
  const auto first = std::find_if(table.records.begin(), table.records.end(), is_up);
  if (first == table.records.end()) return {};
  const int line = first->line;
  const std::string column = shortened(table.names[state]), value = shortened(first->fields[state]);
  if (std::none_of(table.records.begin(), table.records.end(), is_down))
    return row_warning(table, line, fmt::format("'{}' is '{}', but every row counts as an outage", column, value));
  const std::size_t rows = std::erase_if(table.records, [&](const CsvRecord& row) {
    return is_up(row) || cell_says(row.fields[state], {"paused", "started", "unknown", "unmonitored"});
  });
  return row_warning(table, line, fmt::format("left out {} whose '{}' does not mean an outage, such as '{}'", analysis::counted(rows, "rows"), column, value));
}

void use_scheduled_starts(CsvTable& table, std::size_t start) {
  const std::size_t planned = find_column(table.names, "scheduled_for"), state = find_column(table.names, "status");
  if (std::max(planned, state) == table.names.size()) return;
  std::erase_if(table.records, [&](const CsvRecord& row) { return row.fields[state] == "scheduled"; });
  for (CsvRecord& row : table.records)
    if (!row.fields[planned].empty()) row.fields[start] = row.fields[planned];
}

Errors end_closed_incidents(CsvTable& table, std::size_t end) {
  const std::vector<std::string> states = usual_columns(table.names, ColumnRole::state), changes = usual_columns(table.names, ColumnRole::last_change);
  if (states.empty() || changes.empty()) return {};
  const std::size_t state = find_column(table.names, states.front()), change = find_column(table.names, changes.front());
  std::vector<int> lines;
  for (CsvRecord& row : table.records) {
    if (!row.fields[end].empty() || row.fields[change].empty() || !cell_says(row.fields[state], {"resolved", "closed", "completed", "postmortem"}))
      continue;
    row.fields[end] = row.fields[change];
    lines.push_back(row.line);
  }
  if (lines.empty()) return {};
  return row_warning(table, lines.front(),
                     fmt::format("closed incidents without an end ({}) count until '{}', their last change", lines.size(), shortened(changes.front())));
}

}  // namespace nines::scenarios
