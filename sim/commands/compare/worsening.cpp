#include "sim/commands/compare/worsening.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/compare/gate_rules.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;

std::string worse_text(const Metric& metric, double worse) {
  return worse == 0 ? std::string("0") : amount_text(metric, std::fabs(worse)) + (worse > 0 ? " worse" : " better");
}

std::string range_text(const Metric& metric, const Worsening& by) {
  if (by.low && by.high) {
    const auto& [low, high] = std::pair(*by.low, *by.high);
    if (low > 0 && high > 0) return analysis::from_to(amount_text(metric, low), amount_text(metric, high)) + " worse";
    if (low < 0 && high < 0) return analysis::from_to(amount_text(metric, -high), amount_text(metric, -low)) + " better";
    return worse_text(metric, low) + " to " + worse_text(metric, high);
  }
  if (by.low) return "at least " + worse_text(metric, *by.low);
  if (by.high) return "at most " + worse_text(metric, *by.high);
  return "no interval";
}

bool is_from_a_formula(const Metric& metric) {
  return metric.origin == analysis::Origin::calculated || metric.origin == analysis::Origin::approximated;
}

}  // namespace

Change by_values(Change change, const GateRules& rules) {
  const Metric &was = *change.base, &is = *change.head;
  if (change.sure || !is_from_a_formula(was) || !is_from_a_formula(is)) return change;
  const bool are_equal = was.value == is.value && was.low == is.low && was.high == is.high;
  const bool has_interval = change.by.low || change.by.high;
  if (!are_equal && (!was.value || !is.value || (has_interval && !makes_default_checks(rules)))) return change;
  const double by = are_equal ? 0 : *is.value - *was.value;
  return {&was, &is, {by, by, by, "calculated, compared as it is"}, true};
}

Worsening worsening(const Change& change, double further) {
  const analysis::Difference by = scaled(change.by, worse_is(*change.head));
  Worsening out{by.value, by.low, by.high, 1e-9 * std::max(std::fabs(change.base->value.value_or(0)), std::fabs(change.head->value.value_or(0)))};
  if (change.sure || further == 1) return out;
  const double middle = out.value ? *out.value : out.low && out.high ? (*out.low + *out.high) / 2 : 0;
  if (out.low) out.low = middle - further * (middle - *out.low);
  if (out.high) out.high = middle + further * (*out.high - middle);
  return out;
}

std::string value_text(const Metric& metric) { return analysis::cells(metric).value; }

std::string amount_text(const Metric& metric, double amount) {
  if (metric.unit == "1") return analysis::significant(100 * amount, 3) + " percentage points";
  if (metric.unit == "nines") return analysis::significant(amount, 2) + " nines";
  if (metric.unit == "1/year") return analysis::significant(amount, 3) + " a year";
  Metric shown{.name = "difference", .value = amount, .low = {}, .high = {}, .unit = metric.unit, .method = {}};
  return analysis::cells(shown).value;
}

std::string numbers_text(const Change& change, const Worsening& by) {
  const Metric& metric = *change.head;
  std::string numbers = value_text(*change.base) + " in BASE, " + value_text(metric) + " in HEAD";
  if (by.value) numbers += ": " + worse_text(metric, *by.value);
  return numbers + (change.sure ? " (" + change.by.method + ")" : " (95 %: " + range_text(metric, by) + "; " + change.by.method + ")");
}

}  // namespace nines::scenarios
