#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include "analysis/report/scorecard/rows.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/sweep/rows.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/parts.hpp"

// The designs as rows of a sweep's result, and back.

namespace nines::scenarios {
namespace {

namespace named = analysis::named;

// The metrics of a solution that do not depend on machines and prices.
constexpr std::array<std::string_view, 11> shared{named::downtime_infrastructure,
                                                  named::downtime_systemic,
                                                  named::quorum_infrastructure,
                                                  named::quorum_systemic,
                                                  named::uptime_all,
                                                  named::requests_succeeded,
                                                  named::uptime_mean,
                                                  named::uptime_any,
                                                  named::nines,
                                                  named::downtime,
                                                  named::quorum_per_year};

analysis::Metric exactly(const char* name, double value, std::string unit, std::string method) {
  return {.name = name, .value = value, .low = value, .high = value, .unit = std::move(unit), .method = std::move(method), .exact = true, .origin = analysis::Origin::calculated};
}

// Adds the metrics that are on the scorecard or among `names`.
void add_missing(const analysis::Metrics& metrics, const std::vector<std::string>& names, Row& row) {
  for (const analysis::Metric& metric : metrics) {
    const bool is_named = std::ranges::any_of(names, [&](const std::string& name) { return is_called(metric, name); });
    if ((is_named || analysis::is_on_scorecard(analysis::without_cluster(metric))) && analysis::find(row.metrics, metric.name) == nullptr)
      row.metrics.push_back(metric);
  }
}

// Gives the row of the design that the advice shows its alarms, its scorecard, the figures of other clusters, and those that its lines of `expect:` name.
void add_confirmed(const analysis::Report& report, const std::vector<Expectation>& lines, Row& row) {
  row.alarms = report.alarms;
  std::vector<std::string> names = metrics_named_by(lines);
  names.insert(names.end(), shared.begin(), shared.end());
  names.insert(names.end(), {named::zones, named::demand_met, named::cost_total_year});
  add_missing(report.metrics, names, row);
}

}  // namespace

bool Adviser::is_ruled_out(std::uint64_t design, const Aim& aim) {
  const Figures& figures = prices_->of(design);
  const auto solved = judge_.solutions().find(choices_.layout_index(design));
  return refuted_.contains(design) || figures.cost > aim.cost || figures.healthy < std::max(aim.per_s, aim.peak_per_s) || !is_allowed(design) ||
         (solved != judge_.solutions().end() && !Judge::is_enough(solved->second, aim));
}

std::map<std::size_t, std::uint64_t> Adviser::cheapest_by_layout(const Aim& aim) {
  std::map<std::size_t, std::uint64_t> cheapest;
  for (std::uint64_t design = 0; design < choices_.designs(); ++design) {
    const std::size_t layout = choices_.layout_index(design);
    if (!judge_.solutions().contains(layout) || is_ruled_out(design, aim)) continue;
    std::uint64_t& known = cheapest.try_emplace(layout, design).first->second;
    if (prices_->of(design).cost < prices_->of(known).cost) known = design;
  }
  return cheapest;
}

void Adviser::each_row(const std::function<void(Row&&)>& to) {
  const Aim aim = this->aim();
  prices_->price_all();
  // Machines and disks hardly change what a design survives, so one design of each layout gets its whole scorecard.
  if (scored_.empty())
    for (const auto& [layout, design] : cheapest_by_layout(aim)) scored_[design] = judge_.rank(judge_.scenario(design)).calculated();
  for (std::uint64_t design = 0; design < choices_.designs(); ++design) {
    const Figures& figures = prices_->of(design);
    Row row;
    row.point = design;
    const auto solved = judge_.solutions().find(choices_.layout_index(design));
    const bool is_solved = solved != judge_.solutions().end();
    if (is_solved)
      for (const analysis::Metric& metric : solved->second.metrics)
        if (std::find(shared.begin(), shared.end(), metric.name) != shared.end()) row.metrics.push_back(metric);
    const bool carries = is_solved && figures.healthy >= aim.per_s && judge_.always_carried(design) >= aim.per_s;
    if (const analysis::Metric* up = analysis::find(row.metrics, named::uptime_all); up != nullptr && carries) {
      analysis::Metric met = *up;
      met.name = named::demand_met;
      row.metrics.push_back(std::move(met));
    }
    row.metrics.push_back(exactly(named::throughput_healthy, figures.healthy, "1/s", "bottleneck law"));
    for (analysis::Metric& metric : row.metrics) metric.name.insert(0, choices_.prefix);
    if (std::isfinite(figures.cost)) row.metrics.push_back(exactly(named::cost_month, figures.cost, offer_.currency + "/month", "exact arithmetic"));
    if (design == shown_) add_confirmed(report_, written_lines(needs_, offer_), row);
    if (scored_.contains(design)) add_missing(scored_.at(design), {named::zones}, row);
    const bool is_ruled_out = this->is_ruled_out(design, aim);
    const bool passes = design == choice_ || (!is_ruled_out && carries && aim.lines.empty() && choices_.prefix.empty());
    const auto verdict = passes ? analysis::Verdict::passed : is_ruled_out ? analysis::Verdict::failed : analysis::Verdict::undecided;
    row.expectations.push_back({.text = "all requirements", .verdict = verdict, .because = ""});
    to(std::move(row));
  }
}

KnownDesigns known_from(const std::vector<std::optional<analysis::SweepRow>>& points, const Choices& choices) {
  KnownDesigns known;
  known.figures.reserve(points.size());
  for (std::uint64_t design = 0; design < points.size(); ++design) {
    Figures& figures = known.figures.emplace_back();
    if (!points[design]) continue;
    analysis::Metrics metrics = points[design]->metrics;
    for (analysis::Metric& metric : metrics)
      if (metric_prefix(metric) == choices.prefix) remove_cluster(metric);
    if (const analysis::Metric* cost = analysis::find(metrics, named::cost_month)) figures.cost = cost->value.value_or(figures.cost);
    if (const analysis::Metric* carried = analysis::find(metrics, named::throughput_healthy)) figures.healthy = carried->value.value_or(0);
    const std::size_t layout = choices.layout_index(design);
    if (analysis::find(metrics, named::uptime_all) != nullptr && !known.solutions.contains(layout))
      known.solutions.emplace(layout, Availability::of(metrics));
  }
  return known;
}

}  // namespace nines::scenarios
