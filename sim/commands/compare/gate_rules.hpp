// What a gate judges, and how much worse each metric may get.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

// The checks that are not the comparison of one metric, by their names in --fail-on.
namespace check_named {
inline constexpr const char* load = "load";
inline constexpr const char* spot = "spot";
inline constexpr const char* disks = "disks";
inline constexpr const char* alarms = "alarms";
inline constexpr const char* expect = "expect";
inline constexpr const char* not_judged = "not-judged";  // It is added to the other checks.
// Only a policy makes these.
inline constexpr const char* survival = "survival";
inline constexpr const char* steps = "steps";
inline constexpr const char* references = "references";
}  // namespace check_named

inline constexpr const char* lost_work = "data_loss.work_per_year";

// Whether --fail-on accepts the name: a metric, a pattern of metrics, or one of the checks above.
bool can_be_judged(std::string_view name);

// Whether the checks and tolerances come from a table: that of the policy, or else the default one.
bool makes_default_checks(const GateRules& rules);
bool is_asked_for(const GateRules& rules, analysis::MetricName name);  // Whether --fail-on names the metric or check.
// Whether the metric is in the answer's table and never stops a change.
bool is_only_reported(const GateRules& rules, analysis::MetricName name);
// The metrics, patterns and other checks of these rules, in the order of the table.
std::vector<std::string> checks_of(const GateRules& rules);

bool is_pattern(std::string_view name);
// Whether `pattern` names the metric, with or without its cluster. '*' stands for any text.
bool names_metric(std::string_view pattern, analysis::MetricName metric);
// The names for pairs_of() that a pattern stands for in two answers, each once. A name without '*' stands for itself.
std::vector<std::string> metrics_called(const std::string& pattern, const Side& base, const Side& head);

// The user's tolerance for a metric, or null. A name takes precedence over a pattern.
const Tolerance* tolerance_of(const GateRules& rules, analysis::MetricName metric);

// The largest worsening that passes.
struct Allowance {
  double amount = 0;  // In the metric's unit.
  std::string text;   // "5%"; empty if nothing is allowed, or only a negligible amount.
};
// `metric` is the name in HEAD, `was` the metric in BASE.
Allowance allowance_of(const GateRules& rules, analysis::MetricName metric, const analysis::Metric& was, const Side& base);
// The same by the default tolerances alone.
Allowance default_allowance(const GateRules& rules, const analysis::Metric& was);

}  // namespace nines::scenarios
