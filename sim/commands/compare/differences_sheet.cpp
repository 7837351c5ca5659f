#include "sim/commands/compare/differences_sheet.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/report/format.hpp"
#include "sim/commands/compare/changes.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/commands/compare/worsening.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;

// Formats an amount with its sign, for the table: "+171 min a year".
std::string signed_text(const Metric& metric, double value) {
  return value == 0 ? std::string("0") : (value > 0 ? "+" : "-") + amount_text(metric, std::fabs(value));
}

void add_difference(analysis::Table& sheet, const Change& change, double further) {
  const Metric& metric = *change.head;
  Change shown = change;
  const Worsening by = worsening(change, further);
  if (worse_is(metric) > 0)
    shown.by.low = by.low, shown.by.high = by.high;
  else
    shown.by.low = by.high ? std::optional<double>(-*by.high) : std::nullopt, shown.by.high = by.low ? std::optional<double>(-*by.low) : std::nullopt;
  const auto& [value, low, high, method] = shown.by;
  std::string limits = "-";
  if (change.sure)
    limits = change.is_one_answer || (change.base->exact && metric.exact) ? "exact" : "no interval";
  else if (low && high)
    limits = analysis::from_to(signed_text(metric, *low), signed_text(metric, *high));
  else if (low)
    limits = "≥ " + signed_text(metric, *low);
  else if (high)
    limits = "≤ " + signed_text(metric, *high);
  std::string verdict = "not distinguishable";
  if (by.exceeds(0))
    verdict = "worse";
  else if (by.is_better())
    verdict = "better";
  else if (change.sure)
    verdict = "the same";
  sheet.rows.push_back({{metric.name},
                        {metric.unit},
                        {value_text(*change.base), change.base->value},
                        {value_text(metric), metric.value},
                        {value ? signed_text(metric, *value) : "-", value},
                        {limits},
                        {"", low},
                        {"", high},
                        {verdict},
                        {method}});
}

analysis::Table differences_sheet(const Side& base, const Side& head, const GateRules& rules) {
  analysis::Table sheet{.key = "differences",
                        .title = "What " + head.name + " (HEAD) changes against " + base.name + " (BASE)",
                        .method = "intervals: 95 %; " + pairing_words(base, head) + "; unpaired: from two independent results",
                        .columns = {{"metric", "metric", ""},
                                    {"unit", "", ""},
                                    {"base", "BASE", "unit"},
                                    {"head", "HEAD", "unit"},
                                    {"difference", "HEAD - BASE", "unit"},
                                    {"limits", "95 %", ""},
                                    {"low", "", "unit"},
                                    {"high", "", "unit"},
                                    {"verdict", "HEAD is", ""},
                                    {"method", "how", ""}},
                        .rows = {},
                        .shown = 1000,
                        .notes = {}};
  std::vector<std::string> names{analysis::named::uptime_all, analysis::named::downtime,           analysis::named::failover_p99,
                                 analysis::named::data_loss,  analysis::named::throughput_healthy, analysis::named::throughput_long_run,
                                 analysis::named::demand_met, analysis::named::latency_p99,        analysis::named::cost_month};
  for (const std::string& pattern : checks_of(rules))
    for (const std::string& name : metrics_called(pattern, base, head))
      if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  for (const std::string& name : names)
    for (const Pair& pair : pairs_of(base, head, name))
      if (pair.base != nullptr && pair.head != nullptr && pair.base->unit == pair.head->unit)
        add_difference(sheet, by_values(change_of(base, head, *pair.base, *pair.head), rules), rules.further);
  return sheet;
}

}  // namespace

Gated differences_of(const Side& base, const Side& head, const GateRules& rules) {
  Gated out;
  out.sheets.push_back(differences_sheet(base, head, rules));
  if (base.scenario != nullptr && head.scenario != nullptr) {
    out.sheets.push_back(sheet_of(changed_settings(*base.scenario, *head.scenario)));
    if (auto bill = bill_difference(*base.scenario, *head.scenario)) out.sheets.push_back(std::move(*bill));
  }
  if (base.seed != head.seed)
    out.notes.emplace_back(
        "The two have different seeds, so their random failures differ and nothing is paired. Use the same --seed to narrow the intervals.");
  return out;
}

}  // namespace nines::scenarios
