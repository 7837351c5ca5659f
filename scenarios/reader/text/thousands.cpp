#include "scenarios/reader/text/thousands.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view value_separators = " =<>,:[]{}'\"";

bool is_one_of_words(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// Whether the text is a number from 1.000 to 999.999 with three decimals.
bool looks_grouped(std::string_view number) {
  const std::size_t point = number.find('.');
  return point >= 1 && point <= 3 && number.size() == point + 4 && number.front() != '0' && number.rfind('.') == point;
}

// `unit` is the word after the number, and `key` may be a path.
bool is_load_count_or_money(std::string_view key, std::string_view unit) {
  if (is_one_of_words(key.substr(key.rfind('.') + 1), {"load", "peak", "processInstances", "appends", "budget", "running", "busiest-day"}))
    return true;
  const std::string one = '1' + std::string(unit);
  // Rates of faults are per week, month or year. In expectations, `nines advise` writes throughputs with three decimals.
  const bool is_frequent = key != "expect" && read_rate(one).value_or(0) > 1 / (2 * 86'400.0);
  return is_frequent || read_money(one).has_value() || unit.starts_with("tasks") || unit.starts_with("instances");
}

bool may_mean_thousands(std::string_view key, std::string_view number, std::string_view unit) {
  if (!looks_grouped(number) || unit.starts_with('%')) return false;
  const std::string_view factor = unit.substr(0, unit.find_first_of("/EU"));  // "2.500kEUR"
  const bool has_exponent = unit.size() > 1 && (unit[0] == 'e' || unit[0] == 'E') && (is_digit(unit[1]) || unit[1] == '-' || unit[1] == '+');
  if (has_exponent || is_one_of_words(factor, {"k", "K", "M", "million", "billion"})) return false;
  return number.back() == '0' || is_load_count_or_money(key, unit);
}

std::string thousands_warning(std::string_view number, std::string_view unit) {
  std::string whole(number), decimal(number.substr(0, number.find_last_not_of('0') + 1));
  std::erase(whole, '.');
  if (decimal.ends_with('.')) decimal.pop_back();
  const std::string reading = decimal == number ? "a decimal number" : fmt::format("{}{:.20}", decimal, unit);
  return fmt::format("{0}{1:.20} is read as {2}. If the point separates thousands, write {3}{1:.20}", number, unit, reading, whole);
}

void add_thousands_warnings(const Node& node, std::string_view key, Errors& warnings) {
  constexpr std::size_t most_warnings = 100;
  if (warnings.size() >= most_warnings) return;
  for (std::string& what : thousands_warnings(key, node.text)) warnings.push_back({node.place, std::move(what)});
  for (const Node& item : node.items) add_thousands_warnings(item, key, warnings);
  for (const Node::Entry& entry : node.entries)
    if (!is_one_of_words(entry.key, {"metadata", "name", "source", "labels", "title", "author"}))
      add_thousands_warnings(entry.value, entry.key, warnings);
}

}  // namespace

std::vector<std::string> thousands_warnings(std::string_view key, std::string_view text) {
  std::vector<std::string> warnings;
  if (text.find('.') == std::string_view::npos) return warnings;
  if (const auto money = read_money(text); money && !is_digit(text.front()) && text.front() != '-') {
    text.remove_prefix(text.find_first_of("0123456789"));  // The currency comes first.
    key = "budget";
  }
  while (!text.empty()) {
    const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
    text.remove_prefix(number.size());
    const std::size_t blanks = text.starts_with(' ') ? 1 : 0;
    const std::string_view unit = text.substr(0, text.find_first_of(value_separators, blanks));
    if (may_mean_thousands(key, number, unit.substr(blanks))) warnings.push_back(thousands_warning(number, unit == " " ? "" : unit));
    text.remove_prefix(std::min(text.find_first_of(value_separators), text.size()));
    if (!text.empty()) text.remove_prefix(1);
  }
  return warnings;
}

Errors thousands_warnings(const Node& root) {
  Errors warnings;
  add_thousands_warnings(root, "", warnings);
  return warnings;
}

}  // namespace nines::scenarios
