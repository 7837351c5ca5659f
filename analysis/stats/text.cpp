#include "analysis/stats/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <utility>

#include "models/base/characters.hpp"
#include "models/base/decimal.hpp"

namespace nines::analysis {
namespace {

template <class... Format>
std::string convert(double value, Format... format) {
  std::array<char, 400> buffer{};  // The largest double has 309 digits before its point.
  const auto end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, format...).ptr;
  return {buffer.data(), end};
}

bool is_number(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  if (text.ends_with('%')) text.remove_suffix(1);
  return parse_double(text).has_value();
}

// Whether a spreadsheet takes a cell with this text for a formula. Some also convert the wide forms of these characters.
bool is_formula(std::string_view text) {
  for (const std::string_view begin : {"=", "@", "+", "-", "\xef\xbc\x9d", "\xef\xbc\xa0", "\xef\xbc\x8b", "\xef\xbc\x8d"})
    if (text.starts_with(begin)) return text.size() > 1 && !is_number(text);
  return false;
}

// Puts an apostrophe in front of formulas, as OWASP recommends ("CSV Injection"): spreadsheets then take them for text. Where the semicolon separates
// columns, it begins a new cell in the middle of a text.
std::string without_formulas(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(';'), text.size());
    const std::size_t begin = std::min(text.find_first_not_of(" \""), text.size());
    if (begin < end && is_formula(text.substr(begin, end - begin))) out += '\'';
    out += text.substr(0, end);
    if (end < text.size()) out += ';';
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

}  // namespace

std::string fixed(double value, int decimals) { return convert(value, std::chars_format::fixed, decimals); }

std::string shortest(double value) { return convert(value); }

std::string ungrouped(double value, int digits) {
  if (value == 0) return "0";
  if (!std::isfinite(value)) return shortest(value);
  const std::string scientific = convert(value, std::chars_format::scientific, digits - 1);
  const int exponent = std::stoi(scientific.substr(scientific.find('e') + 1));  // After rounding: 9.99 to two digits is 10.
  std::string number = fixed(value, std::max(0, digits - 1 - exponent));
  if (number.find('.') == std::string::npos) return number;
  number.erase(number.find_last_not_of('0') + 1);
  if (number.back() == '.') number.pop_back();
  return number;
}

std::string significant(double value, int digits) {
  if (value > 0 && value < 1e-12) return "almost 0";
  if (value < 0 && value > -1e-12) return "0";
  std::string number = ungrouped(value, digits);
  const std::size_t sign = number.starts_with('-') ? 1 : 0;
  for (std::size_t at = std::min(number.find('.'), number.size()); at > sign + 3; at -= 3) number.insert(at - 3, 1, ',');
  return number;
}

std::string grouped(std::uint64_t value) {
  std::string text = std::to_string(value);
  for (std::size_t at = text.size(); at > 3; at -= 3) text.insert(at - 3, 1, ',');
  return text;
}

std::string counted(std::uint64_t number, std::string_view plural) {
  if (number == 1) plural.remove_suffix(plural.ends_with("sses") ? 2 : 1);
  return grouped(number) + ' ' + std::string(plural);
}

std::string human_time(double seconds, int digits) {
  static constexpr std::array<std::pair<double, const char*>, 4> units{{{86400 * 2, " days"}, {3600 * 2, " h"}, {120, " min"}, {1, " s"}}};
  static constexpr std::array<double, 4> lengths{86400, 3600, 60, 1};
  for (std::size_t u = 0; u < units.size(); ++u) {
    if (std::fabs(seconds) < units[u].first) continue;
    const double value = seconds / lengths[u];
    // Only seconds get more than one decimal.
    return significant(value, lengths[u] > 1 ? std::min(digits, std::fabs(value) < 10 ? 2 : 3) : digits) + units[u].second;
  }
  if (seconds == 0) return "0 s";
  return significant(seconds * 1e3, digits) + " ms";
}

std::string csv_field(std::string_view raw) {
  std::string text = without_formulas(safe_line(raw, ' '));
  if (text.find_first_of(",\"") == std::string::npos) return text;
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"') quoted += '"';
    quoted += c;
  }
  return quoted + '"';
}

}  // namespace nines::analysis
