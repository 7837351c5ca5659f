// Reads the times of a log of outages as people and spreadsheets write them, such as "31.12.2025 14:30" and "12/31/2025 2:30 PM".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/result.hpp"
#include "models/base/time.hpp"
#include "scenarios/reader/text/codecs.hpp"

namespace nines::scenarios {

// How a log writes its times. `day_numbers` are those of spreadsheets: 45296 is 2024-01-05. From `seconds` on, times are numbers of this unit
// since any instant.
enum class Dates : std::uint8_t { day_first, month_first, year_first, day_numbers, seconds, milliseconds, minutes, hours, days };
template <>
struct Words<Dates> {
  using enum Dates;
  static constexpr std::pair<const char*, Dates> words[] = {{"day-first", day_first},
                                                            {"month-first", month_first},
                                                            {"year-first", year_first},
                                                            {"day-numbers", day_numbers},
                                                            {"seconds", seconds},
                                                            {"milliseconds", milliseconds},
                                                            {"minutes", minutes},
                                                            {"hours", hours},
                                                            {"days", days}};
};

// The character before the decimals of a log's numbers. The other one groups thousands.
enum class DecimalMark : std::uint8_t { point, comma };
template <>
struct Words<DecimalMark> {
  using enum DecimalMark;
  static constexpr std::pair<const char*, DecimalMark> words[] = {{"point", point}, {"comma", comma}};
};

// Which cells of a log its errors and warnings may quote. With `harmless`, they quote only times and short
// words, because the file may turn out to be something else than a log, and may contain secrets.
enum class CellQuoting : std::uint8_t { all, harmless };

struct LogTime {
  std::string text;
  std::string column;  // Names the time in errors.
  int line = 0;
  CellQuoting quoting = CellQuoting::all;
};

// Reads all times of a log together, because one date may show how the others are written: in a log with 12/31/2025, 03/04/2025 is in March. Returns
// them as time since 1970, or in the log's own seconds. A time without an offset is taken as it is. `mark` applies to times that are numbers.
// Without `dates`, it fails if the times could mean something else. The error then names the setting: `dates_key` is "--dates " or "dates: ".
Result<std::vector<Duration>> read_times(const std::vector<LogTime>& times, const std::string& file, std::optional<Dates> dates, DecimalMark mark,
                                         const std::string& dates_key);

// Reads a single time that needs no other time to be understood, because it begins with its year: "2025-12-31 14:30".
std::optional<Duration> read_clear_time(std::string_view text);

// Reads a time of day without a date, such as "14:30:05.120" or "2:30 PM", as the time since midnight.
std::optional<Duration> read_time_of_day(std::string_view text);

// Reads a length such as "38m", "4h 30m", "1 day 2:30:00", "4:30:00" or "PT4H30M". Its numbers have decimal points and no thousands separators.
// Empty if the text could mean something else, such as "4:30" or "1M".
std::optional<Duration> read_length(std::string_view text);

}  // namespace nines::scenarios
