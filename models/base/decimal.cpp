#include "models/base/decimal.hpp"

#include <cmath>

#include <fast_float/fast_float.h>

namespace nines {

std::optional<double> parse_double(std::string_view text) {
  double value = 0;
  const auto [end, error] = fast_float::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  // fast_float 3 reports no number that is out of range.
  const bool has_digits = text.substr(0, text.find_first_of("eE")).find_first_of("123456789") != std::string_view::npos;
  if (has_digits && (value == 0 || std::isinf(value))) return std::nullopt;
  return value;
}

}  // namespace nines
