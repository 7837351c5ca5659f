// By how much a metric is worse in HEAD than in BASE, as numbers and as words.
#pragma once

#include <optional>
#include <string>

#include "sim/commands/compare/difference.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

// The limits of a calculated figure allow for an approximation, which both sides share. They hold no simulation noise, so the values can be compared.
// Rules that name their metrics get that only where there is no interval.
Change by_values(Change change, const GateRules& rules);

struct Worsening {
  std::optional<double> value, low, high;  // A positive value means that HEAD is worse.
  double rounding = 0;                     // A difference up to this size is a rounding error.

  bool exceeds(double allowed) const { return low && *low > allowed + rounding; }
  bool is_within(double allowed) const { return high && *high <= allowed + rounding; }
  bool is_better() const { return high && *high < -rounding; }
  bool is_zero() const { return is_within(0) && low && *low >= -rounding; }
};
// The limits are moved away from the value by the factor `further`: see GateRules.
Worsening worsening(const Change& change, double further);

std::string value_text(const analysis::Metric& metric);
std::string amount_text(const analysis::Metric& metric, double amount);  // For an amount that is not negative: "171 min a year".
// "35 min a year in BASE, 37 min a year in HEAD: 2 min a year worse (95 %: ...)"
std::string numbers_text(const Change& change, const Worsening& by);

}  // namespace nines::scenarios
