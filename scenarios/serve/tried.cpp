#include "scenarios/serve/tried.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/compare/difference.hpp"
#include "scenarios/report/sweep_designs.hpp"
#include "scenarios/sweep/aims.hpp"

namespace nines::scenarios::serve {
namespace {

namespace named = analysis::named;
using analysis::AnswerLine;
using analysis::Metric;

// The metrics of the report that belong to the same cluster as the worst one of this name.
analysis::ClusterFigures worst_figures(const analysis::Report& report, const char* name) {
  const Metric* worst = worst_of(report.metrics, name);
  analysis::ClusterFigures figures{.metrics = &report.metrics, .prefix = worst == nullptr || worst->cluster.empty() ? "" : worst->cluster + '.'};
  for (const analysis::Subject::Cluster& cluster : report.subject.clusters)
    if (figures.prefix.empty() || figures.prefix == cluster.name + '.') figures.cluster = cluster;
  return figures;
}

Tile empty_tile(const char* label, const analysis::ClusterFigures& figures) {
  return {label + (figures.prefix.empty() ? "" : " of " + figures.cluster.name), "unknown", ""};
}

Tile availability_tile(const analysis::ClusterFigures& figures) {
  Tile tile = empty_tile("Availability", figures);
  if (const Metric* up = figures.find(named::uptime_all)) tile.figure = analysis::availability_said(*up);
  if (const Metric* down = figures.find(named::downtime); down != nullptr && down->value)
    tile.note = analysis::time_said(60 * *down->value) + " of downtime a year" + analysis::ranges_said(*down);
  return tile;
}

Tile quorum_tile(const analysis::ClusterFigures& figures) {
  Tile tile = empty_tile("Quorum loss", figures);
  const Metric* often = figures.find(named::quorum_per_year);
  if (often == nullptr) return tile;
  const analysis::Metrics alone{*often};
  tile.figure = analysis::quorum_loss_line({.metrics = &alone, .prefix = figures.prefix}).words;
  if (const auto mean_s = figures.value("quorum_loss.cluster.mean")) tile.note = analysis::time_said(*mean_s) + " on average";
  return tile;
}

Tile throughput_tile(const analysis::ClusterFigures& figures) {
  Tile tile = empty_tile("Throughput", figures);
  if (const auto per_s = figures.value(named::throughput_healthy)) tile.figure = analysis::throughput_said(*per_s, figures.cluster.commands);
  tile.note = figures.cluster.demand_per_s > 0 ? analysis::rate_said(figures.cluster.demand_per_s) + " needed" : "no load is given";
  return tile;
}

Tile cost_tile(const analysis::Subject& subject) {
  return subject.price.empty() ? Tile{"Cost", "unknown", "the scenario has no prices"} : Tile{"Cost", subject.price, "a month" + subject.price_lacks};
}

// `amount` writes a positive difference with its unit. `noun` follows "more" or "less".
AnswerLine difference_in(const char* name, const Point& pinned, const Point& shown, std::string (*amount)(double, const Metric&),
                         const char* noun = "") {
  const Metric *was = find(pinned.row.metrics, name), *is = find(shown.row.metrics, name);
  if (was == nullptr || is == nullptr || !was->value || !is->value || was->unit != is->unit) return {"", "cannot be compared"};
  const double by = *is->value - *was->value;
  if (std::abs(by) <= 1e-6 * std::abs(*was->value)) return {"", "the same"};
  const Side base{.name = {}, .operand = {}, .metrics = {*was}}, head{.name = {}, .operand = {}, .metrics = {*is}};
  const analysis::Difference limits = change_of(base, head, *was, *is).by;
  const std::string words = amount(std::abs(by), *is) + (by > 0 ? " more" : " less") + noun;
  if (limits.low && limits.high && *limits.low < 0 && *limits.high > 0) return {"", words + ", within the noise"};
  return {"", words, by * worse_is(*is) > 0 ? AnswerLine::Mark::bad : AnswerLine::Mark::good};
}

std::string said_in(const Point& point, const std::string& field) {
  const auto found = std::find_if(point.parts.begin(), point.parts.end(), [&](const Choice& part) { return part.value == field; });
  return found == point.parts.end() ? "" : found->text;
}

// The name of the first design also says what the others change.
std::string name_of(const Point& point, const std::vector<Point>& points) {
  const Point& first = points.front();
  std::string changes;
  for (const Choice& part : point.parts) {
    const auto differs = [&](const Point& other) { return said_in(other, part.value) != part.text; };
    const bool is_telling = &point == &first ? part.value == "brokers" && std::any_of(points.begin(), points.end(), differs) : differs(first);
    if (is_telling && !part.text.empty()) changes += (changes.empty() ? "" : ", ") + part.text;
  }
  if (changes.empty()) return point.scenario;
  return &point != &first && point.scenario == first.scenario ? changes : point.scenario + ": " + changes;
}

}  // namespace

std::vector<Tile> tiles_of(const analysis::Report& report) {
  return {availability_tile(worst_figures(report, named::uptime_all)), quorum_tile(worst_figures(report, named::quorum_per_year)),
          throughput_tile(worst_figures(report, named::throughput_healthy)), cost_tile(report.subject)};
}

Point point_of(const Scenario& scenario, const analysis::Report& report, const std::vector<FieldValue>& values) {
  Point point{.scenario = scenario.metadata.name, .parts = {}, .row = {}};
  for (const FieldValue& value : values) point.parts.push_back({value.name, value.said});
  for (const char* name : {named::uptime_all, named::downtime, named::quorum_per_year, named::throughput_healthy, named::cost_month}) {
    const Metric* worst = worst_of(report.metrics, name);
    if (worst == nullptr) continue;
    Metric& kept = point.row.metrics.emplace_back(*worst);
    kept.name = name;
    kept.cluster.clear();
  }
  point.row.expectations = sweep_verdict(report.expectations);
  point.row.limits = limits_of(scenario);
  // The chart shows two alarms, and marks a design that one of them rules out.
  const std::vector<analysis::Alarm> obstacles = analysis::verdict_of(report).obstacles;
  point.row.alarms = obstacles.empty() ? report.raised : obstacles;
  point.row.alarms.resize(std::min<std::size_t>(point.row.alarms.size(), 2));
  return point;
}

std::vector<AnswerLine> differences(const Point& pinned, const Point& shown) {
  return {difference_in(
              named::downtime, pinned, shown, [](double minutes, const Metric&) { return analysis::time_said(60 * minutes); }, " downtime"),
          difference_in(named::quorum_per_year, pinned, shown, [](double often, const Metric&) { return analysis::said(often) + " a year"; }),
          difference_in(named::throughput_healthy, pinned, shown, [](double per_s, const Metric&) { return analysis::rate_said(per_s); }),
          difference_in(named::cost_month, pinned, shown,
                        [](double money, const Metric& cost) { return analysis::money_said(money, cost.unit.substr(0, cost.unit.find('/'))); })};
}

Designs tried_designs(const std::vector<Point>& points, std::size_t shown) {
  Designs designs{.name = "designs", .question = "The designs that were tried", .answer = {}, .axes = {"design"}, .all = {}, .chosen = shown};
  std::vector<std::string> names;
  for (const Point& point : points) {
    const std::string& name = names.emplace_back(name_of(point, points));
    const auto number = std::count(names.begin(), names.end(), name);  // Texts may differ in keys that have no field.
    designs.all.emplace_back(point.row).values = {number == 1 ? name : name + " (" + std::to_string(number) + ')'};
  }
  mark_beaten(designs);
  return designs;
}

}  // namespace nines::scenarios::serve
