#include "analysis/report/format.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

Quantity quantity_of(std::string_view name) {
  const KnownMetric* known = known_metric(name);
  return known == nullptr ? Quantity::share : known->quantity;
}
bool is_uptime(std::string_view name) { return quantity_of(name) == Quantity::uptime; }

enum class Side { low, middle, high };

// A tenth of a nine, rounded towards the pessimist except where the limit is the optimist's.
std::string tenths(double nines, Side side) {
  const double scaled = nines * 10;
  const double rounding_error = std::min(1e-9, std::abs(scaled) / 2);  // A tiny upper limit stays above zero.
  const double whole = side == Side::high ? std::ceil(scaled - rounding_error) : std::floor(scaled + rounding_error);
  return fixed(whole / 10, 1);
}

// Limits are rounded outwards.
std::string rounded_tenth(double value, Side side) { return side == Side::middle ? fixed(value, 1) : tenths(value, side); }

// Two significant digits of what is missing to 100 %.
int decimals_of(double uptime) {
  const double down = 100 * (1 - uptime);
  return down <= 0 ? 0 : std::clamp(1 - static_cast<int>(std::floor(std::log10(down))), 0, 15);
}

// No simulation shows that something never happens, or always.
std::string percent_of_periods(double share, Side side) {
  if (share < 1e-5) return side == Side::low ? "0 %" : "< 0.001 %";
  if (share > 0.999) return side == Side::high ? "100 %" : "> 99.9 %";
  return significant(100 * share, 3) + " %";
}

std::string number(const Metric& metric, double value, Side side) {
  if (metric.unit == "nines") return tenths(value, side);
  if (metric.unit == "1") {
    const Quantity quantity = quantity_of(without_cluster(metric));
    if (quantity == Quantity::uptime) return percent_up(value);
    if (quantity == Quantity::level) return level_text(value);
    if (quantity == Quantity::count) return fixed(value, 0);
    if (without_cluster(metric).starts_with(named::downtime_share) || without_cluster(metric) == named::downtime_assumed) {
      if (side == Side::middle && value > 0 && value < 0.0005) return "< 0.1 %";
      return rounded_tenth(100 * value, side) + " %";
    }
    if (quantity == Quantity::chance) return percent_of_periods(value, side);
    return value > 0 && value < 1e-6 ? one_in(value) : significant(100 * value, 3) + " %";
  }
  if (metric.unit == "s") return human_time(value, 3);
  if (metric.unit == "B/s") return significant(value / 1e6, 3) + " MB/s";
  if (metric.unit == "1/s") return significant(value, 3) + "/s";
  if (metric.unit.ends_with("/month") || is_expected_cost(metric.name)) {
    const std::string amount = fixed(std::fabs(value), 2);
    const auto point = amount.find('.');  // 285.998 is 286.00: the whole part is rounded with the rest.
    const std::string whole = std::fabs(value) < 1e15 ? grouped(std::stoull(amount.substr(0, point))) + amount.substr(point) : amount;
    return (value < 0 ? "-" : "") + whole + ' ' + metric.unit.substr(0, metric.unit.find('/')) + " a " + money_period(metric.name);
  }
  if (metric.unit == "1/year") return value > 0 && value < 0.01 ? once_in(value) : significant(value, 3) + " a year";
  if (metric.unit == "min/year")
    return (value > 0 && value < 1 ? human_time(60 * value, 2) : significant(value, value < 10 ? 2 : 3) + " min") + " a year";
  return significant(value, 4) + (metric.unit.empty() ? "" : " " + metric.unit);
}

// Gets up to two more decimals if the limits would otherwise read the same.
std::string uptime_range(double low, double high) {
  int decimals = decimals_of(high);
  for (int more = 0; more < 2 && low < high && fixed(100 * low, decimals) == fixed(100 * high, decimals); ++more) ++decimals;
  return from_to(fixed(100 * low, decimals) + " %", high >= 1 ? "100 %" : fixed(100 * high, decimals) + " %");
}

}  // namespace

std::string from_to(std::string first, const std::string& second) {
  if (first == second) return first;
  const auto unit = first.find(' ');
  const bool begins_with_number = first.find_first_not_of("-0123456789.,") == unit;
  if (unit != std::string::npos && unit != 0 && begins_with_number && second.substr(std::min(second.find(' '), second.size())) == first.substr(unit))
    first.resize(unit);
  return first + " to " + second;
}

std::string level_text(double level) { return shortest(std::round(1e11 * level) / 1e9) + " %"; }

std::string percent_up(double uptime) { return uptime >= 1 ? "100 %" : fixed(100 * uptime, decimals_of(uptime)) + " %"; }

Cells cells(const Metric& metric) {
  const auto show = [&](double value, Side side) { return number(metric, value, side); };
  Cells cells;
  if (metric.band_low && metric.band_high && std::isfinite(*metric.band_low) && std::isfinite(*metric.band_high)) {
    const double most = metric.unit == "1" && is_uptime(without_cluster(metric)) ? largest_below_one : *metric.band_high;
    cells.band = from_to(show(*metric.band_low, Side::low), show(std::min(*metric.band_high, most), Side::high));
  }
  switch (metric.bound()) {
    case Bound::exact: cells.range = "exact"; break;
    case Bound::two_sided:
      if (metric.unit == "1" && is_uptime(without_cluster(metric))) {
        cells.range = uptime_range(*metric.low, *metric.high);
      } else {
        cells.range = from_to(show(*metric.low, Side::low), show(*metric.high, Side::high));
      }
      break;
    case Bound::at_least: cells.range = "≥ " + show(*metric.low, Side::low); break;
    case Bound::at_most: cells.range = "≤ " + show(*metric.high, Side::high); break;
    case Bound::none: cells.range = "no interval"; break;
  }
  if (metric.value)
    cells.value = show(*metric.value, Side::middle);
  else if (metric.bound() == Bound::none)
    cells.value = "-";
  else
    std::swap(cells.value, cells.range), cells.range = "bound";
  return cells;
}

std::string meaning_of(const Metric& metric) {
  if (!metric.detail.empty() && without_cluster(metric).starts_with("capability.")) return "most by " + metric.detail;
  return std::string(meaning(without_cluster(metric)));
}

std::string_view meaning(std::string_view name) {
  const KnownMetric* known = known_metric(name);
  return known == nullptr ? std::string_view() : known->title;
}

}  // namespace nines::analysis
