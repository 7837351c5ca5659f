#include "scenarios/reader/logs/log_table.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/logs/log_cells.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_numbers.hpp"
#include "scenarios/reader/logs/log_quoting.hpp"
#include "scenarios/reader/logs/log_rows.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/shortened.hpp"
#include "models/base/characters.hpp"

namespace nines::scenarios {
namespace {

constexpr double longest_log_s = 200 * seconds_a_year;

double seconds_in(const std::vector<IncidentRecord>& records) {
  double sum = 0;
  for (const IncidentRecord& record : records) sum += seconds(record.end) - seconds(record.start);
  return sum;
}

// The values of a column with the number of their rows, the most frequent first.
using ValueCounts = std::vector<std::pair<std::string, std::size_t>>;

// "minor (31), major (4), and 2 more"
std::string value_counts_text(const ValueCounts& values, CellQuoting quoting) {
  std::vector<std::string> shown;
  for (std::size_t i = 0; i < std::min<std::size_t>(values.size(), 5); ++i)
    shown.push_back(fmt::format("{} ({})", shortened(without_url(values[i].first, quoting)), values[i].second));
  if (values.size() > shown.size()) shown.push_back(fmt::format("and {} more", values.size() - shown.size()));
  return shown.empty() ? "no values" : fmt::format("{}", fmt::join(shown, ", "));
}

// The value that most likely means an outage. Empty if the column has none of the usual ones.
std::string most_severe(const ValueCounts& values) {
  for (const char* severe : {"critical", "service-outage", "major", "highest", "high", "p1", "sev1", "sev-1"})
    for (const auto& value : values)
      if (hyphenated(value.first) == severe) return value.first;
  return "";
}

class LogTableReader {
 public:
  LogTableReader(CsvTable table, LogForm form, IncidentColumns columns, SettingStyle style, const LogCoverage& stated)
      : table_(std::move(table)), columns_(std::move(columns)), style_(style), stated_(stated), log_{.file = table_.file, .form = form} {}

  Result<IncidentLog> read() {
    if (is_json() && table_.records.empty()) {
      log_.subject = IncidentLog::Subject::one_system;
      return std::move(log_);
    }
    choose_start();
    choose_end();
    if (const std::string other = columns_.time_format.empty() ? join_days_and_times(table_, columns_) : ""; !other.empty())
      chosen_.push_back(fmt::format("'{}' to complete the start", shortened(other)));
    if (std::string cause; columns_.cause.empty() && !has("cause") && !chosen_.empty() && choose(ColumnRole::cause, "cause", cause))
      columns_.cause = {cause};
    choose_elements();
    if (is_json()) prepare_feed();
    choose_rows();
    if (is_json()) leave_out_unusable_incidents();
    choose_unit_of_times();
    auto records = incidents_of(table_, columns_, style_);
    if (!records) return fail(std::move(records.error()));
    if (auto spanned = check_span(*records); !spanned) return fail(std::move(spanned.error()));
    if (auto added = add_records(*records); !added) return fail(std::move(added.error()));
    warn_of_mixed_incidents();
    warn_of_other_lengths(*records);
    warn_of_assumed_point();
    if (!chosen_.empty()) log_.reading = fmt::format("The columns are {}.", fmt::join(chosen_, ", "));
    return std::move(log_);
  }

 private:
  bool is_json() const { return log_.form == LogForm::incident_list; }
  std::size_t column_of(const std::string& name) const { return find_column(table_.names, name); }
  bool has(const std::string& name) const { return column_of(name) < table_.names.size(); }
  std::vector<std::string> usual(ColumnRole role) const { return usual_columns(table_.names, role); }
  void warn(int line, std::string what) { log_.warnings.push_back({Place{table_.file, line, line > 0 ? 1 : 0}, std::move(what)}); }
  void warn(const Errors& warnings) { log_.warnings.insert(log_.warnings.end(), warnings.begin(), warnings.end()); }

  // Takes the best column with a usual name. Returns false if there is none.
  bool choose(ColumnRole role, const char* meaning, std::string& column) {
    const std::vector<std::string> names = usual(role);
    if (names.empty()) return false;
    column = names.front();
    chosen_.push_back(fmt::format("'{}' for the {}", shortened(column), meaning));
    return true;
  }

  void choose_start() {
    is_start_chosen_ = columns_.start == IncidentColumns().start && !has(columns_.start) && choose(ColumnRole::start, "start", columns_.start);
    if (!is_start_chosen_ || !is_json()) return;
    // Older incidents of Statuspage have no `started_at`, but `created_at`.
    const std::size_t start = column_of(columns_.start);
    for (const std::string& name : usual(ColumnRole::start)) {
      const std::size_t other = column_of(name);
      for (CsvRecord& row : table_.records)
        if (row.fields[start].empty()) row.fields[start] = row.fields[other];
    }
  }

  void choose_end() {
    // Zabbix rounds its durations, and writes "5m" for minutes and "1M" for a month.
    const bool prefers_length = has("duration") && !is_json() && !has("Recovery time");
    if (columns_.end != IncidentColumns().end || !columns_.duration.empty() || has(columns_.end) || prefers_length) return;
    if (choose(ColumnRole::end, "end", columns_.end) || choose(ColumnRole::length, "length", columns_.duration)) return;
    if (columns_.duration = opsgenie_length(table_.names); !columns_.duration.empty()) {
      chosen_.push_back(fmt::format("'{}' for the length", columns_.duration));
      if (columns_.duration_unit.empty()) columns_.duration_unit = "ms";
    } else if (has_usual_times(table_.names) && choose(ColumnRole::last_change, "end", columns_.end)) {
      warn(0, fmt::format("the log has no end, so each incident counts until '{}', its last change. That is too early for an open incident, and too "
                          "late for one that was edited afterwards",
                          shortened(columns_.end)));
    }
  }

  void choose_elements() {
    if (columns_.element == IncidentColumns().element && !has(columns_.element.front())) {
      std::string& column = columns_.element.front();
      const bool are_several = stated_.elements.value_or(1) > 1;
      const bool is_named = choose(ColumnRole::machine, "element", column) || (are_several && choose(ColumnRole::service, "element", column));
      if (!is_named && (!are_several || table_.records.empty())) columns_.element.clear();
    }
    if (columns_.element.empty()) log_.subject = IncidentLog::Subject::one_system;
    if (columns_.element.size() != 1 || !has(columns_.element.front())) return;
    element_ = column_of(columns_.element.front());
    for (const CsvRecord& row : table_.records) element_cells_.insert(row.fields[*element_]);
    const std::vector<std::string> services = usual(ColumnRole::service);
    // A component or a service of a hand-written table may be a single process.
    const bool is_service = std::find(services.begin(), services.end(), table_.names[*element_]) != services.end();
    if (is_service && (is_json() || table_.names[*element_] == "service_name")) log_.subject = IncidentLog::Subject::services;
  }

  CellElements values_in(const CsvRecord& row, std::size_t column) const {
    const std::string& cell = row.fields[column];
    if (is_json() && cell.find('\n') != std::string::npos) return {cell_parts(cell, "\n")};
    if (column != element_ || stated_.elements == 1U) return {{cell}};
    return elements_in_cell(cell, element_cells_);
  }

  // Applies the conditions whose columns exist. incidents_of() reports the others.
  void choose_rows() {
    for (const auto& [name, value] : columns_.where)
      if (has(name)) allowed_[column_of(name)].insert(with_joined_accents(value));
    std::erase_if(columns_.where, [&](const auto& condition) { return has(condition.first); });
    for (const auto& [column, values] : allowed_) warn_of_unknown_values(column, values);
    std::erase_if(table_.records, [&](const CsvRecord& row) {
      return !std::all_of(allowed_.begin(), allowed_.end(), [&](const auto& condition) {
        const auto is_allowed = [&](const std::string& value) { return condition.second.contains(with_joined_accents(value)); };
        const std::vector<std::string> values = values_in(row, condition.first).names;
        return is_allowed(row.fields[condition.first]) || std::any_of(values.begin(), values.end(), is_allowed);
      });
    });
    for (const std::string& state : usual(ColumnRole::state))
      if (!allowed_.contains(column_of(state))) warn(leave_out_uptime(table_, column_of(state)));
  }

  void prepare_feed() {
    if (!has(columns_.start)) return;
    const std::size_t start = column_of(columns_.start);
    if (is_start_chosen_) use_scheduled_starts(table_, start);
    if (has(columns_.end) && columns_.duration.empty() && columns_.open_until.empty()) warn(end_closed_incidents(table_, column_of(columns_.end)));
    close_open_incidents();
    std::vector<Duration> starts;
    for (const CsvRecord& row : table_.records)
      if (const auto time = read_clear_time(row.fields[start])) starts.push_back(*time);
    if (starts.empty()) return;
    const auto [first, last] = std::minmax_element(starts.begin(), starts.end());
    if (seconds(*last) - seconds(*first) > longest_log_s) return;
    log_.listed = starts.size();
    log_.listed_span = *last - *first;
  }

  // A feed of incidents usually has open ones. They last at least until the latest change that the file records.
  void close_open_incidents() {
    if (!columns_.open_until.empty() || !columns_.time_format.empty()) return;
    std::optional<Duration> latest;
    std::vector<std::string> times = usual(ColumnRole::last_change);
    times.insert(times.end(), {columns_.start, columns_.end});
    for (const std::string& name : times) {
      if (!has(name)) continue;
      const std::size_t column = column_of(name);
      for (const CsvRecord& row : table_.records) latest = std::max(latest, read_clear_time(row.fields[column]));
    }
    if (!latest) return;
    const auto day = std::chrono::floor<std::chrono::days>(*latest);
    const std::chrono::year_month_day date{std::chrono::sys_days{day}};
    const auto second = std::chrono::floor<std::chrono::seconds>(*latest - day).count();
    columns_.open_until = fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}.{:09}+00:00", static_cast<int>(date.year()),
                                      static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), second / 3600, second / 60 % 60,
                                      second % 60, ((*latest - day) % std::chrono::seconds{1}).count());
    is_end_assumed_ = true;
  }

  // The user cannot correct another company's feed, so its flaws are warnings.
  void leave_out_unusable_incidents() {
    const auto leave_out = [&](const std::string& why, const auto& is_unusable) {
      const auto first = std::find_if(table_.records.begin(), table_.records.end(), is_unusable);
      if (first == table_.records.end()) return;
      const int line = first->line;
      warn(line, fmt::format("left out: {} {}", analysis::counted(std::erase_if(table_.records, is_unusable), "incidents"), why));
    };
    const std::size_t start = column_of(columns_.start), end = column_of(columns_.end);
    if (has(columns_.start) && has(columns_.end) && columns_.duration.empty())
      leave_out("with an end before the start", [&](const CsvRecord& row) {
        const auto from = read_clear_time(row.fields[start]), to = read_clear_time(row.fields[end]);
        return from && to && *to < *from;
      });
    if (element_)
      leave_out(fmt::format("without '{}'", shortened(table_.names[*element_])), [&](const CsvRecord& row) { return row.fields[*element_].empty(); });
  }

  // The start of the first row, if the log writes its times as numbers and nothing says what they count.
  std::optional<std::string> bare_start() const {
    if (columns_.dates || !columns_.time_format.empty() || table_.records.empty() || !has(columns_.start)) return std::nullopt;
    const std::string& cell = table_.records.front().fields[column_of(columns_.start)];
    return is_bare_number(cell) ? std::optional(cell) : std::nullopt;
  }

  void choose_unit_of_times() {
    const auto start = bare_start();
    if (!start) return;
    const std::optional<double> unit = seconds_of(unit_in_name(columns_.start));
    for (const Dates dates : {Dates::milliseconds, Dates::seconds, Dates::minutes, Dates::hours, Dates::days})
      if (unit == seconds_of(unit_in_name(Enum<Dates>::word(dates)))) columns_.dates = dates;
    // 13 digits are milliseconds since 1970, from 2001 to 2286.
    if (!columns_.dates && start->substr(0, start->find_first_of(".,")).size() == 13) columns_.dates = Dates::milliseconds;
  }

  // Bare numbers are seconds, unless they would also fit into the window as minutes.
  Result<void> check_span(const std::vector<IncidentRecord>& records) const {
    if (records.empty()) return {};
    double first = seconds(records.front().start), last = first;
    for (const IncidentRecord& record : records) {
      first = std::min(first, seconds(record.start));
      last = std::max(last, seconds(record.end));
    }
    if (last - first > longest_log_s) return fail(Place{table_.file, 0, 0}, "the log spans more than 200 years; check its dates");
    constexpr double least_since_1970 = 1e8;
    const auto start = bare_start();
    if (!start || !stated_.window || first >= least_since_1970) return {};
    const double window = seconds(*stated_.window), span = last - first;
    if (span * 60 > window) return {};
    const auto [unit, unit_s] = span * 86400 <= window  ? std::pair("days", 86400.0)
                                : span * 3600 <= window ? std::pair("hours", 3600.0)
                                                        : std::pair("minutes", 60.0);
    return fail(Place{table_.file, records.front().line, 1},
                fmt::format("'{}' is '{}': in which unit? As seconds, the log spans {} of a window of {}; as {}, it spans {}. Use {} or {}",
                            shortened(columns_.start), shortened(*start), analysis::human_time(span, 3), analysis::human_time(window, 3), unit,
                            analysis::human_time(span * unit_s, 3), proposed(style_, "--dates", "dates", unit),
                            proposed(style_, "--dates", "dates", "seconds")));
  }

  // `records` has one record for each row.
  Result<void> add_records(const std::vector<IncidentRecord>& records) {
    std::set<std::string> seen;
    bool has_guessed = false;
    const auto wanted = element_ ? allowed_.find(*element_) : allowed_.end();
    for (std::size_t i = 0; i < records.size(); ++i) {
      const IncidentRecord& record = records[i];
      const CellElements cell = element_ ? values_in(table_.records[i], *element_) : CellElements{{record.element}};
      if (cell.reading == CellElements::Reading::guessed && !std::exchange(has_guessed, true))
        warn(record.line, fmt::format("{} is read as {}; if that is wrong, give each element a row and a name without commas",
                                      quoted_cell(shortened(record.element), columns_.quoting), analysis::counted(cell.names.size(), "elements")));
      for (const std::string& name : cell.names) {
        const auto is_wanted = [&](const std::string& value) { return wanted->second.contains(with_joined_accents(value)); };
        if (wanted != allowed_.end() && !is_wanted(name) && !is_wanted(record.element)) continue;
        log_.records.emplace_back(record).element = name;
        if (seen.insert(name).second) log_.elements.push_back(name);
      }
      if (log_.records.size() > log_most_records)
        return fail(Place{table_.file, record.line, 1}, fmt::format("the log has more than {}", analysis::counted(log_most_records, "records")));
    }
    if (is_end_assumed_) warn_of_open_incidents(records);
    return {};
  }

  ValueCounts values_by_frequency(std::size_t column) const {
    std::map<std::string, std::size_t> rows;
    for (const CsvRecord& row : table_.records)
      for (const std::string& value : values_in(row, column).names)
        if (!value.empty()) ++rows[value];
    ValueCounts values(rows.begin(), rows.end());
    std::stable_sort(values.begin(), values.end(), [](const auto& a, const auto& b) { return a.second > b.second; });
    return values;
  }

  void warn_of_open_incidents(const std::vector<IncidentRecord>& records) {
    std::vector<IncidentRecord> open;
    std::copy_if(records.begin(), records.end(), std::back_inserter(open), [](const IncidentRecord& record) { return record.is_open; });
    if (open.empty()) return;
    warn(open.front().line,
         fmt::format("incidents without an end ({}) count until {}Z, the latest time in the file, which adds {}. Set another end with {}",
                     open.size(), columns_.open_until.substr(0, 16), analysis::human_time(seconds_in(open), 3),
                     proposed(style_, "--open-until", "openUntil", "TIME")));
  }

  // A value that no row has may be misspelled.
  void warn_of_unknown_values(std::size_t column, std::set<std::string> values) {
    for (const CsvRecord& row : table_.records) values.erase(with_joined_accents(row.fields[column]));
    if (values.empty()) return;
    const ValueCounts known = values_by_frequency(column);
    for (const auto& value : known) values.erase(with_joined_accents(value.first));
    for (const std::string& value : values)
      warn(0, fmt::format("no record has '{}' in '{}', which has {}", shortened(value), shortened(table_.names[column]),
                          value_counts_text(known, columns_.quoting)));
  }

  // A list of incidents often has several services, and incidents that stopped nothing.
  void warn_of_mixed_incidents() {
    if (log_.subject == IncidentLog::Subject::elements) return;
    for (const ColumnRole role : {ColumnRole::service, ColumnRole::impact}) {
      const std::vector<std::string> names = usual(role);
      const auto is_chosen = [&](const std::string& name) { return column_of(name) == element_ || allowed_.contains(column_of(name)); };
      if (names.empty() || std::any_of(names.begin(), names.end(), is_chosen)) continue;
      const ValueCounts values = values_by_frequency(column_of(names.front()));
      const std::string severe = role == ColumnRole::impact ? most_severe(values) : "";
      if (values.empty() || (values.size() == 1 && (role == ColumnRole::service || !severe.empty()))) continue;
      const std::string advice =
          values.size() == 1 ? ""
                             : ". Choose incidents with a condition such as " +
                                   proposed_condition(style_, names.front(), severe.empty() ? without_url(values.front().first, columns_.quoting) : severe);
      warn(0, fmt::format("every incident counts as a full outage, whatever '{}' says: {}{}", shortened(names.front()),
                          value_counts_text(values, columns_.quoting), advice));
    }
  }

  // A table may have lengths next to its starts and ends. They disagree if, for example, the ends are days without times.
  void warn_of_other_lengths(const std::vector<IncidentRecord>& records) {
    const std::vector<std::string> lengths = usual(ColumnRole::length);
    if (lengths.empty() || !columns_.duration.empty() || !has(columns_.end) || column_of(lengths.front()) == column_of(columns_.end)) return;
    IncidentColumns by_length = columns_;
    by_length.duration = lengths.front();
    const auto others = incidents_of(table_, by_length, style_);
    if (!others) return;
    const double from_ends = seconds_in(records), from_lengths = seconds_in(*others);
    if (std::abs(from_lengths - from_ends) <= 0.15 * from_ends) return;
    const std::string name = shortened(lengths.front());
    warn(0, fmt::format("the records last {} from start to end, but '{}' adds up to {}. To count that, use {}", analysis::human_time(from_ends, 3),
                        name, analysis::human_time(from_lengths, 3),
                        style_ == SettingStyle::option ? "'--column duration=" + name + '\'' : proposed(style_, "", "duration", name)));
  }

  // Between commas, 1.250 is read as a fraction even if no cell shows that. A spreadsheet with decimal commas would mean thousands.
  void warn_of_assumed_point() {
    if (is_json() || columns_.decimal) return;
    const std::size_t length = column_of(!columns_.duration.empty() ? columns_.duration : has(columns_.end) ? columns_.end : "duration");
    const std::size_t start = column_of(columns_.start);
    MarkEvidence numbers;
    for (const CsvRecord& row : table_.records) {
      if (is_bare_number(row.fields[start])) numbers.add(row.fields[start], row.line);
      numbers.add(row.fields[length], row.line);
    }
    if (numbers.open == 0 || numbers.shows_point || numbers.shows_comma) return;
    warn(numbers.first_open_line,
         fmt::format("the point in {} is read as a decimal point. Confirm that with {}, or use {} if it marks thousands", numbers.first_open,
                     proposed(style_, "--decimal", "decimal", "point"), proposed(style_, "--decimal", "decimal", "comma")));
  }

  CsvTable table_;
  IncidentColumns columns_;
  SettingStyle style_;
  LogCoverage stated_;
  IncidentLog log_;
  std::vector<std::string> chosen_;     // The columns that were found by their usual names.
  std::optional<std::size_t> element_;  // Empty unless a single column names the element.
  std::set<std::string> element_cells_;
  std::map<std::size_t, std::set<std::string>> allowed_;  // The values that the conditions allow, by column.
  bool is_start_chosen_ = false, is_end_assumed_ = false;
};

}  // namespace

Result<IncidentLog> log_of_table(CsvTable table, LogForm form, const IncidentColumns& columns, SettingStyle style, const LogCoverage& stated) {
  return LogTableReader(std::move(table), form, columns, style, stated).read();
}

}  // namespace nines::scenarios
