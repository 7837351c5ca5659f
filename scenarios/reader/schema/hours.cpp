#include "scenarios/reader/schema/hours.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

constexpr std::array<std::string_view, 7> weekdays{"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"};

// In lower case, without blanks, and with a hyphen in each range.
std::string plain_hours(std::string_view text) {
  using Spelling = std::pair<std::string_view, std::string_view>;
  constexpr Spelling spellings[] = {{" to ", "-"},       {"–", "-"}, {"×", "x"},  {"/", "x"},       {"*", "x"},
                                    {" ", ""},           {",", ""},  {":00", ""}, {"x7x365", "x7"}, {"weekdays", "mon-fri"},
                                    {"daily", "mon-sun"}};
  std::string plain = lowered(text);
  for (const auto& [written, meant] : spellings)
    for (std::size_t at = plain.find(written); at != std::string::npos; at = plain.find(written, at + meant.size()))
      plain.replace(at, written.size(), meant);
  return plain;
}

std::optional<int> read_two_digits(std::string_view text) {
  if (text.empty() || text.size() > 2 || text.find_first_not_of("0123456789") != std::string_view::npos) return std::nullopt;
  return std::stoi(std::string(text));
}

// "8", "08" or "8am"
std::optional<int> read_full_hour(std::string_view text) {
  if (!text.ends_with("am") && !text.ends_with("pm")) return read_two_digits(text);
  const std::optional<int> hour = read_two_digits(text.substr(0, text.size() - 2));
  if (!hour || *hour < 1 || *hour > 12) return std::nullopt;
  return *hour % 12 + (text.ends_with("pm") ? 12 : 0);
}

std::optional<int> read_weekday(std::string_view text) {
  for (std::size_t day = 0; day < weekdays.size() && text.size() >= 2; ++day)
    if (weekdays[day].starts_with(text)) return static_cast<int>(day);
  return std::nullopt;
}

std::optional<std::pair<int, int>> read_both(std::string_view text, char separator, std::optional<int> (*read)(std::string_view)) {
  const std::size_t at = text.find(separator);
  if (at == std::string_view::npos) return std::nullopt;
  const std::optional<int> first = read(text.substr(0, at)), second = read(text.substr(at + 1));
  if (!first || !second) return std::nullopt;
  return std::pair(*first, *second);
}

// "9x5" or "5x9". The hours lie around 13:00, and begin before 6:00 only if they would otherwise pass midnight.
std::optional<failure::Shift> shift_by_size(int hours, int days) {
  if (days > 7) std::swap(hours, days);
  if (hours < 1 || hours > 24 || days < 1 || days > 7) return std::nullopt;
  const int from = std::min(24 - hours, std::max(6, 13 - (hours + 1) / 2));
  return failure::Shift{.days = days, .from_hour = from, .to_hour = from + hours};
}

}  // namespace

std::optional<failure::Shift> read_hours(std::string_view text) {
  const std::string plain = plain_hours(text);
  if (const auto size = read_both(plain, 'x', read_two_digits)) return shift_by_size(size->first, size->second);
  const std::size_t digit = std::min(plain.size(), plain.find_first_of("0123456789"));
  const auto days = read_both(plain.substr(0, digit), '-', read_weekday);
  const auto hours = read_both(plain.substr(digit), '-', read_full_hour);
  if (!days || !hours) return std::nullopt;
  const int to = hours->second == 0 ? 24 : hours->second;
  if (hours->first >= to || to > 24) return std::nullopt;
  const int count = (days->second - days->first + 7) % 7 + 1;
  return failure::Shift{.days = count, .from_hour = hours->first, .to_hour = to, .first_day = count == 7 ? 0 : days->first};
}

std::string hours_text(const failure::Shift& hours) {
  const auto name = [](int day) { return analysis::capitalized(std::string(weekdays.at(static_cast<std::size_t>(day % 7)).substr(0, 3))); };
  return fmt::format("{}-{} {}-{}", name(hours.first_day), name(hours.first_day + hours.days - 1), hours.from_hour, hours.to_hour);
}

}  // namespace nines::scenarios
