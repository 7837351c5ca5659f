// The business case of a design: its bill for a year, plus what its failed requests are expected to cost. Every command that recommends a design
// by a cost of downtime takes its figures and words from here.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "analysis/choose/break_even.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/why/impact/charged_time.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

inline constexpr double hours_in_a_year = 365.25 * 24;
inline Wording unpriced_on_call() {
  return "The on-call hours differ, but the totals exclude the cost of staff." + as_hint(" To add it, set costs.staff.");
}

// Multiplies the value and all limits by `factor`, which must not be negative, and then adds `added`.
analysis::Metric rescaled(analysis::Metric metric, double factor, double added = 0);

// What one unit of a currency is worth in that of the bill. Absent if no rate is known.
std::optional<double> rate_to_bill(const Costs& costs, const std::string& currency);
// operations.downtimeCost in the currency of the bill. Absent without it, or without a rate.
std::optional<double> hourly_cost_of(const Scenario& scenario);

bool prices_downtime_alike(const Scenario& one, const Scenario& other);  // At the same cost, and in the same hours.

std::string charged_hours_said(const Scenario& scenario);  // "around the clock", "Mon-Fri 9-17, without planned work"
std::string downtime_cost_said(const Scenario& scenario);  // "4,000 EUR an hour, around the clock"; empty without a cost of downtime.

analysis::ChargedTime charged_time_of(const Scenario& scenario, std::size_t cluster);
// The failed requests that cost money, as hours a year in which all fail. Of several clusters, the worst one counts. Without a scenario, every
// failed request counts. Absent if the metrics have no availability.
std::optional<analysis::Metric> charged_hours(const Scenario* scenario, const analysis::Metrics& metrics);

// cost.failures_year and, if the metrics have a bill, cost.total_year. Empty without a cost of downtime.
analysis::Metrics yearly_costs(const Scenario& scenario, const analysis::Metrics& metrics);

// "if an hour of downtime costs less than 620 EUR, the total is lowest with one zone". `name_of` gets the index of a rival.
std::string break_even_said(const analysis::BreakEvens& evens, const std::function<std::string(std::size_t)>& name_of, const std::string& currency);

}  // namespace nines::scenarios
