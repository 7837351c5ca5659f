#include "sim/server/overview/design_overview.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/figures/board_design.hpp"
#include "sim/server/json_text.hpp"
#include "sim/server/overview/ratings.hpp"

namespace nines::scenarios::serve {
namespace {

const char* tone_key(Rating::Tone tone) {
  constexpr std::array keys{"", "met", "undecided", "poor", "missed"};
  return keys.at(static_cast<std::size_t>(tone));
}

nlohmann::ordered_json ratings_json(const std::vector<Rating>& ratings) {
  auto all = nlohmann::ordered_json::array();
  for (const Rating& one : ratings)
    all.push_back({{"row", one.row}, {"tone", tone_key(one.tone)}, {"words", one.words}});
  return all;
}

// "✓ 8 of 8". An obstacle decides the verdict whatever the count is, so it is named instead.
std::string verdict_count(const analysis::board::Design& design) {
  const analysis::DesignVerdict& verdict = design.verdict;
  if (!verdict.obstacles.empty()) return "✗ " + analysis::capitalized(objection_to(design));
  if (verdict.requirements == 0) return "No requirements";
  const char* symbol = verdict.is_met() ? "✓" : verdict.is_ruled_out() ? "✗" : "?";
  return fmt::format("{} {} of {}", symbol, verdict.requirements - verdict.missed.size(),
                     verdict.requirements);
}

// The few words that continue the count.
std::string verdict_remark(const analysis::board::Design& design) {
  const analysis::DesignVerdict& verdict = design.verdict;
  if (!verdict.obstacles.empty() || verdict.requirements == 0) return {};
  const std::string noun = verdict.requirements == 1 ? "requirement " : "requirements ";
  if (!verdict.is_met()) return noun + "met. " + analysis::capitalized(objection_to(design));
  std::string words = noun + verdict_text(verdict).substr(std::string_view("✓ ").size());
  if (const std::string caveat = requests_caveat(verdict); !caveat.empty()) return words + ", but " + caveat;
  if (verdict.scope.clients_take_s > 0)
    return words + ", but clients wait up to " + analysis::time_said(verdict.scope.clients_take_s);
  return verdict.scope.decided_by.empty() ? words : words + ", but an assumption decides that";
}

nlohmann::ordered_json checks_json(const analysis::Report& report) {
  auto all = nlohmann::ordered_json::array();
  for (const analysis::Expectation& line : report.expectations)
    all.push_back({{"tone", tone_key(tone_of_requirement(line))},
                   {"words", analysis::requirement_said(line)},
                   {"shortfall", analysis::shortfall_said(line)}});
  return all;
}

struct BrokerPlace {
  std::string name;
  NodeId node;
};

// The regions of the first cluster's brokers, or their zones if there is only one region.
std::vector<BrokerPlace> broker_places(const Scenario& scenario, const world::Options& world) {
  const topology::Topology& map = world.topology;
  std::vector<BrokerPlace> regions, zones;
  const auto add = [](const std::string& name, NodeId node, std::vector<BrokerPlace>& all) {
    if (std::ranges::count(all, name, &BrokerPlace::name) == 0) all.push_back({name, node});
  };
  for (std::size_t b = 0; b < static_cast<std::size_t>(scenario.clusters.front().brokers); ++b) {
    const NodeId node = world.brokers[first_broker(scenario, 0) + b].node;
    add(map.regions[map.region_of(node).index()].name, node, regions);
    add(map.zones[map.nodes[node.index()].zone.index()].name, node, zones);
  }
  return regions.size() > 1 ? regions : zones;
}

// The median round trip of each pair of places, as the model uses it.
nlohmann::ordered_json round_trips_json(const Scenario& scenario, const world::Options& world) {
  constexpr std::size_t most_places = 15;
  std::vector<BrokerPlace> places = broker_places(scenario, world);
  places.resize(std::min(places.size(), most_places));
  const auto one_way_s = [&](const BrokerPlace& from, const BrokerPlace& to) {
    const topology::LinkLaw law = world.topology.link(from.node, to.node);
    return seconds(law.minimum + law.jitter_median);
  };
  auto all = nlohmann::ordered_json::array();
  for (auto a = places.begin(); a != places.end(); ++a)
    for (auto b = std::next(a); b != places.end(); ++b) {
      const auto is_about_them = [&](const std::string& warning) {
        return warning.find(a->name + " and " + b->name) != std::string::npos ||
               warning.find(b->name + " and " + a->name) != std::string::npos;
      };
      all.push_back({{"from", a->name},
                     {"to", b->name},
                     {"seconds", one_way_s(*a, *b) + one_way_s(*b, *a)},
                     {"is_assumed", std::ranges::any_of(scenario.topology.unmeasured_trips, is_about_them)}});
    }
  return all;
}

}  // namespace

analysis::board::Design as_board_design(const Scenario& scenario, const analysis::Report& report) {
  return analysis::board::design_of(scenario.metadata.name, {&report.metrics, analysis::verdict_of(report)},
                                    board_terms(scenario, scenario.expect));
}

std::string overview_json(const Evaluation& evaluation, const std::vector<NamePart>& parts) {
  const analysis::Report& report = evaluation.report();
  const analysis::board::Design design = as_board_design(evaluation.scenario(), report);
  const analysis::board::Board board = analysis::board::board_of({.designs = {design}});
  auto words = nlohmann::ordered_json::object();
  for (const NamePart& part : parts)
    if (part.field != changes_part && !part.words.empty()) words[part.field] = part.words;
  const nlohmann::ordered_json all{
      {"board", nlohmann::ordered_json::parse(analysis::board::json(board))},
      {"ratings", ratings_json(ratings_of(report, board))},
      {"verdict",
       {{"count", verdict_count(design)},
        {"remark", verdict_remark(design)},
        {"checks", checks_json(report)}}},
      {"round_trips", round_trips_json(evaluation.scenario(), evaluation.world())},
      {"parts", words}};
  return json_text(all);
}

}  // namespace nines::scenarios::serve
