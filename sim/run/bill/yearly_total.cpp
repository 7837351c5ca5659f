#include "sim/run/bill/yearly_total.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;

analysis::ChargeRules charge_rules_of(const Scenario& scenario) {
  if (!scenario.operations || !scenario.operations->downtime_cost_per_h) return {};
  return {scenario.operations->business_hours, scenario.operations->has_maintenance_window};
}

// `up` is the cluster's uptime.all. It stands in for requests that are not known, and only it has a range of the failure rates.
Metric charged_hours_of(const Metric& up, const Metric* requests, const analysis::ChargedTime& charged) {
  const Metric& served = requests != nullptr && has_figure(*requests) ? *requests : up;
  const auto hours = [&](std::optional<double> share, double more) {
    return share ? std::optional(hours_in_a_year * std::max(0.0, charged.of(1 - *share) + more)) : std::nullopt;
  };
  Metric time{.name = {},
              .value = hours(served.value, 0),
              .low = hours(served.high, -charged.margin()),
              .high = hours(served.low, charged.margin()),
              .unit = "h/year",
              .method = &served == &up ? "downtime" : "failed requests",
              .origin = served.origin};
  if (time.value && up.value && *up.value < 1 && up.band_low && up.band_high) {
    time.band_low = *time.value * (1 - *up.band_high) / (1 - *up.value);
    time.band_high = *time.value * (1 - *up.band_low) / (1 - *up.value);
  }
  return time;
}

}  // namespace

Metric rescaled(Metric metric, double factor, double added) {
  for (std::optional<double>* figure : {&metric.value, &metric.low, &metric.high, &metric.band_low, &metric.band_high})
    if (*figure) *figure = factor * **figure + added;
  return metric;
}

std::optional<double> rate_to_bill(const Costs& costs, const std::string& currency) {
  if (currency == costs.currency) return 1;
  const auto rate = std::ranges::find(costs.exchanges, currency, &cost::Exchange::from);
  return rate == costs.exchanges.end() ? std::nullopt : std::optional(cost::value_of(rate->rate.millionths));
}

std::optional<double> hourly_cost_of(const Scenario& scenario) {
  if (!scenario.operations || !scenario.operations->downtime_cost_per_h) return std::nullopt;
  const cost::Money& given = *scenario.operations->downtime_cost_per_h;
  const std::optional<double> rate = scenario.prices ? rate_to_bill(scenario.costs, given.currency) : 1;
  return rate ? std::optional(*rate * cost::value_of(given.micros)) : std::nullopt;
}

bool prices_downtime_alike(const Scenario& one, const Scenario& other) {
  const auto cost_in = [](const Scenario& scenario) { return scenario.operations ? scenario.operations->downtime_cost_per_h : std::nullopt; };
  return cost_in(one) == cost_in(other) && charge_rules_of(one) == charge_rules_of(other);
}

std::string charged_hours_said(const Scenario& scenario) {
  const analysis::ChargeRules rules = charge_rules_of(scenario);
  return (rules.business_hours.always() ? "around the clock" : hours_text(rules.business_hours)) +
         (rules.has_maintenance_window ? ", without planned work" : "");
}

std::string downtime_cost_said(const Scenario& scenario) {
  const std::optional<double> hourly = hourly_cost_of(scenario);
  if (!hourly) return {};
  const cost::Money& given = scenario.operations.value().downtime_cost_per_h.value();
  std::string amount = analysis::money_said(cost::value_of(given.micros), given.currency);
  if (scenario.prices && given.currency != scenario.costs.currency)
    amount = fmt::format("{} ({})", analysis::money_said(*hourly, scenario.costs.currency), amount);
  return amount + " an hour, " + charged_hours_said(scenario);
}

analysis::ChargedTime charged_time_of(const Scenario& scenario, std::size_t cluster) {
  const analysis::ChargeRules rules = charge_rules_of(scenario);
  return rules.charges_all() ? analysis::ChargedTime() : analysis::ChargedTime(to_world(scenario), cluster, rules);
}

std::optional<Metric> charged_hours(const Scenario* scenario, const analysis::Metrics& metrics) {
  const auto size = [](const Metric& time) { return time.value.value_or(time.high.value_or(0)); };
  std::optional<Metric> worst;
  for (const Metric& up : metrics) {
    const analysis::MetricName name(up);
    if (name.own() != analysis::named::uptime_all) continue;
    analysis::ChargedTime charged;
    for (std::size_t c = 0; scenario != nullptr && c < scenario->clusters.size(); ++c)
      if (name.cluster().empty() || name.cluster() == scenario->clusters[c].name) charged = charged_time_of(*scenario, c);
    Metric time = charged_hours_of(up, find(metrics, std::string(name.prefix()) + analysis::named::requests_succeeded), charged);
    time.detail = name.cluster();
    if (!worst || size(time) > size(*worst)) worst = std::move(time);
  }
  return worst;
}

analysis::Metrics yearly_costs(const Scenario& scenario, const analysis::Metrics& metrics) {
  const std::optional<double> hourly = hourly_cost_of(scenario);
  const std::optional<Metric> hours = hourly ? charged_hours(&scenario, metrics) : std::nullopt;
  if (!hours) return {};
  Metric failures = rescaled(*hours, hourly.value());
  failures.name = analysis::named::cost_failures_year;
  failures.unit = (scenario.prices ? scenario.costs.currency : scenario.operations.value().downtime_cost_per_h.value().currency) + "/year";
  failures.detail = downtime_cost_said(scenario) + (hours->detail.empty() ? "" : ", in the worst cluster, " + hours->detail);
  failures.method = hours->method + " x " + failures.detail;
  const Metric* bill = find(metrics, analysis::named::cost_month);
  if (bill == nullptr) return {failures};

  const double bill_a_year = 12 * bill->value.value_or(bill->low.value_or(0));
  Metric total = rescaled(failures, 1, bill_a_year);
  total.name = analysis::named::cost_total_year;
  total.method = "12 x cost.month + cost.failures_year";
  total.detail.clear();
  if (!bill->value) {  // Some price is missing, so only a lower bound is known.
    total.low = total.low.value_or(bill_a_year);
    total.value = total.high = total.band_low = total.band_high = std::nullopt;
  }
  return {failures, total};
}

std::string break_even_said(const analysis::BreakEvens& evens, const std::function<std::string(std::size_t)>& name_of, const std::string& currency) {
  std::string words;
  for (const auto& [side, even] : {std::pair{"less", evens.below}, {"more", evens.above}})
    if (even)
      words += fmt::format("{} {} than {}, the total is lowest with {}", words.empty() ? "if an hour of downtime costs" : "; if", side,
                           analysis::rough_money_said(even->hourly, currency), name_of(even->rival));
  return words.empty() ? "the cost of downtime does not change the recommendation. This is the cheapest design that meets the requirements, and no "
                         "other one has much less downtime"
                       : words;
}

}  // namespace nines::scenarios
