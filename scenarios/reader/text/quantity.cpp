#include "scenarios/reader/text/quantity.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <system_error>
#include <utility>

#include "models/base/decimal.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"

namespace nines::scenarios {

namespace {

// Splits a text such as "2.5s" or "2.5 s" into its number and its unit. Empty if the text does not begin with a number.
struct Split {
  double number = 0;
  std::string_view unit;
};
std::optional<Split> number_and_unit(std::string_view text) {
  std::size_t end = 0;
  if (end < text.size() && (text[end] == '-' || text[end] == '+')) ++end;
  while (end < text.size() && (is_digit(text[end]) || text[end] == '.')) ++end;
  // An 'e' begins an exponent only if digits follow: "1e3s" has one, "1eur" has none.
  if (end < text.size() && (text[end] == 'e' || text[end] == 'E')) {
    std::size_t digits = end + 1;
    if (digits < text.size() && (text[digits] == '-' || text[digits] == '+')) ++digits;
    if (digits < text.size() && is_digit(text[digits])) {
      while (digits < text.size() && is_digit(text[digits])) ++digits;
      end = digits;
    }
  }
  const auto number = read_number(text.substr(0, end));
  if (!number) return std::nullopt;
  std::string_view unit = text.substr(end);
  if (unit.size() > 1 && unit.front() == ' ') unit.remove_prefix(1);
  return Split{*number, unit};
}

struct Unit {
  std::string_view name;
  double factor;
};

constexpr double day = 86400;
constexpr double year_s = 365.25 * day;
constexpr std::array<Unit, 28> durations{{{"ns", 1e-9},      {"us", 1e-6},       {"\xc2\xb5s", 1e-6},    {"ms", 1e-3},
                                          {"s", 1},          {"sec", 1},         {"second", 1},          {"seconds", 1},
                                          {"min", 60},       {"mins", 60},       {"minute", 60},         {"minutes", 60},
                                          {"h", 3600},       {"hr", 3600},       {"hour", 3600},         {"hours", 3600},
                                          {"d", day},        {"day", day},       {"days", day},          {"w", 7 * day},
                                          {"week", 7 * day}, {"weeks", 7 * day}, {"month", year_s / 12}, {"months", year_s / 12},
                                          {"y", year_s},     {"yr", year_s},     {"year", year_s},       {"years", year_s}}};
constexpr double kibi = 1024;
constexpr std::array<Unit, 22> sizes{{{"B", 1},
                                      {"kB", 1e3},
                                      {"KB", 1e3},
                                      {"MB", 1e6},
                                      {"GB", 1e9},
                                      {"TB", 1e12},
                                      {"PB", 1e15},
                                      {"k", 1e3},
                                      {"M", 1e6},
                                      {"G", 1e9},
                                      {"T", 1e12},
                                      {"P", 1e15},
                                      {"Ki", kibi},
                                      {"Mi", kibi* kibi},
                                      {"Gi", kibi* kibi* kibi},
                                      {"Ti", kibi* kibi* kibi* kibi},
                                      {"Pi", kibi* kibi* kibi* kibi* kibi},
                                      {"KiB", kibi},
                                      {"MiB", kibi* kibi},
                                      {"GiB", kibi* kibi* kibi},
                                      {"TiB", kibi* kibi* kibi* kibi},
                                      {"PiB", kibi* kibi* kibi* kibi* kibi}}};

template <std::size_t N>
std::optional<double> factor_of(const std::array<Unit, N>& units, std::string_view name) {
  const auto found = std::find_if(units.begin(), units.end(), [&](const Unit& unit) { return unit.name == name; });
  if (found == units.end()) return std::nullopt;
  return found->factor;
}

// Reads several numbers with units that become smaller, such as "4h 30m" or "1 day 2 hours". Next to weeks, days, hours or seconds, "m" is minutes.
std::optional<double> read_sum_of_seconds(std::string_view text) {
  double sum = 0, last = 0;
  std::size_t parts = 0;
  bool has_m = false, has_months = false;
  while (!text.empty()) {
    const std::size_t digits = std::min(text.find_first_not_of("0123456789."), text.size());
    const auto number = read_number(text.substr(0, digits));
    text.remove_prefix(digits);
    if (text.size() > 1 && text.front() == ' ') text.remove_prefix(1);
    const std::size_t letters = std::min(text.find_first_of("0123456789. "), text.size());
    const std::string_view name = text.substr(0, letters);
    text.remove_prefix(letters);
    const auto unit = name == "m" ? 60 : seconds_of(name);
    if (!number || !unit || (parts > 0 && *unit >= last)) return std::nullopt;
    if (text.size() > 1 && text.front() == ' ') text.remove_prefix(1);
    has_m = has_m || name == "m";
    has_months = has_months || *unit > 7 * day;
    sum += *number * *unit;
    last = *unit;
    ++parts;
  }
  if (parts < 2 || (has_m && has_months)) return std::nullopt;
  return sum;
}

// Removes the code or sign of a currency from either end of an amount, and returns the code.
std::optional<std::string> cut_currency(std::string_view& text) {
  using Spelling = std::pair<std::string_view, std::string_view>;
  if (text.empty()) return std::nullopt;
  const std::string_view first = text.substr(0, 3);
  const std::string_view last = text.substr(text.size() - first.size());
  for (const auto& [sign, code] : {Spelling{last, last}, {first, first}, {"€", "EUR"}, {"$", "USD"}, {"£", "GBP"}}) {
    if (code.size() != 3 || !std::ranges::all_of(code, [](char c) { return c >= 'A' && c <= 'Z'; })) continue;
    if (text.ends_with(sign)) {
      text.remove_suffix(sign.size());
      if (text.ends_with(' ')) text.remove_suffix(1);
      return std::string(code);
    }
    if (text.starts_with(sign)) {
      text.remove_prefix(sign.size());
      if (text.starts_with(' ')) text.remove_prefix(1);
      return std::string(code);
    }
  }
  return std::nullopt;
}

// In millionths. A plain number is exact; "4,000" and "4k" are read like a load.
std::optional<std::int64_t> read_amount_of_money(std::string_view text) {
  constexpr double most = 1e12;
  if (text.find_first_not_of("-+0123456789.eE") == std::string_view::npos) return cost::read_millionths(text);
  const auto count = read_count(text);
  if (!count || std::abs(*count) > most) return std::nullopt;
  return std::llround(*count * 1e6);
}

}  // namespace

std::optional<double> read_number(std::string_view text) {
  std::string_view digits = text;
  if (!digits.empty() && (digits.front() == '-' || digits.front() == '+')) digits.remove_prefix(1);
  if (digits.empty() || !is_digit(digits.front())) return std::nullopt;
  if (digits.size() > 1 && digits[0] == '0' && is_digit(digits[1])) return std::nullopt;
  if (!text.empty() && text.front() == '+') text.remove_prefix(1);
  return parse_double(text);
}

std::optional<std::int64_t> read_whole(std::string_view text) {
  const std::string_view digits = !text.empty() && text.front() == '-' ? text.substr(1) : text;
  if (digits.empty() || !std::all_of(digits.begin(), digits.end(), is_digit)) return std::nullopt;
  if (digits.size() > 1 && digits.front() == '0') return std::nullopt;
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

std::optional<double> seconds_of(std::string_view unit) { return factor_of(durations, unit); }

std::optional<double> read_seconds(std::string_view text) {
  const auto parts = number_and_unit(text);
  if (!parts) return std::nullopt;
  const auto unit = seconds_of(parts->unit);
  if (!unit) return read_sum_of_seconds(text);
  return parts->number * *unit;
}

std::optional<double> read_rate(std::string_view text) {
  const auto parts = number_and_unit(text);
  if (!parts || parts->unit.empty() || parts->unit.front() != '/') return std::nullopt;
  const auto unit = seconds_of(parts->unit.substr(1));
  if (!unit) return std::nullopt;
  return parts->number / *unit;
}

std::optional<double> read_bytes(std::string_view text) {
  const auto parts = number_and_unit(text);
  if (!parts) return std::nullopt;
  const auto unit = factor_of(sizes, parts->unit);
  if (!unit) return std::nullopt;
  return parts->number * *unit;
}

std::optional<double> read_fraction(std::string_view text) {
  const auto parts = number_and_unit(text);
  if (!parts) return std::nullopt;
  if (parts->unit.empty()) return parts->number;
  if (parts->unit == "%") return parts->number / 100;
  return std::nullopt;
}

std::optional<double> read_byte_rate(std::string_view text) {
  if (text.size() < 3 || text.substr(text.size() - 2) != "/s") return std::nullopt;
  text.remove_suffix(2);
  if (const auto bytes = read_bytes(text)) return bytes;
  if (text.size() < 4 || text.substr(text.size() - 3) != "bit") return std::nullopt;
  text.remove_suffix(3);
  const auto bits = read_bytes(std::string(text) + 'B');
  if (!bits) return std::nullopt;
  return *bits / 8;
}

std::optional<MoneyPer> read_money(std::string_view text) {
  std::string per;
  for (const std::string_view separator : {" / ", "/", " per ", " an ", " a "}) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) continue;
    per = text.substr(at + separator.size());
    if (!seconds_of(per)) return std::nullopt;
    text = text.substr(0, at);
    break;
  }
  const auto currency = cut_currency(text);
  const auto amount = currency ? read_amount_of_money(text) : std::nullopt;
  if (!amount) return std::nullopt;
  return MoneyPer{.money = {*amount, *currency}, .per = per};
}

std::optional<cost::Money> read_hourly_money(std::string_view text) {
  constexpr double hour_s = 3600, most = 9e12;
  const auto read = read_money(text);
  const double unit_s = read ? seconds_of(read->per).value_or(0) : 0;
  if (unit_s < 1 || unit_s > hour_s) return std::nullopt;
  if (std::abs(cost::value_of(read->money.micros)) * hour_s / unit_s > most) return std::nullopt;
  return cost::Money{read->money.micros * std::llround(hour_s / unit_s), read->money.currency};
}

std::string money_pattern(std::string_view units) {
  const std::string amount = "[0-9][0-9.,_' ]*(k|K|M|million|billion)?", currency = "([A-Z]{3}|€|£|[$])";
  return "(" + amount + " ?" + currency + '|' + currency + " ?" + amount + ")((/| / | per | an? )(" + std::string(units) + "))";
}

}  // namespace nines::scenarios
