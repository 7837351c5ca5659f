#include "sim/server/tried.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/commands/report/designs_json.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/server/fields.hpp"
#include "sim/server/overview/design_overview.hpp"
#include "sim/server/overview/tried_board.hpp"
#include "sim/server/tried_text.hpp"

namespace nines::scenarios {
namespace {

namespace named = analysis::named;
using analysis::AnswerLine;
using analysis::Metric;

// "310 USD more", "12 min less downtime", "was 1 failed broker". `was` and `is` differ.
std::string change_said(const analysis::Score& was, const analysis::Score& is, const std::string& commands) {
  if (!was.value || !is.value) return "was " + was.text;
  const double by = *is.value - *was.value;
  const char *more = by > 0 ? " more" : " less", *less = by > 0 ? " less" : " more";
  if (is.row->metric == named::cost_month) return analysis::money_said(std::abs(by), is.unit.substr(0, is.unit.find('/'))) + more;
  if (is.row->metric == named::uptime_all) return analysis::time_said(std::abs(by) * seconds(year)) + less + " downtime";
  return is.unit == "1/s" ? analysis::throughput_said(std::abs(by), commands) + more : "was " + was.text;
}

std::string said_in(const TriedDesign& point, const std::string& field) {
  const auto found = std::find_if(point.parts.begin(), point.parts.end(), [&](const NamePart& part) { return part.field == field; });
  return found == point.parts.end() ? "" : found->words;
}

// Whether this field has only moved along with the number of regions, or with the servers of a single group.
bool has_only_followed(const NamePart& part, const TriedDesign& point, const TriedDesign& first) {
  const auto has_changed = [&](const char* field) { return said_in(point, field) != said_in(first, field); };
  if (part.field == "replicas") return has_changed("brokers") && said_in(point, "partitions").empty();
  const bool is_of_places = part.field == "zones" || part.field == "region2" || part.field == "region3";
  return is_of_places && has_changed("regions") && said_in(point, changes_part).find(part.words) == std::string::npos;
}

std::string tried_name(const TriedDesign& point, const std::vector<TriedDesign>& points) {
  const TriedDesign& first = *std::ranges::find(points, point.scenario, &TriedDesign::scenario);
  std::string changes;
  for (const NamePart& part : point.parts)
    if (part.field != changes_part && !part.words.empty() && said_in(first, part.field) != part.words && !has_only_followed(part, point, first))
      changes += (changes.empty() ? "" : ", ") + part.words;
  const std::string own = said_in(point, changes_part);
  if (changes.empty()) return own.empty() ? point.scenario : point.scenario + ": " + own;
  return &first == &points.front() ? changes : point.scenario + ": " + changes;
}

std::string why_apart(const TriedDesign& one, const TriedDesign& shown) {
  if (one.product != shown.product) return "another product";
  if (one.load != shown.load) return "another load";
  // Their verdicts would mean different things.
  const std::string target = said_in(one, "target"), shown_target = said_in(shown, "target");
  if (target != shown_target && target != serve::no_target_said && shown_target != serve::no_target_said) return "another target";
  const Metric *cost = find(one.row.metrics, named::cost_month), *shown_cost = find(shown.row.metrics, named::cost_month);
  if (cost != nullptr && shown_cost != nullptr && cost->unit != shown_cost->unit) return "another currency";
  return one.bill_lacks != shown.bill_lacks ? "a bill with other parts" : "";
}

analysis::ProductWords words_of_tried(const TriedDesign& design) {
  analysis::ProductWords words;
  words.broker = design.broker;
  return words;
}

analysis::ShortAnswer tried_differences(const TriedDesign& pinned, const TriedDesign& shown) {
  const analysis::ProductWords product = words_of_tried(shown);
  const auto card_of = [&](const TriedDesign& design) { return analysis::scorecard_of({.metrics = &design.row.metrics, .words = product}); };
  const analysis::Scorecard was = card_of(pinned), is = card_of(shown);
  const analysis::DesignStanding before(pinned.row.metrics, {}), after(shown.row.metrics, {});
  const auto line_at = [&](std::size_t r) -> AnswerLine {
    const bool is_cost = is[r].row->metric == named::cost_month;
    if (was[r].is_known && is[r].is_known && was[r].unit != is[r].unit) return {"", "cannot be compared with " + was[r].text};
    if (is[r].unit == "1/s" && pinned.commands != shown.commands) return {"", "cannot be compared with " + pinned.commands};
    if (was[r].text == is[r].text) return {"", "the same"};
    const bool is_in_bytes = is[r].unit == "1/s" && analysis::command_bytes_in(shown.row.metrics, "") > 0;
    const std::string words = is_in_bytes ? "was " + was[r].text : change_said(was[r], is[r], shown.commands);
    if (is_cost && pinned.bill_lacks != shown.bill_lacks) return {"", words + ", but the bills cover different parts"};
    const analysis::Ahead who = ahead_in(r, after, before);
    if (who == analysis::Ahead::neither) return {"", was[r].is_known && is[r].is_known ? words + ": about the same" : words};
    return {"", words, who == analysis::Ahead::first ? AnswerLine::Mark::good : AnswerLine::Mark::bad};
  };
  analysis::ShortAnswer answer;
  for (std::size_t r = 0; r < is.size(); ++r)
    if (is_tile(*is[r].row)) answer.lines.push_back(line_at(r));
  if (const std::string words = less_safe_said(after, before, "the pinned design"); !words.empty())
    answer.alarms.push_back("It is " + reworded(words, product) + '.');
  if (const std::string words = given_up_said(before, after); !words.empty())
    answer.sentences.push_back("The pinned design is less safe. " + reworded(words, product) + '.');
  return answer;
}

analysis::ShortAnswer loss_differences(const TriedDesign& pinned, const TriedDesign& shown) {
  using enum AnswerLine::Mark;
  const analysis::Scorecard was = analysis::scorecard_of({.metrics = &pinned.row.metrics, .words = words_of_tried(shown)});
  analysis::ShortAnswer answer;
  answer.lines.resize(2 * was.size());
  for (std::size_t r = 0; r < was.size(); ++r) {
    const std::optional<analysis::LossOutcome> old = was[r].loss, now = old ? outcome_of(*was[r].row, shown.row.metrics) : std::nullopt;
    if (!old || !now) continue;
    const double failed_before = old->share * old->seconds, failed = now->share * now->seconds;
    if (was[r].row->matters.is_exceeded(failed, failed_before))
      answer.lines[2 * r] = {was[r].title, "was " + failing_said(*old, ""), failed < failed_before ? good : bad};
    if (lost_said(*old) != lost_said(*now) && old->lost_s != now->lost_s)
      answer.lines[2 * r + 1] = {was[r].title, "was " + lost_said(*old), now->lost_s < old->lost_s ? good : bad};
  }
  return answer;
}

void use_currency_of(const TriedDesign& shown, TriedDesign& other) {
  const Metric* bill = find(shown.row.metrics, named::cost_month);
  if (bill == nullptr || shown.dollar <= 0 || other.dollar <= 0) return;
  for (analysis::board::Target& budget : other.board.terms.targets)
    if (budget.metric == named::cost_month) budget.value *= shown.dollar / other.dollar;
  for (Metric& cost : other.row.metrics) {
    if (cost.name != named::cost_month || cost.unit == bill->unit) continue;
    cost = rescaled(cost, shown.dollar / other.dollar);
    cost.unit = bill->unit;
  }
}

Designs tried_designs(const std::vector<TriedDesign>& points, std::size_t shown, const TriedComparison& comparison) {
  Designs designs{.name = "designs", .question = "The designs that were tried", .answer = {}, .axes = {"design"}, .all = {}, .chosen = 0};
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (i == shown) designs.chosen = designs.all.size();
    if (comparison.apart[i].empty()) designs.all.emplace_back(points[i].row).values = {comparison.names[i]};
  }
  designs.words = words_of_tried(points[shown]);
  mark_beaten(designs);
  return designs;
}

TriedRow tried_row_of(const analysis::board::Design& design) {
  const analysis::board::Row own = analysis::board::board_of({.designs = {design}}).rows.front();
  TriedRow row{static_cast<const analysis::board::Terms&>(design), own.verdict, own.remark, own.is_ruled_out, design.tested_per_s};
  constexpr std::array of_columns{named::cost_month, named::uptime_all, named::downtime, named::throughput_healthy};
  std::erase_if(row.terms.targets, [&](const analysis::board::Target& one) { return std::ranges::count(of_columns, one.metric) == 0; });
  return row;
}

}  // namespace

std::string tried_point(const Scenario& scenario, const analysis::Report& report, const std::vector<NamePart>& parts) {
  TriedDesign point{
      .scenario = scenario.metadata.name, .parts = parts, .row = {}, .bill_lacks = report.subject.price_lacks, .broker = table_words(report.subject).broker};
  for (const Cluster& cluster : scenario.clusters) {
    const Load& load = cluster.load;
    point.product += product_or_default(cluster.product).words.name + ';';
    // The appends of a process instance differ between releases, so its tasks are compared instead.
    point.load += load.kind == Load::Kind::process_instances
                      ? fmt::format("{:.4g} {} {};", load.process_instances_per_s, load.payload_bytes, said_in(point, "tasks"))
                      : fmt::format("{:.4g} {};", load.appends_per_s, load.bytes);
  }
  const Metric* slowest = worst_of(report.metrics, named::throughput_healthy);
  for (const analysis::Subject::Cluster& cluster : report.subject.clusters)
    if (slowest != nullptr && (slowest->cluster.empty() || slowest->cluster == cluster.name)) point.commands = cluster.commands;
  const auto keep = [&](const Metric* worst, const std::string& name) {
    if (worst == nullptr) return;
    Metric& kept = point.row.metrics.emplace_back(*worst);
    kept.name = name;
    kept.cluster.clear();
  };
  for (const std::string& name : {std::string(named::downtime), std::string(named::quorum_infrastructure), analysis::in_bytes(named::throughput_healthy)})
    keep(worst_of(report.metrics, name), name);
  const analysis::board::Design on_board = serve::as_board_design(scenario, report);
  for (const char* name : {named::downtime_systemic, named::quorum_systemic, named::survives_zone}) keep(on_board.find(name), name);
  point.board = tried_row_of(on_board);
  for (const analysis::ScoreRow& row : analysis::score_rows()) {
    if (row.loss)
      point.losses.push_back(outcome_of(row, report.metrics));
    else if (!row.is_verdict())
      keep(metric_of(row, report.metrics), row.metric);
  }
  point.row.expectations = sweep_verdict(report.expectations);
  point.dollar = rate_to_bill(scenario.costs, "USD").value_or(0);
  point.row.limits = limits_of(scenario);
  // The chart shows two alarms, and marks a design that one of them rules out.
  const std::vector<analysis::Alarm> obstacles = analysis::verdict_of(report).obstacles;
  point.row.alarms = obstacles.empty() ? report.alarms : obstacles;
  point.row.alarms.resize(std::min<std::size_t>(point.row.alarms.size(), 2));
  return tried_text(point);
}

std::optional<TriedComparison> compare_tried(const std::vector<std::string>& points, std::size_t shown, std::size_t pinned) {
  std::vector<TriedDesign> all;
  for (const std::string& text : points)
    if (auto read = read_tried(text)) all.push_back(std::move(*read));
  if (all.size() != points.size() || shown >= all.size() || pinned >= all.size()) return std::nullopt;
  for (TriedDesign& point : all) use_currency_of(all[shown], point);
  TriedComparison comparison{.differences = tried_differences(all[pinned], all[shown]), .names = {}, .apart = {}, .designs = {}};
  comparison.losses = loss_differences(all[pinned], all[shown]);
  std::map<std::string, int> uses;  // Texts may differ in keys that have no field.
  for (const TriedDesign& point : all) {
    const std::string name = tried_name(point, all);
    const int number = ++uses[name];
    comparison.names.push_back(number == 1 ? name : fmt::format("{} ({})", name, number));
    comparison.apart.push_back(why_apart(point, all[shown]));
  }
  comparison.designs = designs_json(tried_designs(all, shown, comparison));
  comparison.overview = serve::tried_board_json(all, shown, pinned, comparison);
  return comparison;
}

}  // namespace nines::scenarios
