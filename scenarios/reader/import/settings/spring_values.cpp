#include "scenarios/reader/import/settings/spring_values.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

using SpringUnit = std::pair<std::string_view, double>;

std::optional<double> with_spring_unit(std::string_view text, std::span<const SpringUnit> units) {
  const std::size_t end = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto number = read_whole(text.substr(0, end));
  const auto unit = std::find_if(units.begin(), units.end(), [&](const SpringUnit& one) { return one.first == text.substr(end); });
  if (!number || unit == units.end()) return std::nullopt;
  return static_cast<double>(*number) * unit->second;
}

// The part of an ISO 8601 duration after its "p", in lower case: "1dt2h30m".
std::optional<double> iso_seconds(std::string_view text) {
  std::optional<double> sum;
  bool is_time = false;
  while (!text.empty()) {
    if (text.front() == 't' && !is_time) {
      is_time = true;
      text.remove_prefix(1);
    }
    const std::size_t end = text.find_first_of(is_time ? "hms" : "d");
    const auto number = end == std::string_view::npos ? std::nullopt : read_number(text.substr(0, end));
    if (!number || *number < 0) return std::nullopt;
    sum = sum.value_or(0) + *number * (text[end] == 'd' ? 86'400 : text[end] == 'h' ? 3600 : text[end] == 'm' ? 60 : 1);
    text.remove_prefix(end + 1);
  }
  return sum;
}

std::vector<std::string_view> cron_parts(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find(separator));
    if (!part.empty()) parts.push_back(part);
    text.remove_prefix(std::min(text.size(), part.size() + 1));
  }
  return parts;
}

std::optional<std::int64_t> cron_number(std::string_view text) {
  constexpr std::array<std::string_view, 7> days{"mon", "tue", "wed", "thu", "fri", "sat", "sun"};
  if (const auto day = std::find(days.begin(), days.end(), text); day != days.end()) return day - days.begin() + 1;
  return read_whole(text.size() == 2 && text.front() == '0' ? text.substr(1) : text);
}

// The values from 0 to `most` that a field such as "*/15" or "1-5,7" allows. Empty if the field is wrong.
std::vector<std::int64_t> cron_values(std::string_view field, std::int64_t most) {
  std::vector<std::int64_t> values;
  for (const std::string_view part : cron_parts(field, ',')) {
    const std::size_t slash = part.find('/');
    const std::string_view range = part.substr(0, slash);
    const std::size_t dash = range.find('-');
    const bool is_all = range == "*" || range == "?", has_step = slash != std::string_view::npos;
    const auto step = has_step ? read_whole(part.substr(slash + 1)) : 1;
    const auto first = is_all ? 0 : cron_number(range.substr(0, dash));
    const auto last = dash != std::string_view::npos ? cron_number(range.substr(dash + 1)) : is_all || has_step ? most : first;
    if (!step || !first || !last || *step < 1 || *step > 60 || *first < 0 || *last > most) return {};
    for (std::int64_t value = *first; value <= *last; value += *step) values.push_back(value);
  }
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
  return values;
}

std::optional<double> cron_seconds(std::string_view text) {
  constexpr std::int64_t week = 7 * 86'400;
  const std::vector<std::string_view> fields = cron_parts(text, ' ');
  if (fields.size() != 6 || (fields[3] != "*" && fields[3] != "?") || fields[4] != "*") return std::nullopt;
  const auto seconds = cron_values(fields[0], 59), minutes = cron_values(fields[1], 59), hours = cron_values(fields[2], 23);
  std::vector<std::int64_t> times;
  for (const std::int64_t day : cron_values(fields[5], 7))  // Sunday is both 0 and 7.
    for (const std::int64_t hour : hours)
      for (const std::int64_t minute : minutes) times.push_back(((day % 7 * 24 + hour) * 60 + minute) * 60);
  if (times.empty() || seconds.empty()) return std::nullopt;
  std::sort(times.begin(), times.end());
  std::int64_t longest = times.front() + week - times.back();
  for (std::size_t i = 1; i < times.size(); ++i) longest = std::max(longest, times[i] - times[i - 1]);
  longest -= seconds.back() - seconds.front();
  for (std::size_t i = 1; i < seconds.size(); ++i) longest = std::max(longest, seconds[i] - seconds[i - 1]);
  return static_cast<double>(longest);
}

}  // namespace

// Spring Boot's reference, Externalized Configuration: Converting Durations, Converting Data Sizes.
std::optional<double> spring_seconds(std::string_view text) {
  static constexpr SpringUnit units[] = {{"ns", 1e-9}, {"us", 1e-6}, {"ms", 1e-3}, {"", 1e-3}, {"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86'400}};
  const std::string word = lowered(text);
  return word.starts_with('p') ? iso_seconds(std::string_view(word).substr(1)) : with_spring_unit(word, units);
}

std::optional<double> spring_bytes(std::string_view text) {
  static constexpr SpringUnit units[] = {{"", 1}, {"B", 1}, {"KB", 0x1p10}, {"MB", 0x1p20}, {"GB", 0x1p30}, {"TB", 0x1p40}};
  return with_spring_unit(text, units);
}

std::optional<bool> spring_flag(std::string_view text) {
  const std::string word = lowered(text);
  if (word == "true" || word == "on" || word == "yes" || word == "1") return true;
  if (word == "false" || word == "off" || word == "no" || word == "0") return false;
  return std::nullopt;
}

std::optional<double> schedule_seconds(std::string_view text) {
  const std::string word = lowered(text);
  if (word == "@hourly") return 3600;
  if (word == "@daily" || word == "@midnight") return 86'400;
  if (word == "@weekly") return 7 * 86'400;
  return word.starts_with('p') ? spring_seconds(word) : cron_seconds(word);
}

}  // namespace nines::scenarios
