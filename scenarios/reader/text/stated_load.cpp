#include "scenarios/reader/text/detail/stated_load.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string_view without_outer_blanks(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  return text;
}

// Removes `suffix`, and returns whether the text had it.
bool cut_suffix(std::string_view& text, std::string_view suffix) {
  if (!text.ends_with(suffix)) return false;
  text = without_outer_blanks(text.substr(0, text.size() - suffix.size()));
  return true;
}

// Removes separators between groups of three digits. Any other comma is an error, because it may be a decimal point.
std::optional<std::string> without_separators(std::string_view text) {
  std::string digits;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (std::string_view(", _'").find(text[at]) == std::string_view::npos) {
      digits += text[at];
      continue;
    }
    const std::size_t end = std::min(text.size(), text.find_first_not_of("0123456789", at + 1));
    if (digits.empty() || digits == "0" || digits.find('.') != std::string::npos || end - at != 4) return std::nullopt;
  }
  return digits;
}

}  // namespace

std::string StatedLoad::text() const { return fmt::format("{}{}/{}", count, counts_tasks ? " tasks" : counts_bytes ? "B" : "", unit); }

std::optional<double> read_count(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, double>, 5> factors{{{"million", 1e6}, {"billion", 1e9}, {"k", 1e3}, {"K", 1e3}, {"M", 1e6}}};
  text = without_outer_blanks(text);
  const auto factor = std::find_if(factors.begin(), factors.end(), [&](const auto& one) { return cut_suffix(text, one.first); });
  const auto digits = without_separators(text);
  const auto number = digits ? read_number(*digits) : std::nullopt;
  if (!number || !std::isfinite(*number)) return std::nullopt;
  return *number * (factor == factors.end() ? 1 : factor->second);
}

std::optional<StatedLoad> read_load(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, double>, 4> more_units{{{"second", 1}, {"hour", 3600}, {"week", 7 * 86'400}, {"month", 365.25 / 12 * 86'400}}};
  for (const std::string_view per : {"/", " per ", " an ", " a "}) {
    const std::size_t at = text.find(per);
    if (at == std::string_view::npos) continue;
    std::string_view amount = without_outer_blanks(text.substr(0, at));
    StatedLoad load{.unit = std::string(without_outer_blanks(text.substr(at + per.size())))};
    load.counts_tasks = cut_suffix(amount, "tasks");
    if (!load.counts_tasks && cut_suffix(amount, "instances")) cut_suffix(amount, "process");
    const auto count = read_count(amount), one = read_rate("1/" + load.unit);
    const auto other = std::find_if(more_units.begin(), more_units.end(), [&](const auto& unit) { return unit.first == load.unit; });
    if (!count || (!one && other == more_units.end())) return std::nullopt;
    load.count = *count;
    load.unit_s = one ? std::round(1e9 / *one) / 1e9 : other->second;
    return load;
  }
  return std::nullopt;
}

}  // namespace nines::scenarios
