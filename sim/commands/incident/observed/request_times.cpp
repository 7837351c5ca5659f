#include "sim/commands/incident/observed/request_times.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_dates.hpp"
#include "scenarios/reader/logs/log_numbers.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr double drill_day_s = 86'400;

// The times of a column, in seconds. Empty cells are left out.
struct TimeColumn {
  enum class Kind : std::uint8_t { numbers, times_of_day, dates };
  Kind kind = Kind::numbers;
  std::vector<double> times_s{};
};

double span_of_times(const std::vector<double>& times) {
  return times.empty() ? 0 : std::ranges::max(times) - std::ranges::min(times);
}

// A time since 1970 shows its unit by its size.
double unit_of_timestamp(double number) {
  return number > 1e17 ? 1e-9 : number > 1e14 ? 1e-6 : number > 1e11 ? 1e-3 : 1;
}

// A log without dates begins after its longest pause. Earlier times of day belong to the next day.
void continue_after_midnight(std::vector<double>& times_s) {
  for (double& time_s : times_s) time_s = std::fmod(time_s + drill_day_s, drill_day_s);
  std::vector<double> sorted = times_s;
  std::ranges::sort(sorted);
  double begin_s = sorted.front(), longest_s = sorted.front() + drill_day_s - sorted.back();
  for (std::size_t i = 1; i < sorted.size(); ++i) {
    if (sorted[i] - sorted[i - 1] <= longest_s) continue;
    longest_s = sorted[i] - sorted[i - 1];
    begin_s = sorted[i];
  }
  for (double& time_s : times_s)
    if (time_s < begin_s) time_s += drill_day_s;
}

// Empty for a number that is too large for a time in any unit.
std::optional<double> number_of_time(const std::string& text) {
  const std::optional<double> number = read_number(text);
  return number && std::fabs(*number) < 1e20 ? number : std::nullopt;
}

class RequestTimeReader {
 public:
  RequestTimeReader(const RequestCells& cells, const IncidentColumns& columns)
      : cells_(cells),
        columns_(columns),
        of_sent_(evidence_in(cells.sent)),
        of_answer_(evidence_in(cells.answer)) {}

  Result<RequestTimes> read() const {
    if (const auto empty = std::ranges::find(cells_.sent.cells, ""); empty != cells_.sent.cells.end())
      return wrong(cells_.sent, static_cast<std::size_t>(empty - cells_.sent.cells.begin()), "a time");
    Result<TimeColumn> sent = times_in(cells_.sent, of_sent_);
    if (!sent) return fail(sent.error());
    Result<std::vector<double>> latencies_s = cells_.is_answer_a_time ? times_until_end(*sent) : latencies();
    if (!latencies_s) return fail(latencies_s.error());
    const double first_s = std::ranges::min(sent->times_s);
    for (double& time_s : sent->times_s) time_s = std::round(1e4 * (time_s - first_s)) / 1e4;
    return RequestTimes{std::move(sent->times_s), *std::move(latencies_s)};
  }

 private:
  tl::unexpected<Errors> refuse(int line, std::string what) const {
    return fail(Place{cells_.file, line, 0}, std::move(what));
  }
  tl::unexpected<Errors> wrong(const RequestColumn& column, std::size_t row, const char* expected) const {
    return refuse(cells_.lines[row], fmt::format("column {}: expected {}", column.index + 1, expected));
  }

  MarkEvidence evidence_in(const RequestColumn& column) const {
    MarkEvidence evidence;
    for (std::size_t row = 0; row < column.cells.size(); ++row)
      if (column.cells[row].find(':') == std::string::npos)
        evidence.add(column.cells[row], cells_.lines[row]);
    return evidence;
  }

  Result<DecimalMark> mark_in(const RequestColumn& column, const MarkEvidence& evidence,
                              std::optional<DecimalMark> usual) const {
    const MarkEvidence& other = &column == &cells_.sent ? of_answer_ : of_sent_;
    if (const auto mark = decimal_mark_of(evidence, {columns_.decimal, other.shown(), usual})) return *mark;
    return refuse(evidence.first_open_line, fmt::format("column {} {}", column.index + 1,
                                                        mark_question(evidence, SettingStyle::option)));
  }

  Result<TimeColumn> times_in(const RequestColumn& column, const MarkEvidence& evidence) const {
    const auto first = std::ranges::find_if_not(column.cells, &std::string::empty);
    if (first == column.cells.end()) return TimeColumn{};
    if (number_of_time(with_decimal_point(*first, DecimalMark::point))) return numbers_in(column, evidence);
    if (read_date(*first)) return dates_in(column);
    if (read_time_of_day(*first)) return times_of_day_in(column);
    if (read_length(with_decimal_point(*first, DecimalMark::point)))
      return elapsed_times_in(column, evidence);
    return wrong(column, static_cast<std::size_t>(first - column.cells.begin()),
                 "seconds, or a time such as 14:30:05.120 or 2026-12-31 14:30:05.120");
  }

  // Reads each cell that is not empty, with a function that returns an optional value.
  template <class Value, class Read>
  Result<std::vector<Value>> each_time_in(const RequestColumn& column, const Read& read_cell) const {
    std::vector<Value> all;
    all.reserve(column.cells.size());
    for (std::size_t row = 0; row < column.cells.size(); ++row) {
      if (column.cells[row].empty()) continue;
      std::optional<Value> value = read_cell(column.cells[row], cells_.lines[row]);
      if (!value) return wrong(column, row, "a time in the same format as the rows above");
      all.push_back(*std::move(value));
    }
    return all;
  }

  std::optional<double> stated_unit_of(const RequestColumn& column) const {
    if (columns_.dates == Dates::day_numbers) return drill_day_s;
    if (columns_.dates) return seconds_of(unit_in_name(Enum<Dates>::word(*columns_.dates)));
    const std::string own = unit_in_name(column.name);
    return seconds_of(own.empty() ? unit_in_name(cells_.sent.name) : own);
  }

  Result<TimeColumn> numbers_in(const RequestColumn& column, const MarkEvidence& evidence) const {
    const std::optional<double> unit_s = stated_unit_of(column);
    // A drill lasts minutes, so 120.500 is a fraction of seconds, but thousands of milliseconds.
    const auto mark =
        mark_in(column, evidence, unit_s.value_or(1) < 1 ? evidence.as_thousands() : evidence.as_fraction());
    if (!mark) return fail(mark.error());
    auto numbers = each_time_in<double>(column, [&](const std::string& cell, int) {
      return number_of_time(with_decimal_point(cell, *mark));
    });
    if (!numbers) return fail(numbers.error());
    if (&column == &cells_.sent && !columns_.dates && may_be_days(*numbers))
      return refuse(
          cells_.lines.front(),
          fmt::format("column {}: are these times spreadsheet day numbers or seconds? As seconds, they span "
                      "less than a second. Use '--dates day-numbers' or '--dates seconds'",
                      column.index + 1));
    const double factor = unit_s.value_or(unit_of_timestamp(std::ranges::max(*numbers)));
    for (double& number : *numbers) number *= factor;
    return TimeColumn{TimeColumn::Kind::numbers, *std::move(numbers)};
  }

  // A spreadsheet stores a date as the number of its day, and a time without a date as a fraction of a day.
  static bool may_be_days(const std::vector<double>& numbers) {
    constexpr std::size_t fewest_fractions = 100;
    const double span = span_of_times(numbers);
    if (span <= 0 || span >= 1) return false;
    return is_day_number(numbers.front()) || (numbers.front() < 2 && numbers.size() >= fewest_fractions);
  }

  // Reads times since the beginning of the drill that have their units, such as "40.03s".
  Result<TimeColumn> elapsed_times_in(const RequestColumn& column, const MarkEvidence& evidence) const {
    const auto mark = mark_in(column, evidence, std::nullopt);
    if (!mark) return fail(mark.error());
    auto times_s = each_time_in<double>(column, [&](const std::string& cell, int) {
      const std::optional<Duration> time = read_length(with_decimal_point(cell, *mark));
      return time ? std::optional(seconds(*time)) : std::nullopt;
    });
    if (!times_s) return fail(times_s.error());
    return TimeColumn{TimeColumn::Kind::numbers, *std::move(times_s)};
  }

  Result<TimeColumn> times_of_day_in(const RequestColumn& column) const {
    auto times_s = each_time_in<double>(column, [](const std::string& cell, int) {
      const std::optional<Duration> time = read_time_of_day(cell);
      return time ? std::optional(seconds(*time)) : std::nullopt;
    });
    if (!times_s) return fail(times_s.error());
    continue_after_midnight(*times_s);
    return TimeColumn{TimeColumn::Kind::times_of_day, *std::move(times_s)};
  }

  Result<TimeColumn> dates_in(const RequestColumn& column) const {
    const char* name = &column == &cells_.sent ? "sent" : "end";
    const auto dates = each_time_in<LogTime>(column, [&](const std::string& cell, int line) {
      return read_date(cell) ? std::optional(LogTime{cell, name, line}) : std::nullopt;
    });
    if (!dates) return fail(dates.error());
    const auto read_as = [&](std::optional<Dates> order) -> Result<TimeColumn> {
      const auto times = read_times(*dates, cells_.file, order, DecimalMark::point, "--dates ");
      if (!times) return fail(times.error());
      TimeColumn all{TimeColumn::Kind::dates};
      all.times_s.reserve(times->size());
      const Duration midnight = std::chrono::floor<std::chrono::days>(times->front());
      for (const Duration time : *times) all.times_s.push_back(seconds(time) - seconds(midnight));
      return all;
    };
    Result<TimeColumn> times = read_as(columns_.dates);
    if (times || columns_.dates) return times;
    // Each order that keeps the log within a day gives the same times between its requests.
    for (const Dates order : {Dates::day_first, Dates::month_first, Dates::year_first})
      if (Result<TimeColumn> other = read_as(order); other && span_of_times(other->times_s) <= drill_day_s)
        return other;
    return times;
  }

  Result<std::vector<double>> times_until_end(const TimeColumn& sent) const {
    const RequestColumn& column = cells_.answer;
    const Result<TimeColumn> ends = times_in(column, of_answer_);
    if (!ends) return fail(ends.error());
    const bool has_numbers = sent.kind == TimeColumn::Kind::numbers;
    std::vector<double> all(column.cells.size());
    for (std::size_t row = 0, next = 0; row < all.size(); ++row) {
      if (column.cells[row].empty()) continue;
      if (has_numbers != (ends->kind == TimeColumn::Kind::numbers))
        return wrong(column, row, "an end time in the same format as the start time");
      const double wait_s = ends->times_s[next++] - sent.times_s[row];
      // Each column of dates or times of day counts from a midnight of its own.
      all[row] = std::round(1e6 * (has_numbers ? wait_s : std::remainder(wait_s, drill_day_s))) / 1e6;
      if (!(all[row] >= 0 && all[row] <= drill_day_s))
        return wrong(column, row, "an end time within a day after the start time");
    }
    return all;
  }

  // What 4.217 means if neither the latencies nor the times show it.
  std::optional<DecimalMark> usual_mark_of_latencies(std::optional<double> unit_s) const {
    constexpr std::size_t fewest_whole = 20;
    if (unit_s >= 1.0) return of_answer_.as_fraction();  // No client waits for 1,000 s.
    // A program that writes most latencies without decimals does not write three for the others.
    const bool are_most_whole = of_answer_.small >= std::max(fewest_whole, of_answer_.open);
    if (are_most_whole && !of_answer_.has_ungrouped && !of_answer_.has_several_units)
      return of_answer_.as_thousands();
    const DecimalMark usual = cells_.separator == ';' ? DecimalMark::comma : DecimalMark::point;
    return of_answer_.as_fraction() == usual ? std::optional(usual) : std::nullopt;
  }

  Result<std::vector<double>> latencies() const {
    const RequestColumn& column = cells_.answer;
    const std::optional<double> unit_s = seconds_of(cells_.latency_unit);
    const auto mark = mark_in(column, of_answer_, usual_mark_of_latencies(unit_s));
    if (!mark) return fail(mark.error());
    std::vector<double> all(column.cells.size());
    for (std::size_t row = 0; row < all.size(); ++row) {
      const std::string text = with_decimal_point(column.cells[row], *mark);
      if (const std::optional<double> number = number_of_time(text)) {
        if (!unit_s && *number != 0)
          return refuse(
              cells_.lines[row],
              "the latency has no unit. Name its column latency_s or latency_ms, or add --duration-unit ms");
        all[row] = *number * unit_s.value_or(1);
      } else if (!text.empty()) {
        all[row] = seconds(read_length(text).value_or(-1s));
      }
      if (all[row] < 0) return wrong(column, row, "a latency of at least 0, such as 0.012 or 12ms");
    }
    return all;
  }

  const RequestCells& cells_;
  const IncidentColumns& columns_;
  MarkEvidence of_sent_, of_answer_;
};

}  // namespace

Result<RequestTimes> request_times(const RequestCells& cells, const IncidentColumns& columns) {
  if (cells.lines.empty()) return RequestTimes{};
  return RequestTimeReader(cells, columns).read();
}

}  // namespace nines::scenarios
