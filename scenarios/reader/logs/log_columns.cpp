#include "scenarios/reader/logs/log_columns.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/text/csv.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// The words of a name in lower case: "impact", "start" and "time" for "impactStartTime".
std::vector<std::string> words_of_name(std::string_view name) {
  std::vector<std::string> words;
  bool is_inside = false, after_lower = false;
  for (const char c : name) {
    const bool is_upper = c >= 'A' && c <= 'Z', is_lower = c >= 'a' && c <= 'z';
    const bool is_part = is_upper || is_lower || is_digit(c) || static_cast<unsigned char>(c) >= 0x80;
    if (is_part && (!is_inside || (is_upper && after_lower))) words.emplace_back();
    if (is_part) words.back() += is_upper ? static_cast<char>(c - 'A' + 'a') : c;
    is_inside = is_part;
    after_lower = is_lower;
  }
  return words;
}

std::string unit_named(const std::string& word) {
  if (is_among(word, {"millis", "msec", "millisecond", "milliseconds"})) return "ms";
  if (word == "secs" || word == "sekunden") return "s";
  if (word == "minuten") return "min";
  if (is_among(word, {"hr", "hrs", "std", "stunden"})) return "h";
  return seconds_of(word) ? word : "";
}

// "starttime" for "Start Time (UTC)".
std::string comparable_name(std::string_view name) {
  std::vector<std::string> words = words_of_name(name.substr(0, name.find_first_of("([")));
  if (words.size() > 1 && (is_among(words.back(), {"utc", "gmt"}) || !unit_named(words.back()).empty())) words.pop_back();
  return fmt::format("{}", fmt::join(words, ""));
}

// "start" for "Incident start". Other names stay as they are.
std::string_view without_subject(std::string_view name) {
  const std::vector<std::string> words = words_of_name(name);
  if (words.size() < 2 ||
      !is_among(words.front(), {"downtime", "outage", "incident", "impact", "problem", "prob", "event", "alert", "failure", "fault"}))
    return name;
  return name.substr(words.front().size());
}

// Whether a name means the length of an outage. "seconds_to_first_ack" does not.
bool names_length(std::string_view name) {
  const std::vector<std::string> words = words_of_name(name);
  const auto is_length = [](const std::string& word) {
    return is_among(word, {"duration", "downtime", "down", "length", "resolve", "ttr", "milliseconds", "seconds", "minutes", "hours", "dauer",
                           "ausfallzeit", "minuten", "stunden"});
  };
  const auto may_belong = [&](const std::string& word) {
    return is_length(word) || !unit_named(word).empty() ||
           is_among(word, {"time", "to", "in", "of", "outage", "incident", "total", "hh", "mm", "ss", "m"});
  };
  return std::any_of(words.begin(), words.end(), is_length) && std::all_of(words.begin(), words.end(), may_belong);
}

bool is_opsgenie(const std::vector<std::string>& names) { return find_column(names, "tinyId") < names.size(); }

}  // namespace

std::vector<std::string> usual_names(ColumnRole role) {
  switch (role) {
    case ColumnRole::start:
      return {"start",      "begin",      "impact_start_time", "started_at", "start_time", "start_at", "starts_at", "start_date",
              "started",    "began",      "begin_time",        "beginn",     "startzeit",  "von",      "opened_at", "opened",
              "created_on", "created_at", "created",           "date_time",  "date",       "datum",    "time"};
    case ColumnRole::end:
      return {"end",           "impact_mitigation_time",
              "ended_at",      "end_time",
              "end_at",        "ends_at",
              "end_date",      "ended",
              "ende",          "endzeit",
              "bis",           "resolved_at",
              "resolved_on",   "resolution_date",
              "recovery_time", "closed_at",
              "resolved",      "fixed",
              "closed"};
    case ColumnRole::length: return {"duration", "seconds_to_resolve", "downtime", "dauer"};
    case ColumnRole::machine:
      return {"element", "elements", "host",   "hosts", "hostname", "node", "nodes",  "node_name",
              "machine", "server",   "broker", "pod",   "instance", "vm",   "knoten", "rechner"};
    case ColumnRole::service:
      return {"components", "affected_products", "service_name", "service.summary", "service.name", "service", "services", "component", "monitor"};
    case ColumnRole::impact: return {"impact", "status_impact", "severity", "urgency", "priority"};
    case ColumnRole::cause: return {"cause", "ursache"};
    case ColumnRole::state: return {"status", "state", "event"};
    case ColumnRole::last_change: return {"last_status_change_at", "updated_at", "modified"};
    case ColumnRole::start_day: return {"start_date", "startdatum", "date", "datum", "day", "tag"};
    case ColumnRole::start_clock: return {"start_time", "startzeit", "time", "uhrzeit"};
    case ColumnRole::end_day: return {"end_date", "enddatum"};
    case ColumnRole::end_clock: return {"end_time", "endzeit"};
    case ColumnRole::sent:
      return {"sent", "sent_at", "start", "start_time", "started_at", "started", "timestamp", "date_time",
              "time", "zeit",    "begin", "ts",         "date",       "datum",   "uhrzeit"};
    case ColumnRole::latency: return {"elapsed", "latency", "response_time", "duration", "took", "dauer", "latenz"};
    case ColumnRole::answered:
      return {"end",          "end_time",  "ended_at",    "ended",    "finished_at", "finished", "finish",
              "completed_at", "completed", "received_at", "received", "stop",        "ende"};
    case ColumnRole::status_code: return {"status_code", "response_code", "http_status", "http_code", "grpc_status", "grpc_code", "code"};
    case ColumnRole::result: return {"result", "success", "outcome", "ok", "status", "ergebnis"};
    case ColumnRole::error: return {"error", "exception", "fehler"};
    case ColumnRole::client: return {"client", "client_id", "thread_name", "thread", "worker"};
  }
  return {};
}

std::vector<std::string> usual_columns(const std::vector<std::string>& names, ColumnRole role) {
  std::vector<std::string> usual = usual_names(role);
  std::transform(usual.begin(), usual.end(), usual.begin(), comparable_name);
  const auto rank_of = [&](std::string_view name) {
    if (role == ColumnRole::length) return names_length(name) ? std::size_t{0} : usual.size();
    const auto index_of = [&](std::string_view part) {
      return static_cast<std::size_t>(std::find(usual.begin(), usual.end(), comparable_name(part)) - usual.begin());
    };
    return role == ColumnRole::start || role == ColumnRole::end ? std::min(index_of(name), index_of(without_subject(name))) : index_of(name);
  };
  std::vector<std::pair<std::size_t, std::size_t>> ranked;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string_view name = names[i];
    const std::size_t dot = name.rfind('.');
    if (const std::size_t whole = rank_of(name); whole < usual.size())
      ranked.emplace_back(whole, i);
    else if (const std::size_t last = dot == std::string_view::npos ? usual.size() : rank_of(name.substr(dot + 1)); last < usual.size())
      ranked.emplace_back(usual.size() + last, i);
  }
  std::sort(ranked.begin(), ranked.end());
  std::vector<std::string> found;
  found.reserve(ranked.size());
  for (const auto& [rank, column] : ranked) found.push_back(names[column]);
  return found;
}

bool has_usual_times(const std::vector<std::string>& names) {
  const auto has = [&](ColumnRole role) { return !usual_columns(names, role).empty(); };
  const bool is_alert = has(ColumnRole::last_change) && (is_opsgenie(names) || find_column(names, "last_status_change_at") < names.size());
  return has(ColumnRole::start) && (has(ColumnRole::end) || has(ColumnRole::length) || is_alert || !opsgenie_length(names).empty());
}

std::string opsgenie_length(const std::vector<std::string>& names) {
  if (find_column(names, "report.closeTime") < names.size()) return "report.closeTime";
  const std::size_t column = find_column(names, "closeTime");
  return is_opsgenie(names) && column < names.size() ? names[column] : "";
}

std::string unit_in_name(std::string_view column) {
  const std::vector<std::string> words = words_of_name(column);
  if (words.empty()) return "";
  if (std::string last = unit_named(words.back()); !last.empty()) return last;
  // Elsewhere in a name, short words mean other things: "min_duration", "us_downtime".
  for (const std::string& word : words)
    if (is_among(word, {"millis", "milliseconds", "sec", "secs", "seconds", "mins", "minutes", "hrs", "hours", "days"})) return unit_named(word);
  return "";
}

std::string clock_unit_in_name(std::string_view column) {
  const std::vector<std::string> words = words_of_name(column);
  if (column.find(':') == std::string_view::npos || words.size() < 2) return unit_in_name(column);
  const std::string& first = words[words.size() - 2];
  return is_among(first, {"h", "hh", "hours", "std"}) ? "h" : is_among(first, {"m", "mm", "min", "minutes"}) ? "min" : "";
}

bool is_bare_number(std::string_view cell) { return !cell.empty() && cell.find_first_not_of("0123456789.,") == std::string_view::npos; }

std::string proposed(SettingStyle style, std::string_view option, std::string_view key, std::string_view value) {
  return style == SettingStyle::option ? fmt::format("'{} {}'", option, value) : fmt::format("'columns.{}: {}'", key, value);
}

std::string proposed_condition(SettingStyle style, std::string_view column, std::string_view value) {
  if (style == SettingStyle::option) {
    const std::string condition = shortened(column) + '=' + shortened(value);
    const char* quote = condition.find_first_of(" ()&;|") == std::string::npos ? "" : "\"";
    return fmt::format("'--where {0}{1}{0}'", quote, condition);
  }
  return fmt::format("'where: {{{}: {}}}'", shortened(column), shortened(value));
}

std::string proposed_element(SettingStyle style, std::string_view column) {
  return fmt::format(fmt::runtime(style == SettingStyle::option ? "'--column element={}'" : "'columns.element: {}'"), shortened(column));
}

}  // namespace nines::scenarios
