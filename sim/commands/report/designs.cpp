#include "sim/commands/report/designs.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <cmath>

#include <nlohmann/json.hpp>

#include "analysis/export/sweep_reading.hpp"
#include "analysis/report/board/design.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/compare/compare.hpp"
#include "sim/commands/compare/decision.hpp"
#include "sim/commands/report/answer_parts.hpp"
#include "sim/commands/report/paper.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/aims.hpp"

namespace nines::scenarios {
namespace {

analysis::ShortAnswer compared_answer(const nlohmann::json& result) {
  analysis::ShortAnswer answer;
  if (const auto parts = result.find("answer_parts"); parts != result.end())
    answer = answer_from(parts->dump());
  else  // Earlier releases store only sentences.
    for (const nlohmann::json& sentence : result.at("answer")) answer.sentences.emplace_back(sentence.get<std::string>());
  result.at("title").get_to(answer.title);
  answer.board = stored_board(result.value("board", nlohmann::json()).dump());
  return answer;
}

analysis::Metrics evaluated_metrics(const nlohmann::json& stored) {
  analysis::Metrics metrics;
  for (const auto& [name, metric] : stored.items()) {
    const auto part = [&from = metric](const char* key) {
      return from.contains(key) && from[key].is_number() ? std::optional(from[key].get<double>()) : std::nullopt;
    };
    metrics.push_back({.name = name,
                       .value = part("value"),
                       .low = part("low"),
                       .high = part("high"),
                       .unit = metric.at("unit").get<std::string>(),
                       .method = {},
                       .band_low = part("band_low"),
                       .band_high = part("band_high")});
    if (metric.contains("detail") && metric["detail"].is_string()) metrics.back().detail = metric["detail"].get<std::string>();
  }
  return metrics;
}

// Earlier releases store no board. Their sentences name the choice, so it has only the figures.
std::shared_ptr<const analysis::board::Board> board_of_figures(const std::vector<DesignRow>& rows) {
  analysis::board::Question question{.kind = analysis::board::Question::Kind::unlike, .most_rows = rows.size()};
  for (const DesignRow& row : rows) question.designs.push_back(analysis::board::design_of(row.values.front(), {&row.metrics}));
  return std::make_shared<const analysis::board::Board>(board_of(question));
}

}  // namespace

analysis::DesignVerdict verdict_of(const DesignRow& design) {
  using enum analysis::DesignVerdict::Kind;
  analysis::DesignVerdict verdict = analysis::verdict_of({}, design.alarms);
  verdict.requirements = design.expectations == analysis::SweepVerdict::none ? 0 : 1;
  verdict.kind = std::max(verdict.kind, design.expectations == analysis::SweepVerdict::failed      ? missed
                                        : design.expectations == analysis::SweepVerdict::undecided ? undecided
                                                                                                   : met);
  return verdict;
}

void mark_beaten(Designs& designs) {
  std::vector<analysis::Aims> aims;
  std::set<std::string> currencies;
  for (const DesignRow& design : designs.all) {
    aims.push_back(aims_of(design.metrics));
    aims.back().others.back() = verdict_of(design).is_ruled_out() ? 1 : 0;  // Then it beats none that can be chosen.
    if (const analysis::Metric* cost = find(design.metrics, analysis::named::cost_month)) currencies.insert(cost->unit);
  }
  if (currencies.size() > 1)
    for (analysis::Aims& one : aims) one.cost = analysis::Aims::unknown;
  const std::vector<bool> frontier = analysis::pareto_frontier(aims);
  analysis::Shortlist shortlist;
  for (std::size_t i = 0; i < aims.size(); ++i) {
    DesignRow& design = designs.all[i];
    design.is_beaten = !frontier[i] || verdict_of(design).is_ruled_out();
    count(aims[i], !design.is_beaten, design.expectations, designs.counts);
    analysis::DesignStanding standing(design.metrics, verdict_of(design).kind);
    if (currencies.size() > 1) standing.forget_cost();
    if (!std::isnan(aims[i].downtime)) shortlist.add(i, std::move(standing));
  }
  for (const analysis::Shortlist::Entry& entry : shortlist.entries()) {
    designs.counts.shortlist += entry.designs.size();
    for (const std::uint64_t i : entry.designs) designs.all[i].is_on_shortlist = true;
  }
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
      for (const Json& evaluation : result.value("evaluations", Json::array()))  // Earlier releases store only the tables.
        if (evaluation.at("name").get<std::string>() == name) design.metrics = evaluated_metrics(evaluation.at("metrics"));
    }
  } catch (const Json::exception&) {
    return std::nullopt;
  }
  mark_beaten(designs);
  if (!designs.answer.board && !result.contains("verdict")) designs.answer.board = board_of_figures(designs.all);
  return designs;
}

Designs compared_designs(const std::vector<Side>& sides, analysis::ShortAnswer answer) {
  Designs designs{.name = "Comparison", .question = {}, .answer = std::move(answer), .axes = {"scenario"}, .all = {}};
  const Decision decision = sides.empty() ? Decision{} : decide(sides);
  std::vector<analysis::ProductWords> products;
  for (const Side& side : sides) {
    const analysis::DesignFigures& figures = decision.of(side);
    designs.all.push_back({figures, {side.name}});
    designs.all.back().expectations = sweep_verdict(decision.of(side).requirements);
    if (side.scenario == nullptr) continue;
    designs.all.back().limits = limits_of(*side.scenario);
    products.push_back(table_words_of(*side.scenario));
  }
  designs.words = analysis::table_words(products);
  mark_beaten(designs);
  if (!sides.empty()) designs.paper = std::make_shared<const Paper>(comparison_paper(sides, designs.answer));
  return designs;
}

Designs designs_of(const std::vector<Findings>& answers) {
  std::vector<Side> sides;
  for (const Findings& found : answers) {
    const std::string& name = found.report.provenance.scenario;
    Side& side = sides.emplace_back(Side{{name, found.report.metrics, found.report.alarms}, name});
    side.scenario = found.scenario;
    side.source = found.source.get();
  }
  return compared_designs(sides, comparison(sides).answer);
}

}  // namespace nines::scenarios
