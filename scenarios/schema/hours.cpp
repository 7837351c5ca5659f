#include "scenarios/schema/hours.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

constexpr std::array<std::string_view, 7> weekdays{"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

// "8" or "08:00"
std::optional<int> read_full_hour(std::string_view text) {
  if (text.ends_with(":00")) text.remove_suffix(3);
  if (text.empty() || text.size() > 2 || text.find_first_not_of("0123456789") != std::string_view::npos) return std::nullopt;
  return std::stoi(std::string(text));
}

}  // namespace

std::optional<failure::Shift> read_hours(std::string_view text) {
  std::string plain;
  for (const char c : text)
    if (c != ' ' && c != ',') plain += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  constexpr std::string_view dash = "–", first_day = "mon-";
  for (std::size_t at = plain.find(dash); at != std::string::npos; at = plain.find(dash, at)) plain.replace(at, dash.size(), 1, '-');
  if (plain == "8x5") return failure::Shift{.days = 5, .from_hour = 9, .to_hour = 17};
  if (plain == "12x5") return failure::Shift{.days = 5, .from_hour = 7, .to_hour = 19};
  if (plain == "16x7") return failure::Shift{.days = 7, .from_hour = 6, .to_hour = 22};
  if (plain == "24x5") return failure::Shift{.days = 5};
  if (plain == "24x7") return failure::Shift{};
  if (!plain.starts_with(first_day)) return std::nullopt;
  std::string_view rest = std::string_view(plain).substr(first_day.size());
  const auto last_day = std::ranges::find(weekdays, rest.substr(0, 3));
  if (last_day == weekdays.end()) return std::nullopt;
  rest.remove_prefix(last_day->size());
  const std::size_t until = rest.find('-');
  if (until == std::string_view::npos) return std::nullopt;
  const std::optional<int> from = read_full_hour(rest.substr(0, until)), to = read_full_hour(rest.substr(until + 1));
  if (!from || !to || *from >= *to || *to > 24) return std::nullopt;
  return failure::Shift{.days = static_cast<int>(last_day - weekdays.begin()) + 1, .from_hour = *from, .to_hour = *to};
}

std::string hours_text(const failure::Shift& hours) {
  const std::string last_day(weekdays.at(static_cast<std::size_t>(hours.days - 1)));
  return fmt::format("Mon-{} {}-{}", analysis::capitalized(last_day), hours.from_hour, hours.to_hour);
}

}  // namespace nines::scenarios
