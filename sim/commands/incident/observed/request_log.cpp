#include "sim/commands/incident/observed/request_log.hpp"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_json.hpp"
#include "scenarios/reader/logs/log_prefixes.hpp"
#include "scenarios/reader/logs/log_rows.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "sim/commands/incident/observed/request_results.hpp"
#include "sim/commands/incident/observed/request_times.hpp"

namespace nines::scenarios {
namespace {

// Collects the cells of all rows first, because a column is read as a whole.
class RequestReader {
 public:
  RequestReader(const std::string& file, const IncidentColumns& columns)
      : columns_(columns), cells_{.file = file} {}

  std::vector<std::string> wanted() const {
    std::vector<std::string> all{"sent_s", "latency_s", columns_.start};
    for (const ColumnRole role : {ColumnRole::sent, ColumnRole::latency, ColumnRole::result})
      for (std::string& name : usual_names(role)) all.push_back(std::move(name));
    return all;
  }

  // Returns false if the rest need not be read.
  bool add(const CsvTable& table, const CsvRecord& row) {
    if (log_.requests.empty() && !choose_columns(table, row)) return false;
    if (log_.requests.size() == request_log_most_rows)
      return refuse(row.line,
                    "the log has more than 2 million requests. Keep only the minutes around the drill");
    const std::string& result = row.fields[result_];
    if (result.empty() && !names_errors(result_name_))
      return refuse(row.line, result_, "ok, or the name of an error");
    const auto [known, is_new] = result_numbers_.try_emplace(result, results_.size());
    if (is_new) results_.push_back({result});
    result_of_row_.push_back(known->second);
    LoggedRequest& request = log_.requests.emplace_back();
    if (client_ < row.fields.size())
      request.client = clients_.try_emplace(row.fields[client_], clients_.size()).first->second;
    cells_.lines.push_back(row.line);
    cells_.sent.cells.push_back(time_in(row));
    cells_.answer.cells.push_back(row.fields[cells_.answer.index]);
    return true;
  }

  Result<RequestLog> finish() {
    if (errors_.empty() && log_.requests.empty()) refuse(0, "the log contains no requests");
    if (!errors_.empty() || !set_times() || !set_results()) return fail(errors_);
    std::ranges::stable_sort(log_.requests, {}, &LoggedRequest::sent_s);
    if (!(log_.requests.back().sent_s <= seconds(24h)))
      refuse(0,
             "the log covers more than a day. Keep only the drill, or give the unit of its timestamps, for "
             "example --dates milliseconds");
    else if (are_times_rounded())
      refuse(0,
             "the timestamps have no seconds, perhaps because a spreadsheet removed them. Use the original "
             "file");
    if (!errors_.empty()) return fail(errors_);
    log_.clients = static_cast<std::uint32_t>(clients_.size());
    return std::move(log_);
  }

 private:
  bool refuse(int line, std::string what) {
    errors_.push_back({Place{cells_.file, line, 0}, std::move(what)});
    return false;
  }
  bool refuse(int line, std::size_t column, const char* expected) {
    return refuse(line, fmt::format("column {}: expected {}", column + 1, expected));
  }

  bool choose_columns(const CsvTable& table, const CsvRecord& first) {
    const std::vector<std::string>& names = table.names;
    const auto choose = [&](const std::string& given, std::initializer_list<ColumnRole> roles) {
      if (!given.empty()) return find_column(names, given);
      for (const ColumnRole role : roles)
        if (const auto found = usual_columns(names, role); !found.empty())
          return find_column(names, found.front());
      return names.size();
    };
    const IncidentColumns usual;
    const std::string end = columns_.end == usual.end ? "" : columns_.end;
    const std::size_t sent = choose(columns_.start == usual.start ? "" : columns_.start, {ColumnRole::sent});
    std::size_t answer = choose(columns_.duration, {ColumnRole::latency});
    cells_.is_answer_a_time = columns_.duration.empty() && (!end.empty() || answer == names.size());
    if (cells_.is_answer_a_time) answer = choose(end, {ColumnRole::answered});
    client_ = choose(columns_.element == usual.element ? "" : columns_.element.front(), {ColumnRole::client});
    result_ = choose(columns_.cause.empty() ? "" : columns_.cause.front(),
                     {ColumnRole::result, ColumnRole::error, ColumnRole::status_code});
    for (const auto& [column, name, role] :
         {std::tuple{sent, "sent_s", "sent"},
          {answer, end.empty() ? "latency_s" : "end", end.empty() ? "latency" : "end"},
          {result_, "result", "result"},
          {columns_.element == usual.element ? 0 : client_, "client", "client"}})
      if (column == names.size())
        refuse(table.line,
               fmt::format("the header needs a column '{}'. If it has another name, use --column {}=NAME",
                           name, role));
    if (!errors_.empty()) return false;
    cells_.separator = table.separator;
    cells_.sent = {sent, names[sent]};
    cells_.answer = {answer, names[answer]};
    cells_.latency_unit = latency_unit_in(names);
    result_name_ = names[result_];
    CsvTable sample = table;
    sample.records = {first};
    parts_ = day_and_clock_columns(sample, sent, ColumnRole::start_day, ColumnRole::start_clock);
    return true;
  }

  std::string latency_unit_in(const std::vector<std::string>& names) const {
    if (!columns_.duration_unit.empty()) return columns_.duration_unit;
    const bool is_of_jmeter = find_column(names, "timeStamp") == cells_.sent.index &&
                              find_column(names, "elapsed") == cells_.answer.index;
    return is_of_jmeter ? "ms" : unit_in_name(cells_.answer.name);
  }

  std::string time_in(const CsvRecord& row) const {
    if (!parts_) return row.fields[cells_.sent.index];
    const std::string& clock = row.fields[parts_->clock];
    return clock.empty() ? "" : row.fields[parts_->day] + ' ' + clock;
  }

  bool set_times() {
    const Result<RequestTimes> times = request_times(cells_, columns_);
    if (!times) errors_ = times.error();
    for (std::size_t row = 0; times && row < log_.requests.size(); ++row) {
      log_.requests[row].sent_s = times->sent_s[row];
      log_.requests[row].latency_s = times->latency_s[row];
    }
    return times.has_value();
  }

  bool set_results() {
    std::vector<LoggedRequest>& all = log_.requests;
    const double early_s = std::ranges::max(all, {}, &LoggedRequest::sent_s).sent_s / 10;
    for (std::size_t row = 0; row < all.size(); ++row)
      if (all[row].sent_s <= early_s) ++results_[result_of_row_[row]].early;
    const auto successes = successes_among(results_, result_name_, columns_.successes);
    if (!successes)
      return refuse(
          cells_.lines.front(),
          fmt::format("column {}: the results are 0 and 1, and the log begins with 0. Which one is a "
                      "success? Use '--success 0' or '--success 1'",
                      result_ + 1));
    for (std::size_t row = 0; row < all.size(); ++row) {
      all[row].has_failed = !(*successes)[result_of_row_[row]];
      if (!all[row].has_failed && cells_.answer.cells[row].empty())
        return refuse(cells_.lines[row], cells_.answer.index, "a value, because the request succeeded");
    }
    return true;
  }

  bool are_times_rounded() const {
    constexpr std::size_t fewest_rows = 100;
    const auto are_near = [](const LoggedRequest& a, const LoggedRequest& b) {
      return b.sent_s > a.sent_s && b.sent_s < a.sent_s + 10;
    };
    return log_.requests.size() > fewest_rows &&
           std::ranges::adjacent_find(log_.requests, are_near) == log_.requests.end();
  }

  const IncidentColumns& columns_;
  RequestCells cells_;
  std::optional<DayAndClock> parts_;     // Set if the time of sending is spread over two columns.
  std::size_t result_ = 0, client_ = 0;  // Columns.
  std::string result_name_;
  std::vector<RequestResult> results_;                 // Each different result once.
  std::map<std::string, std::size_t> result_numbers_;  // The index of a result in `results_`.
  std::vector<std::size_t> result_of_row_;             // The same index for each request.
  std::map<std::string, std::uint32_t> clients_;
  RequestLog log_;  // Its requests are in the order of the file until finish() sorts them.
  Errors errors_;
};

}  // namespace

Result<RequestLog> read_requests_log(std::string saved, const std::string& file,
                                     const IncidentColumns& columns) {
  if (saved.size() > request_log_most_bytes)
    return fail(Place{file, 0, 0}, "the log is larger than 250 MiB. Keep only the minutes around the drill");
  RequestReader reader(file, columns);
  {
    // The text is freed before the times are read.
    const std::string text = without_line_prefixes(as_utf8(std::move(saved)));
    if (begins_like_json(text) || text.starts_with("<?xml"))
      return fail(Place{file, 1, 1}, "expected CSV with the columns sent_s, latency_s, result and client");
    auto table = visit_sheet(text, file, reader.wanted(),
                             [&](const CsvTable& head, CsvRecord& row) { return reader.add(head, row); });
    if (!table && !text.ends_with('\n') &&
        table.error().back().place.line == std::ranges::count(text, '\n') + 1)
      table.error().back().what += ". If the last line was cut off, delete it";
    if (!table) return fail(table.error());
  }
  return reader.finish();
}

}  // namespace nines::scenarios
