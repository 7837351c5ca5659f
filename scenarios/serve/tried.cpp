#include "scenarios/serve/tried.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/compare/difference.hpp"
#include "scenarios/report/designs_json.hpp"
#include "scenarios/report/sweep_designs.hpp"
#include "scenarios/serve/tried_text.hpp"
#include "scenarios/sweep/aims.hpp"

namespace nines::scenarios {
namespace {

namespace named = analysis::named;
using analysis::AnswerLine;
using analysis::Metric;

// `amount` writes a positive difference with its unit. `noun` follows "more" or "less".
AnswerLine difference_in(const char* name, const TriedDesign& pinned, const TriedDesign& shown, std::string (*amount)(double, const Metric&),
                         const char* noun = "") {
  const Metric *was = find(pinned.row.metrics, name), *is = find(shown.row.metrics, name);
  if (was == nullptr || is == nullptr || !was->value || !is->value) return {"", "cannot be compared"};
  if (was->unit != is->unit) return {"", "cannot be compared with " + amount(*was->value, *was)};
  const double by = *is->value - *was->value;
  if (std::abs(by) <= 1e-6 * std::abs(*was->value)) return {"", "the same"};
  const Side base{.name = {}, .operand = {}, .metrics = {*was}}, head{.name = {}, .operand = {}, .metrics = {*is}};
  const analysis::Difference limits = change_of(base, head, *was, *is).by;
  const std::string words = amount(std::abs(by), *is) + (by > 0 ? " more" : " less") + noun;
  if (limits.low && limits.high && *limits.low < 0 && *limits.high > 0) return {"", words + ", within the noise"};
  return {"", words, by * worse_is(*is) > 0 ? AnswerLine::Mark::bad : AnswerLine::Mark::good};
}

std::string said_in(const TriedDesign& point, const std::string& field) {
  const auto found = std::find_if(point.parts.begin(), point.parts.end(), [&](const NamePart& part) { return part.field == field; });
  return found == point.parts.end() ? "" : found->words;
}

// The name of the first design also says what the others change.
std::string tried_name(const TriedDesign& point, const std::vector<TriedDesign>& points) {
  const TriedDesign& first = points.front();
  std::string changes;
  for (const NamePart& part : point.parts) {
    const auto differs = [&](const TriedDesign& other) { return said_in(other, part.field) != part.words; };
    const bool is_telling = &point == &first ? part.field == "brokers" && std::any_of(points.begin(), points.end(), differs) : differs(first);
    if (is_telling && !part.words.empty()) changes += (changes.empty() ? "" : ", ") + part.words;
  }
  if (changes.empty()) return point.scenario;
  return &point != &first && point.scenario == first.scenario ? changes : point.scenario + ": " + changes;
}

AnswerLine throughput_difference(const TriedDesign& pinned, const TriedDesign& shown) {
  if (pinned.commands != shown.commands) return {"", "cannot be compared with " + pinned.commands};
  return difference_in(named::throughput_healthy, pinned, shown, [](double per_s, const Metric&) { return analysis::rate_said(per_s); });
}

AnswerLine cost_difference(const TriedDesign& pinned, const TriedDesign& shown) {
  const auto amount = [](double money, const Metric& cost) { return analysis::money_said(money, cost.unit.substr(0, cost.unit.find('/'))); };
  AnswerLine line = difference_in(named::cost_month, pinned, shown, amount);
  if (pinned.bill_lacks == shown.bill_lacks || line.mark == AnswerLine::Mark::none) return line;
  return {"", line.words + ", but the bills cover different parts"};
}

std::vector<AnswerLine> tried_differences(const TriedDesign& pinned, const TriedDesign& shown) {
  return {difference_in(
              named::downtime, pinned, shown, [](double minutes, const Metric&) { return analysis::time_said(60 * minutes); }, " downtime"),
          difference_in(named::quorum_per_year, pinned, shown, [](double often, const Metric&) { return analysis::said(often) + " a year"; }),
          throughput_difference(pinned, shown), cost_difference(pinned, shown)};
}

Designs tried_designs(const std::vector<TriedDesign>& points, std::size_t shown) {
  Designs designs{.name = "designs", .question = "The designs that were tried", .answer = {}, .axes = {"design"}, .all = {}, .chosen = shown};
  std::vector<std::string> names;
  for (const TriedDesign& point : points) {
    const std::string& name = names.emplace_back(tried_name(point, points));
    const auto number = std::count(names.begin(), names.end(), name);  // Texts may differ in keys that have no field.
    designs.all.emplace_back(point.row).values = {number == 1 ? name : name + " (" + std::to_string(number) + ')'};
    std::erase_if(designs.all.back().metrics, [&](const Metric& metric) {  // One axis has one unit.
      if (metric.name == named::throughput_healthy) return point.commands != points[shown].commands;
      const Metric* leading = find(points[shown].row.metrics, metric.name);
      return leading != nullptr && leading->unit != metric.unit;
    });
  }
  mark_beaten(designs);
  return designs;
}

}  // namespace

std::string tried_point(const Scenario& scenario, const analysis::Report& report, const std::vector<NamePart>& parts) {
  TriedDesign point{.scenario = scenario.metadata.name, .parts = parts, .row = {}, .bill_lacks = report.subject.price_lacks};
  const Metric* slowest = worst_of(report.metrics, named::throughput_healthy);
  for (const analysis::Subject::Cluster& cluster : report.subject.clusters)
    if (slowest != nullptr && (slowest->cluster.empty() || slowest->cluster == cluster.name)) point.commands = cluster.commands;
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
  return tried_text(point);
}

std::optional<TriedComparison> compare_tried(const std::vector<std::string>& points, std::size_t shown, std::size_t pinned) {
  std::vector<TriedDesign> all;
  for (const std::string& text : points)
    if (auto read = read_tried(text)) all.push_back(std::move(*read));
  if (all.size() != points.size() || shown >= all.size() || pinned >= all.size()) return std::nullopt;
  TriedComparison compared{.differences = {}, .designs = designs_json(tried_designs(all, shown))};
  compared.differences.lines = tried_differences(all[pinned], all[shown]);
  return compared;
}

}  // namespace nines::scenarios
