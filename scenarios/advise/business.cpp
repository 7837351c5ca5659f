#include "scenarios/advise/detail/business.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "analysis/stats/text.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr double seconds_a_day = 86'400;

std::string_view without_blanks(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  return text;
}

// Removes `suffix`, and returns whether the text had it.
bool cut_suffix(std::string_view& text, std::string_view suffix) {
  if (!text.ends_with(suffix)) return false;
  text = without_blanks(text.substr(0, text.size() - suffix.size()));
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

std::string StatedLoad::text() const { return analysis::shortest(count) + (counts_tasks ? " tasks/" : "/") + unit; }

std::optional<double> read_count(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, double>, 5> factors{{{"million", 1e6}, {"billion", 1e9}, {"k", 1e3}, {"K", 1e3}, {"M", 1e6}}};
  text = without_blanks(text);
  const auto* factor = std::find_if(factors.begin(), factors.end(), [&](const auto& one) { return cut_suffix(text, one.first); });
  const auto digits = without_separators(text);
  const auto number = digits ? read_number(*digits) : std::nullopt;
  if (!number || !std::isfinite(*number)) return std::nullopt;
  return *number * (factor == factors.end() ? 1 : factor->second);
}

std::optional<StatedLoad> read_load(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, double>, 4> more_units{
      {{"second", 1}, {"hour", 3600}, {"week", 7 * seconds_a_day}, {"month", 365.25 / 12 * seconds_a_day}}};
  for (const std::string_view per : {"/", " per ", " an ", " a "}) {
    const std::size_t at = text.find(per);
    if (at == std::string_view::npos) continue;
    std::string_view amount = without_blanks(text.substr(0, at));
    StatedLoad load{.unit = std::string(without_blanks(text.substr(at + per.size())))};
    load.counts_tasks = cut_suffix(amount, "tasks");
    if (!load.counts_tasks && cut_suffix(amount, "instances")) cut_suffix(amount, "process");
    const auto count = read_count(amount), one = read_rate("1/" + load.unit);
    const auto* other = std::find_if(more_units.begin(), more_units.end(), [&](const auto& unit) { return unit.first == load.unit; });
    if (!count || (!one && other == more_units.end())) return std::nullopt;
    load.count = *count;
    load.unit_s = one ? std::round(1e9 / *one) / 1e9 : other->second;
    return load;
  }
  return std::nullopt;
}

bool Business::has(std::string_view component) const { return std::find(with.begin(), with.end(), component) != with.end(); }

double instances_per_s(const StatedLoad& load, const Business& business) {
  return load.count / load.unit_s / (load.counts_tasks ? std::max(1.0, business.tasks_each()) : 1);
}

LoadProfile profile_of(const Business& business, double per_s) {
  if (business.load) per_s = instances_per_s(*business.load, business);
  const double unit_s = business.load ? business.load->unit_s : 1;
  const bool is_by_day = unit_s >= seconds_a_day || business.busiest_day;
  const bool has_office_hours = is_by_day && (business.covers_whole() || business.busiest_day || business.busy_hours || business.working_days);
  LoadProfile profile;
  profile.hours = business.busy_hours.value_or(has_office_hours ? Business::usual_busy_hours : profile.hours);
  profile.days = business.working_days.value_or(has_office_hours && unit_s > seconds_a_day ? Business::usual_working_days : profile.days);
  const double busy_s = profile.hours * 3600;
  profile.per_day = unit_s < seconds_a_day ? per_s * busy_s : unit_s > seconds_a_day ? per_s * seconds(year) / profile.days : per_s * seconds_a_day;
  if (business.busiest_day && !business.load) profile.per_day = *business.busiest_day;
  const bool is_constant = unit_s < seconds_a_day ? !business.busiest_day : !has_office_hours;
  profile.busy_per_s = is_constant ? per_s : std::max(profile.per_day, business.busiest_day.value_or(0)) / busy_s;
  return profile;
}

double running_instances(const Business& business, const LoadProfile& profile) {
  if (business.running || !business.runs_for) return business.running.value_or(0);
  const double runs_s = seconds(*business.runs_for);
  return std::max(profile.per_day * runs_s / seconds_a_day, profile.busy_per_s * std::min(runs_s, profile.hours * 3600));
}

}  // namespace nines::scenarios
