// Reads quantities as people write them: "2.5s", "0.15/year", "64Gi", "99.95%", "1500 USD". A quantity must have its unit.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "models/base/time.hpp"
#include "models/cost/money.hpp"

namespace nines::scenarios {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }  // Independent of the locale.

// Reads a text that is a decimal number as a whole. Numbers with leading zeros are refused, because other YAML readers take them for octal numbers.
// Hexadecimal numbers and infinity are refused too.
std::optional<double> read_number(std::string_view text);
std::optional<std::int64_t> read_whole(std::string_view text);

// The length of a unit of time in seconds: "ms", "min", "days", "year" = 365.25 days, "month" = a twelfth of a year. Empty for an unknown unit. "m"
// is unknown, because it could mean minutes or months.
std::optional<double> seconds_of(std::string_view unit);

std::optional<double> read_seconds(std::string_view text);    // Seconds, from "2.5s", "3days" or "4h 30m". The caller rounds to nanoseconds.
std::optional<double> read_rate(std::string_view text);       // A rate per second, from "0.15/year" or "100/s".
std::optional<double> read_bytes(std::string_view text);      // Bytes, from "64Gi", "0.5KiB" or "32GB".
std::optional<double> read_byte_rate(std::string_view text);  // Bytes per second, from "125MB/s" or "10Gbit/s".
std::optional<double> read_fraction(std::string_view text);   // A fraction of 1, from "99.95%" or "0.15". The caller checks its range.

// An amount of money such as "1500 USD", or an amount for each unit of time such as "5000 USD/h". It is exact: more than six decimals are refused.
struct MoneyPer {
  cost::Money money;
  std::string per;  // The unit of time: "h" for "5000 USD/h"; empty if there is none.
};
std::optional<MoneyPer> read_money(std::string_view text);  // Also "4,000 EUR", "4k EUR" and "€4000". "$" is USD.
// Converts an amount for a second or a minute. One for a day is refused: a business day may have any number of hours.
std::optional<cost::Money> read_hourly_money(std::string_view text);
// For a JSON Schema, without anchors. It ends with the group for the unit of time, such as "month|year".
std::string money_pattern(std::string_view units);

}  // namespace nines::scenarios
