#include "scenarios/incident/observed/request_log.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "scenarios/schema/logs/log_columns.hpp"
#include "scenarios/schema/logs/log_dates.hpp"
#include "scenarios/schema/logs/log_json.hpp"
#include "scenarios/text/encoding.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// A mark groups thousands if it is repeated or followed by the other one. So does the one in 1,234 ms, or in
// 1.234 ms between semicolons.
std::optional<double> number_in_log(std::string cell, char separator, double unit_s) {
  for (const std::string_view blank : {" ", "'", "\xc2\xa0", "\xe2\x80\xaf", "\xa0"})
    for (std::size_t at = 0; (at = cell.find(blank, at)) != std::string::npos;) cell.erase(at, blank.size());
  if (const std::size_t last = cell.find_last_of(".,"); last != std::string::npos) {
    const char mark = cell[last];
    const bool is_grouped = unit_s < 1 && cell.size() == last + 4 && last <= 3 &&
                            mark == (separator == ';' ? '.' : ',') && cell.front() != '0';
    if (is_grouped || cell.find(mark) != last) std::erase(cell, mark);
    std::erase(cell, mark == '.' ? ',' : '.');
    std::ranges::replace(cell, ',', '.');
  }
  const std::optional<double> number = read_number(cell);
  return number && std::isfinite(*number) ? number : std::nullopt;
}

bool means_success(const std::string& cell) {
  const std::string word = hyphenated(cell);
  const auto successes = {"ok", "true", "success", "succeeded", "yes", "wahr", "vrai", "verdadero"};
  return std::ranges::find(successes, word) != successes.end() || cell == "1" ||
         (cell.size() == 3 && cell.starts_with("20"));
}

bool means_no_error(const std::string& cell) {
  const auto words = {"", "0", "false", "falsch", "none", "null", "nil", "ok"};
  return std::ranges::find(words, hyphenated(cell)) != words.end();
}

// A time since 1970 shows its unit by its size.
double unit_of_timestamp(double number) {
  return number > 1e17 ? 1e-9 : number > 1e14 ? 1e-6 : number > 1e11 ? 1e-3 : 1;
}

class RequestReader {
 public:
  RequestReader(const std::string& file, const IncidentColumns& columns) : file_(file), columns_(columns) {}

  std::vector<std::string> wanted() const {
    std::vector<std::string> all{"sent_s", "latency_s", columns_.start};
    for (const ColumnRole role : {ColumnRole::sent, ColumnRole::latency, ColumnRole::result})
      for (std::string& name : usual_names(role)) all.push_back(std::move(name));
    return all;
  }

  // Returns false if the rest need not be read.
  bool add(const CsvTable& table, const CsvRecord& row) {
    if (log_.requests.empty() && !choose_columns(table)) return false;
    if (log_.requests.size() == request_log_most_rows)
      return refuse(row.line, "more than 2 million requests; keep only the minutes of the drill");
    const std::string& result = row.fields[result_];
    if (result.empty() && !has_only_errors_) return refuse(row.line, result_, "ok, or the name of an error");
    LoggedRequest request{.has_failed = has_only_errors_ ? !means_no_error(result) : !means_success(result)};
    const std::string& latency = row.fields[latency_];
    if (!latency.empty() || !request.has_failed)
      request.latency_s = latency_unit_s_ * number_in_log(latency, separator_, latency_unit_s_).value_or(-1);
    if (request.latency_s < 0) return refuse(row.line, latency_, "a latency of at least 0, such as 0.012");
    if (client_ < row.fields.size())
      request.client = clients_.try_emplace(row.fields[client_], clients_.size()).first->second;
    log_.requests.push_back(request);
    return add_time(row.fields[sent_], row.line);
  }

  Result<RequestLog> finish() {
    if (errors_.empty() && log_.requests.empty()) refuse(0, "the log has no request");
    if (!errors_.empty()) return fail(errors_);
    std::vector<LoggedRequest>& all = log_.requests;
    const auto dates = read_times(dates_, file_, columns_.dates, separator_, "--dates ");
    if (!dates) return fail(dates.error());
    for (std::size_t i = 0; i < dates->size(); ++i) all[i].sent_s = seconds((*dates)[i] - dates->front());
    std::ranges::stable_sort(all, {}, &LoggedRequest::sent_s);
    const double first_s = all.front().sent_s;
    for (LoggedRequest& one : all) one.sent_s = std::round(1e4 * (one.sent_s - first_s)) / 1e4;
    if (all.back().sent_s > seconds(24h))
      return fail(Place{file_, 0, 0},
                  "the log covers more than a day; keep only the drill, or name the unit of its times: "
                  "--dates milliseconds");
    if (are_times_rounded())
      return fail(Place{file_, 0, 0},
                  "the times have lost their seconds, perhaps in a spreadsheet; use the original file");
    log_.clients = static_cast<std::uint32_t>(clients_.size());
    return std::move(log_);
  }

 private:
  bool refuse(int line, std::string what) {
    errors_.push_back({Place{file_, line, 0}, std::move(what)});
    return false;
  }
  bool refuse(int line, std::size_t column, const char* expected) {
    return refuse(line, fmt::format("column {}: expected {}", column + 1, expected));
  }

  bool choose_columns(const CsvTable& table) {
    const std::vector<std::string>& names = table.names;
    const auto choose = [&](const std::string& given, ColumnRole role) {
      const std::vector<std::string> found = given.empty() ? usual_columns(names, role) : std::vector{given};
      return found.empty() ? names.size() : find_column(names, found.front());
    };
    const IncidentColumns usual;
    separator_ = table.separator;
    sent_ = choose(columns_.start == usual.start ? "" : columns_.start, ColumnRole::sent);
    latency_ = choose(columns_.duration, ColumnRole::latency);
    client_ = choose(columns_.element == usual.element ? "" : columns_.element.front(), ColumnRole::client);
    result_ = choose(columns_.cause.empty() ? "" : columns_.cause.front(), ColumnRole::result);
    if (result_ == names.size() && columns_.cause.empty()) result_ = choose("", ColumnRole::error);
    has_only_errors_ = result_ == choose("", ColumnRole::error);
    for (const auto& [column, name, role] :
         {std::tuple{sent_, "sent_s", "sent"},
          {latency_, "latency_s", "latency"},
          {result_, "result", "result"},
          {columns_.element == usual.element ? 0 : client_, "client", "client"}})
      if (column == names.size())
        refuse(table.line,
               fmt::format("the header needs a column '{}'; if it has another name: --column {}=NAME", name,
                           role));
    return errors_.empty() && choose_units(table);
  }

  bool choose_units(const CsvTable& table) {
    std::string unit =
        columns_.duration_unit.empty() ? unit_in_name(table.names[latency_]) : columns_.duration_unit;
    if (unit.empty() && find_column(table.names, "timeStamp") == sent_ &&
        find_column(table.names, "elapsed") == latency_)
      unit = "ms";  // JMeter.
    latency_unit_s_ = seconds_of(unit).value_or(0);
    sent_unit_s_ =
        seconds_of(unit_in_name(columns_.dates ? Enum<Dates>::word(*columns_.dates) : table.names[sent_]));
    if (columns_.dates == Dates::day_numbers) sent_unit_s_ = seconds(24h);
    return latency_unit_s_ > 0 ||
           refuse(
               table.line,
               "the latency has no unit: call its column latency_s or latency_ms, or add --duration-unit ms");
  }

  bool add_time(const std::string& cell, int line) {
    const bool is_first = log_.requests.size() == 1;
    const auto number =
        dates_.empty() ? number_in_log(cell, separator_, sent_unit_s_.value_or(1)) : std::nullopt;
    if (number) {
      if (!sent_unit_s_) sent_unit_s_ = unit_of_timestamp(*number);
      log_.requests.back().sent_s = *number * *sent_unit_s_;
      return true;
    }
    if ((!is_first && dates_.empty()) || !read_date(cell))
      return refuse(
          line, sent_,
          is_first ? "seconds, or a time such as 2026-12-31 14:30:05.120" : "a time as in the rows above");
    dates_.push_back({cell, "sent", line});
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

  const std::string& file_;
  const IncidentColumns& columns_;
  std::size_t sent_ = 0, latency_ = 0, result_ = 0, client_ = 0;  // Columns.
  char separator_ = ',';
  bool has_only_errors_ = false;  // An empty result is a success.
  double latency_unit_s_ = 1;
  std::optional<double> sent_unit_s_;
  std::map<std::string, std::uint32_t> clients_;
  std::vector<LogTime> dates_;  // Of all requests, or of none.
  RequestLog log_;
  Errors errors_;
};

}  // namespace

Result<RequestLog> read_requests_log(std::string saved, const std::string& file,
                                     const IncidentColumns& columns) {
  if (saved.size() > request_log_most_bytes)
    return fail(Place{file, 0, 0}, "more than 250 MiB; keep only the minutes of the drill");
  RequestReader reader(file, columns);
  {
    const std::string text = as_utf8(std::move(saved));  // It is freed before the dates are read.
    if (begins_like_json(text) || text.starts_with("<?xml"))
      return fail(Place{file, 1, 1}, "expected CSV with the columns sent_s, latency_s, result and client");
    auto table = visit_sheet(text, file, reader.wanted(),
                             [&](const CsvTable& head, CsvRecord& row) { return reader.add(head, row); });
    if (!table && !text.ends_with('\n') &&
        table.error().back().place.line == std::ranges::count(text, '\n') + 1)
      table.error().back().what += "; if the last line was cut off, delete it";
    if (!table) return fail(table.error());
  }
  return reader.finish();
}

}  // namespace nines::scenarios
