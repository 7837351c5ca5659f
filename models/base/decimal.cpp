#include "models/base/decimal.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <limits>
#include <string>

namespace nines {
namespace {

// Removes the digits at the start of the text and returns them.
std::string_view take_digits(std::string_view& text) {
  const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
  text.remove_prefix(digits.size());
  return digits;
}

// Removes the first character of the text if it is one of the given ones.
bool take_one_of(std::string_view& text, std::string_view characters) {
  if (text.empty() || characters.find(text.front()) == std::string_view::npos) return false;
  text.remove_prefix(1);
  return true;
}

// The exponent of a text such as "e-3", and 0 for an empty text.
std::optional<std::int64_t> decimal_exponent(std::string_view text) {
  if (text.empty()) return 0;
  if (!take_one_of(text, "eE")) return std::nullopt;
  const std::int64_t sign = text.starts_with('-') ? -1 : 1;
  take_one_of(text, "+-");
  const std::string_view digits = take_digits(text);
  if (digits.empty() || !text.empty()) return std::nullopt;
  constexpr std::int64_t beyond_any_double = 1'000'000'000'000;
  std::int64_t exponent = 0;
  for (const char digit : digits) exponent = std::min(exponent * 10 + (digit - '0'), beyond_any_double);
  return sign * exponent;
}

// "inf", "infinity", "nan" or "nan(payload)", in any case.
std::optional<double> named_double(std::string_view text) {
  std::string word(text);
  for (char& c : word)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  if (word == "inf" || word == "infinity") return std::numeric_limits<double>::infinity();
  const bool has_payload =
      word.starts_with("nan(") && word.ends_with(')') && word.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_", 4) == word.size() - 1;
  if (word == "nan" || has_payload) return std::numeric_limits<double>::quiet_NaN();
  return std::nullopt;
}

std::optional<double> unsigned_double(std::string_view text) {
  std::string_view rest = text;
  std::string digits(take_digits(rest));
  const std::string_view fraction = take_one_of(rest, ".") ? take_digits(rest) : std::string_view();
  digits += fraction;
  if (digits.empty()) return named_double(text);
  const auto exponent = decimal_exponent(rest);
  if (!exponent) return std::nullopt;
  if (digits.find_first_not_of('0') == std::string::npos) return 0.0;
  // The locale decides which decimal point strtod expects, so it gets none: 1.25 becomes 125e-2.
  digits += 'e';
  digits += std::to_string(*exponent - static_cast<std::int64_t>(fraction.size()));
  const double value = std::strtod(digits.c_str(), nullptr);
  if (value == 0 || std::isinf(value)) return std::nullopt;
  return value;
}

}  // namespace

std::optional<double> parse_double(std::string_view text) {
  if (!take_one_of(text, "-")) return unsigned_double(text);
  const auto value = unsigned_double(text);
  if (!value) return std::nullopt;
  return -*value;
}

}  // namespace nines
