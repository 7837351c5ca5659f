#include "analysis/choose/pareto.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <functional>
#include <utility>

namespace nines::analysis {
namespace {

using Penalties = std::array<float, 4 + Aims::most_others>;      // Less is better in each.
constexpr double minutes_in_a_percent = 365.25 * 24 * 60 / 100;  // Tables print the downtime as a percentage of uptime.

// Rounds to `digits` significant digits, but to whole numbers at most, as tables do.
float as_printed(double value, int digits) {
  if (std::isnan(value)) return std::numeric_limits<float>::infinity();
  if (value == 0 || std::isinf(value)) return static_cast<float>(value);
  const double unit = std::min(1.0, std::pow(10, std::floor(std::log10(std::fabs(value))) + 1 - digits));
  return static_cast<float>(std::round(value / unit) * unit);
}

// Tables print a time with two digits in a unit that fits its size.
float with_two_digits(float figure) {
  const auto value = static_cast<double>(figure);
  const double scale = std::isfinite(value) && value > 1 ? std::pow(10, std::floor(std::log10(value))) : 1;
  return as_printed(value / scale, 2) * static_cast<float>(scale);
}

bool is_no_worse(const Penalties& a, const Penalties& b) { return std::equal(a.begin() + 1, a.end(), b.begin() + 1, std::less_equal()); }

}  // namespace

float printed_downtime(double minutes_per_year) { return as_printed(minutes_per_year / minutes_in_a_percent, 2); }

std::vector<bool> pareto_frontier(std::span<const Aims> designs) {
  std::vector<std::pair<Penalties, std::size_t>> order;
  order.reserve(designs.size());
  for (std::size_t i = 0; i < designs.size(); ++i) {
    const Aims& aims = designs[i];
    if (std::isnan(aims.downtime)) continue;
    order.push_back({{as_printed(aims.cost, 2), printed_downtime(aims.downtime), as_printed(aims.quorum_losses, 2), as_printed(-aims.throughput, 3)}, i});
    std::transform(aims.others.begin(), aims.others.end(), order.back().first.end() - Aims::most_others, with_two_digits);
  }
  std::sort(order.begin(), order.end());
  std::vector<bool> frontier(designs.size());
  // Only an earlier design can beat a later one. Of the earlier ones it is enough to keep those that are unbeaten without regard to cost.
  std::vector<Penalties> best;
  for (const auto& design : order) {
    const Penalties& own = design.first;
    if (std::any_of(best.begin(), best.end(), [&](const Penalties& other) { return other != own && is_no_worse(other, own); })) continue;
    frontier[design.second] = true;
    std::erase_if(best, [&](const Penalties& other) { return is_no_worse(own, other); });
    best.push_back(own);
  }
  return frontier;
}

}  // namespace nines::analysis
