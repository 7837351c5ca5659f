#include "scenarios/reader/logs/log_numbers.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::size_t leading_digits(std::string_view text) { return static_cast<std::size_t>(std::ranges::find_if_not(text, is_digit) - text.begin()); }

// The bytes of a blank or an apostrophe before exactly three digits, as in "1 234". 0 for any other text.
std::size_t blank_before_thousands(std::string_view text) {
  for (const std::string_view blank : {" ", "'", "\xc2\xa0", "\xe2\x80\xaf", "\xe2\x80\x99", "\xa0"})
    if (text.starts_with(blank) && leading_digits(text.substr(blank.size())) == 3) return blank.size();
  return 0;
}

// A cell, split behind the number with which it begins.
struct LeadingNumber {
  std::string text;  // Digits, points and commas. Empty if the cell begins with something else.
  std::string_view rest;
};

LeadingNumber leading_number(std::string_view cell) {
  std::string text;
  while (const std::size_t digits = leading_digits(cell)) {
    text += cell.substr(0, digits);
    cell.remove_prefix(digits);
    if (cell.size() > 1 && (cell[0] == '.' || cell[0] == ',') && is_digit(cell[1])) {
      text += cell[0];
      cell.remove_prefix(1);
    } else {
      cell.remove_prefix(blank_before_thousands(cell));
    }
  }
  return {text, cell};
}

// Whether `mark` groups the thousands of a whole number. In India, the higher groups have two digits.
bool is_grouped_by(std::string_view whole, char mark) {
  const std::size_t first = leading_digits(whole);
  if (first > 3 || whole.starts_with('0')) return false;
  std::size_t digits = 0;
  for (whole.remove_prefix(first); whole.starts_with(mark); whole.remove_prefix(digits + 1)) {
    digits = leading_digits(whole.substr(1));
    if (digits != 2 && digits != 3) return false;
  }
  return whole.empty() && digits == 3;
}

char character_of(DecimalMark mark) { return mark == DecimalMark::point ? '.' : ','; }
DecimalMark other_than(DecimalMark mark) { return mark == DecimalMark::point ? DecimalMark::comma : DecimalMark::point; }

// Whether the number is well-formed if this is its decimal mark.
bool fits_mark(const LeadingNumber& number, DecimalMark mark) {
  const std::string_view text = number.text;
  const std::string_view whole = text.substr(0, text.find(character_of(mark)));
  const std::string_view decimals = text.substr(std::min(whole.size() + 1, text.size()));
  if (leading_digits(decimals) < decimals.size()) return false;
  if (leading_digits(whole) == whole.size()) return true;
  const bool has_exponent = number.rest.starts_with('e') || number.rest.starts_with('E');
  return !has_exponent && is_grouped_by(whole, character_of(other_than(mark)));
}

}  // namespace

void MarkEvidence::add(std::string_view cell, int line) {
  const LeadingNumber number = leading_number(cell);
  if (number.text.empty()) return;
  if (!unit) unit = number.rest;
  if (unit != number.rest) has_several_units = true;
  if (leading_digits(number.text) == number.text.size()) {
    if (leading_digits(cell) > 3) has_ungrouped = true;
    if (number.text.size() <= 3) ++small;
    return;
  }
  const bool fits_point = fits_mark(number, DecimalMark::point);
  const bool fits_comma = fits_mark(number, DecimalMark::comma);
  if (fits_point && !fits_comma) shows_point = true;
  if (fits_comma && !fits_point) shows_comma = true;
  if (!fits_point || !fits_comma || ++open > 1) return;
  first_open = number.text;
  first_open_line = line;
}

std::optional<DecimalMark> MarkEvidence::shown() const {
  if (shows_point == shows_comma) return std::nullopt;
  return shows_point ? DecimalMark::point : DecimalMark::comma;
}

DecimalMark MarkEvidence::as_fraction() const { return first_open.find(',') == std::string::npos ? DecimalMark::point : DecimalMark::comma; }

DecimalMark MarkEvidence::as_thousands() const { return other_than(as_fraction()); }

std::optional<DecimalMark> decimal_mark_of(const MarkEvidence& column, const MarkHints& hints) {
  if (column.shown()) return column.shown();
  if (column.open == 0) return DecimalMark::point;  // No cell depends on it.
  if (hints.given || column.shows_point) return hints.given;
  return hints.beside ? hints.beside : hints.usual;
}

std::string mark_question(const MarkEvidence& column, SettingStyle style) {
  const auto answer = [&](DecimalMark mark) { return proposed(style, "--decimal", "decimal", Enum<DecimalMark>::word(mark)); };
  return fmt::format("has the number {}: does its {} mark decimals or thousands? {}. Use {} for decimals, or {} for thousands", column.first_open,
                     Enum<DecimalMark>::word(column.as_fraction()),
                     column.shows_point ? "Other cells have both decimal points and decimal commas" : "No other cell shows it",
                     answer(column.as_fraction()), answer(column.as_thousands()));
}

std::string with_decimal_point(std::string_view cell, DecimalMark mark) {
  const LeadingNumber number = leading_number(cell);
  if (!fits_mark(number, mark)) mark = other_than(mark);
  if (!fits_mark(number, mark)) return std::string(cell);
  std::string text = number.text;
  std::erase(text, character_of(other_than(mark)));
  text += number.rest;
  // Later numbers, such as the seconds of "1m2,5s", are too small for thousands.
  for (std::size_t at = 1; at + 1 < text.size(); ++at)
    if (text[at] == ',' && is_digit(text[at - 1]) && is_digit(text[at + 1])) text[at] = '.';
  return text;
}

}  // namespace nines::scenarios
