#include "scenarios/report/designs.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/choose/frontier.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/compare/compare.hpp"
#include "scenarios/run/expect.hpp"
#include "scenarios/sweep/overview.hpp"
#include "sim/base/check.hpp"

namespace nines::scenarios {
namespace {

// Marks the designs that another one beats in cost and downtime. Designs without a price or a downtime are not compared.
void mark_beaten(std::vector<DesignRow>& designs) {
  std::vector<analysis::Choice> choices;
  std::vector<std::size_t> compared;
  std::set<std::string> currencies;
  for (std::size_t i = 0; i < designs.size(); ++i) {
    const analysis::Metric *cost = find(designs[i].metrics, analysis::named::cost_month), *down = most_down(designs[i].metrics);
    if (cost == nullptr || down == nullptr || !cost->value || !down->value) continue;
    if (!std::isfinite(*cost->value) || !std::isfinite(*down->value)) continue;
    currencies.insert(cost->unit);
    choices.push_back({.cost = *cost->value, .downtime = *down->value});
    compared.push_back(i);
  }
  if (currencies.size() != 1) return;
  for (const analysis::Ranked& one : analysis::ranked(choices)) designs[compared[one.index]].is_beaten = one.beaten.has_value();
}

// "replication" for the axis cluster.replication.
std::string title_of(const Dimension& dimension) { return dimension.name.substr(dimension.name.rfind('.') + 1); }

// The sweep as `nines sweep` sums it up.
Overview overview_of(const Space& space, const std::vector<std::optional<analysis::SweepRow>>& points) {
  Overview overview(space);
  for (std::uint64_t point = 0; point < points.size(); ++point) {
    if (!points[point]) continue;
    const auto scenario = space.scenario(point);
    Row row{.point = point, .replications = points[point]->replications, .years = 0, .fingerprint = {}, .metrics = points[point]->metrics, .expectations = {}, .warnings = {}};
    row.alarms = points[point]->alarms;
    if (row.replications > 0) row.fingerprint = std::to_string(point);  // Simulated histories differ from each other.
    if (scenario && *scenario) row.expectations = judge((*scenario)->expect, row.metrics);
    // The designs of an advice also have requirements that no expectation contains, such as the number of zones.
    const analysis::SweepVerdict recorded = points[point]->expectations;
    if (worst(row.expectations) == analysis::Verdict::passed && (recorded == analysis::SweepVerdict::failed || recorded == analysis::SweepVerdict::undecided))
      row.expectations.push_back({.text = "all requirements",
                                  .verdict = recorded == analysis::SweepVerdict::failed ? analysis::Verdict::failed : analysis::Verdict::undecided,
                                  .because = "see nines advise"});
    if (row.expectations.empty() && recorded == analysis::SweepVerdict::passed)
      row.expectations.push_back({.text = "all requirements", .verdict = analysis::Verdict::passed, .because = "see nines advise"});
    overview.add(row);
  }
  return overview;
}

analysis::AnswerTable stored_table(const nlohmann::json& stored) {
  using Align = analysis::AnswerTable::Align;
  analysis::AnswerTable table;
  for (const auto& heading : stored.at("headings"))
    table.headings.push_back(
        {heading.at("title").get<std::string>(), heading.at("unit").get<std::string>(), heading.at("align") == "right" ? Align::right : Align::left});
  stored.at("rows").get_to(table.rows);
  stored.at("keys").get_to(table.keys);
  stored.at("notes").get_to(table.notes);
  for (std::vector<std::string>& row : table.rows) row.resize(table.headings.size());  // The file may have been edited.
  return table;
}

analysis::ShortAnswer compared_answer(const nlohmann::json& result) {
  analysis::ShortAnswer answer;
  result.at("title").get_to(answer.title);
  const auto parts = result.find("answer_parts");
  if (parts == result.end()) {  // Earlier releases store only sentences.
    result.at("answer").get_to(answer.sentences);
    return answer;
  }
  parts->at("alarms").get_to(answer.alarms);
  parts->at("sentences").get_to(answer.sentences);
  for (const auto& line : parts->at("lines")) answer.lines.push_back({line.at("figure").get<std::string>(), line.at("words").get<std::string>()});
  if (const auto table = parts->find("table"); table != parts->end()) answer.table = stored_table(*table);
  return answer;
}

}  // namespace

void keep_most_relevant(std::vector<std::optional<analysis::SweepRow>>& points) {
  const auto count = static_cast<std::uint64_t>(std::count_if(points.begin(), points.end(), [](const auto& row) { return row.has_value(); }));
  if (count <= most_designs) return;
  std::vector<analysis::Choice> choices;
  std::vector<std::size_t> compared;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (!points[i]) continue;
    const analysis::Metric *cost = find(points[i]->metrics, analysis::named::cost_month), *down = most_down(points[i]->metrics);
    if (cost == nullptr || down == nullptr || !cost->value || !down->value) {
      points[i].reset();
      continue;
    }
    choices.push_back({.cost = *cost->value, .downtime = *down->value});
    compared.push_back(i);
  }
  std::vector<analysis::Ranked> order = analysis::ranked(choices);  // The cheapest first.
  const auto is_important = [&](const analysis::Ranked& one) {
    return !one.beaten || points[compared[one.index]]->expectations == analysis::SweepVerdict::passed;
  };
  std::stable_partition(order.begin(), order.end(), is_important);
  for (std::size_t i = most_designs; i < order.size(); ++i) points[compared[order[i].index]].reset();
}

Designs designs_of(const Space& space, const std::string& name, const std::string& question, std::vector<std::optional<analysis::SweepRow>> points) {
  SIM_CHECK(points.size() == space.points(), "the result has a row for every point of the sweep");
  const Overview overview = overview_of(space, points);
  Designs designs{.name = name, .question = question, .answer = overview.book(name).answer, .axes = {}, .all = {}};
  for (const Dimension& dimension : space.dimensions()) designs.axes.push_back(title_of(dimension));
  for (std::uint64_t point = 0; point < points.size(); ++point) {
    if (!points[point]) continue;
    if (overview.pick() && overview.pick()->point == point) designs.chosen = designs.all.size();
    DesignRow& design = designs.all.emplace_back();
    const std::vector<std::size_t> at = space.coordinates(point);
    for (std::size_t d = 0; d < at.size(); ++d) design.values.push_back(space.dimensions()[d].labels[at[d]]);
    design.metrics = std::move(points[point]->metrics);
    design.expectations = points[point]->expectations;
    design.alarms = std::move(points[point]->alarms);
    design.point = point;
    design.replications = points[point]->replications;
  }
  mark_beaten(designs.all);
  return designs;
}

std::optional<Designs> compared_designs(const std::string& json) {
  using Json = nlohmann::json;
  const Json result = Json::parse(json, nullptr, false);
  if (!result.is_object() || !result.contains("tool") || !result.contains("availability") || !result.contains("price")) return std::nullopt;
  Designs designs{.name = "Comparison", .question = {}, .answer = {}, .axes = {"scenario"}, .all = {}};
  try {
    designs.answer = compared_answer(result);
    designs.version = result.value("version", "");
    designs.build = result.value("build", "");
    const std::string money = result.at("price").at("units").at("cost").get<std::string>();
    for (const Json& row : result.at("availability").at("rows")) {
      DesignRow& design = designs.all.emplace_back();
      const auto name = row.at("scenario").get<std::string>();
      design.values = {name};
      const auto add = [&](const char* table, const char* column, const char* metric, const std::string& unit) {
        for (const Json& other : result.at(table).at("rows"))
          if (other.at("scenario").get<std::string>() == name && other.at(column).is_number())
            design.metrics.push_back({.name = metric, .value = other.at(column).get<double>(), .low = {}, .high = {}, .unit = unit, .method = {}});
      };
      add("availability", "downtime", analysis::named::downtime, "min/year");
      add("price", "cost", analysis::named::cost_month, money);
      add("load", "healthy", analysis::named::throughput_healthy, "1/s");
    }
  } catch (const Json::exception&) {
    return std::nullopt;
  }
  mark_beaten(designs.all);
  return designs;
}

Designs designs_of(const std::vector<Findings>& answers) {
  std::vector<Side> sides;
  Designs designs{.name = "Comparison", .question = {}, .answer = {}, .axes = {"scenario"}, .all = {}};
  for (const Findings& found : answers) {
    const std::string& name = found.report.provenance.scenario;
    sides.push_back({.name = name, .operand = name, .metrics = found.report.metrics, .scenario = found.scenario, .alarms = found.report.raised});
    designs.all.push_back({.values = {name}, .metrics = found.report.metrics, .alarms = found.report.raised});
    const auto& expected = found.report.expectations;
    if (expected.empty()) continue;
    const analysis::Verdict worst_of = worst(expected);
    designs.all.back().expectations = worst_of == analysis::Verdict::passed   ? analysis::SweepVerdict::passed
                                      : worst_of == analysis::Verdict::failed ? analysis::SweepVerdict::failed
                                                                              : analysis::SweepVerdict::undecided;
  }
  designs.answer = comparison(sides).answer;
  mark_beaten(designs.all);
  return designs;
}

}  // namespace nines::scenarios
