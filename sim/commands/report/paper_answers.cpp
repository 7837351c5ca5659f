#include "sim/commands/report/paper_answers.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/format.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/promise.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/claims/promise.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/bill/yearly_total.hpp"

namespace nines::scenarios {
namespace {

std::string yearly_cost_said(const PaperOption& option) {
  const analysis::Metrics& metrics = option.metrics;
  const analysis::Metric* month = find(metrics, analysis::named::cost_month);
  if (month == nullptr || !has_figure(*month)) return {};
  std::string words = figure_text(rescaled(*month, 12)) + " (" + figure_text(*month) + " a month), excluding the cost of downtime";
  if (const std::string total = analysis::total_text(metrics), range = analysis::total_range(metrics); !total.empty())
    return words + ". With the expected failed requests, the total is " + total + (range.empty() ? "" : " (" + range + ')');
  const std::string currency = month->unit.substr(0, month->unit.find('/'));
  if (const std::optional<double> hours = charged_hours(nullptr, metrics).value_or(analysis::Metric{}).value)
    words += fmt::format(". If an hour of downtime costs you 1,000 {}, failed requests add {} a year", currency,
                         analysis::rough_money_said(1000 * *hours, currency));
  return words;
}

// ". Not included: licence and staff". The bill on the last page names the smaller items too.
std::string left_out_said(const Scenario& scenario) {
  std::vector<std::string> items;
  const CostAnswer costs(scenario);
  if (const Priced* priced = costs.bill(); priced != nullptr && std::ranges::any_of(scenario.clusters, &Cluster::exports))
    if (const auto storage = std::ranges::find(priced->left_out, "secondary storage"); storage != priced->left_out.end()) items.push_back(*storage);
  if (!scenario.costs.licence) items.emplace_back("licence");
  if (!scenario.costs.staff) items.emplace_back("staff");
  return items.empty() ? "" : ". Not included: " + analysis::listed(items);
}

std::string promise_said(const analysis::ClusterFigures& figures, std::optional<double> wanted) {
  const analysis::Metric* promise = figures.find(analysis::named::uptime_promise);
  if (promise == nullptr || !promise->value) return {};
  const double level = promisable_level(figures, wanted);
  if (level == 0) return "none of the common availability levels";
  return fmt::format("{} availability per month, which allows {} of downtime. At least 19 of 20 months are expected to meet this target",
                     analysis::level_text(level), analysis::time_said((1 - level) * seconds(analysis::month)));
}

// Empty unless the regions are those of a cloud.
std::string places_said(const Scenario& scenario) {
  std::vector<std::string> all;
  for (const Region& region : scenario.topology.regions)
    if (std::string words = region_said(scenario, region.name); words != region.name) all.push_back(std::move(words));
  return all.empty() ? "" : "it runs in " + analysis::listed(all);
}

std::string certainty_said(const analysis::ClusterFigures& figures) {
  const double share = figures.value(analysis::named::downtime_assumed).value_or(0);
  return share < 0.005 ? "" : fmt::format("{:.0f} % of the expected downtime rests on failure rates or durations that are assumed, not measured", 100 * share);
}

}  // namespace

std::vector<Paper::Line> answer_lines(const PaperOption& option, const analysis::ClusterFigures& figures, const analysis::Scorecard& card) {
  std::string cost = yearly_cost_said(option);
  if (!cost.empty() && option.scenario != nullptr) cost += left_out_said(*option.scenario);
  std::vector<Paper::Line> lines{{paper_year_label, cost},
                                 {"Break-even", option.break_even},
                                 {"Worst failure", worst_failure_said(card)},
                                 {"You can promise", promise_said(figures, option.promise)},
                                 {"Assumed", certainty_said(figures)},
                                 {"Location", option.scenario == nullptr ? "" : places_said(*option.scenario)}};
  std::erase_if(lines, [](const Paper::Line& line) { return line.words.empty(); });
  return lines;
}

}  // namespace nines::scenarios
