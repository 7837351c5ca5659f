// Reads one date of a log as it is written. Only the other dates of the log can show which of its numbers is the day.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

#include "models/base/time.hpp"

namespace nines::scenarios {

// A date as it is written: three numbers whose order the log must show, and a time of day.
struct WrittenDate {
  struct Part {
    int value = 0;
    std::size_t digits = 0;  // 0 for the name of a month.
  };
  std::array<Part, 3> parts;
  char separator = '-';  // 'a' if the month has a name.
  Duration time_of_day{0};
  std::optional<Duration> offset;

  bool is_clear() const { return parts[0].digits == 4; }  // It begins with its year, and no one writes the day next.
};

// Empty if the text is no date, with or without a time of day. A day of the week before it is ignored.
std::optional<WrittenDate> read_date(std::string_view text);

// Spreadsheets number days from 1899-12-30.
inline constexpr double day_number_of_1970 = 25569, day_number_of_2100 = 73050;
constexpr bool is_day_number(double number) { return number >= day_number_of_1970 && number < day_number_of_2100; }

}  // namespace nines::scenarios
