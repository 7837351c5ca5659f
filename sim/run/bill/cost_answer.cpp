#include "sim/run/bill/cost_answer.hpp"

#include <algorithm>
#include <optional>

#include "analysis/report/format.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/cost/money.hpp"
#include "models/cost/prices.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/bill/yearly_total.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;

// Returns uptime.all of the cluster with the most downtime.
const Metric* worst_uptime(const analysis::Metrics& metrics) {
  const Metric* worst = nullptr;
  const auto key = [](const Metric& metric) { return metric.value.value_or(metric.low.value_or(1)); };
  for (const Metric& metric : metrics)
    if (analysis::without_cluster(metric) == "uptime.all" && (worst == nullptr || key(metric) < key(*worst))) worst = &metric;
  return worst;
}

// For example "5,000" or "0.50".
std::string price_text(const cost::Money& money) {
  constexpr std::int64_t whole = 1'000'000;
  return money.micros % whole == 0 ? cost::rounded(money.micros, 0) : cost::decimal(money.micros, 2);
}

std::optional<Metric> downtime(const Scenario& scenario, const analysis::Metrics& metrics) {
  if (!scenario.operations || !scenario.operations->downtime_cost_per_h) return std::nullopt;
  const Metric* up = worst_uptime(metrics);
  if (up == nullptr) return std::nullopt;
  const cost::Money& money = *scenario.operations->downtime_cost_per_h;
  const double per_h = cost::value_of(money.micros);
  const auto cost = [&](const std::optional<double>& share) -> std::optional<double> {
    if (!share) return std::nullopt;
    return (1 - *share) * cost::hours_per_month * per_h;
  };
  Metric metric{.name = "cost.downtime",
                .value = cost(up->value),
                .low = cost(up->high),
                .high = cost(up->low),
                .unit = money.currency + "/month",
                .method = price_text(money) + ' ' + money.currency + " an hour x " + std::to_string(cost::hours_per_month) +
                          " h x downtime; this is not an expense, so cost.month excludes it"};
  metric.origin = up->origin;
  if (up->band_low && up->band_high) {
    metric.band_low = cost(up->band_high);
    metric.band_high = cost(up->band_low);
  }
  return metric;
}

}  // namespace

CostAnswer::CostAnswer(const Scenario& scenario) : scenario_(scenario) {
  if (scenario.prices == nullptr) return;
  if (auto priced = bill_of(scenario)) {
    priced_ = std::move(*priced);
    metrics_ = metrics_of(priced_->bill);
    if (!priced_->missing.empty()) warnings_.push_back("The costs are a lower bound: " + no_price_for(priced_->bill.gaps) + ".");
    warnings_.insert(warnings_.end(), priced_->borrowed.begin(), priced_->borrowed.end());
  } else {
    for (const Error& error : priced.error())
      warnings_.push_back("Not priced: " + error.what + " (" + error.place.file +
                          (error.place.line > 0 ? ':' + std::to_string(error.place.line) : "") + ").");
  }
}

void CostAnswer::put_into(analysis::Metrics& metrics) const {
  std::erase_if(metrics, [](const Metric& metric) {
    const analysis::KnownMetric* known = analysis::known_metric(metric);
    return known != nullptr && known->group == analysis::MetricGroup::cost;
  });
  metrics.insert(metrics.end(), metrics_.begin(), metrics_.end());
  if (auto metric = downtime(scenario_, metrics)) metrics.push_back(std::move(*metric));
  for (Metric& metric : yearly_costs(scenario_, metrics)) metrics.push_back(std::move(metric));
}

}  // namespace nines::scenarios
