#include "sim/commands/compare/compared_board.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/figures/board_design.hpp"
#include "sim/run/figures/subject.hpp"

namespace nines::scenarios {
namespace {

// "3 zones" or "2 regions". Empty unless the design is one known cluster.
std::string places_of(const Side& side, const analysis::PlaceWords& words) {
  if (side.scenario == nullptr || side.scenario->clusters.size() != 1) return {};
  const auto cluster = subject_of(side.scenario->clusters.front(), to_world(*side.scenario), 0);
  const bool has_regions = cluster.regions.size() > 1;
  const std::size_t count = has_regions ? cluster.regions.size() : cluster.zones;
  return std::to_string(count) + ' ' + (has_regions ? words.region : words.zone) + (count == 1 ? "" : "s");
}

// Long names of one family, such as those of the library, give way to the places in which the designs differ.
void put_labels(const Decision& decision, std::vector<analysis::board::Design>& designs) {
  constexpr std::size_t longest_label = 12;
  const std::string& first = designs.front().name;
  const std::string family = first.substr(0, first.find('-')) + '-';
  const auto is_of_family = [&](const auto& design) { return design.name.starts_with(family); };
  const auto is_short = [](const auto& design) { return design.name.size() <= longest_label; };
  if (designs.size() < 2 || !std::ranges::all_of(designs, is_of_family) || std::ranges::all_of(designs, is_short)) return;
  std::vector<std::string> labels(designs.size());
  for (std::size_t i = 0; i < designs.size(); ++i) labels[i] = places_of(*decision.sides[i].side, designs[i].places);
  const std::set<std::string> distinct(labels.begin(), labels.end());
  if (distinct.size() < labels.size() || distinct.contains("")) return;
  for (std::size_t i = 0; i < designs.size(); ++i) designs[i].label = labels[i];
}

}  // namespace

analysis::board::Board compared_board(const Decision& decision) {
  using analysis::board::Question;
  Question question{.most_rows = decision.sides.size()};
  for (const JudgedSide& one : decision.sides) {
    const Side& side = *one.side;
    const Side* asking = has_requirements(side) || decision.model == nullptr ? &side : decision.model;
    const auto terms = side.scenario == nullptr ? analysis::board::Terms{} : board_terms(*side.scenario, asking->scenario->expect);
    question.designs.push_back(design_of(side.name, {&one.metrics, one.verdict}, terms));
  }
  put_labels(decision, question.designs);
  const bool is_judged = std::ranges::none_of(decision.sides, [](const auto& one) { return one.requirements.empty(); });
  if (decision.kind == Decision::Kind::unlike) question.kind = Question::Kind::unlike;
  if (is_judged || decision.is_by_total) question.chosen = 0;
  if (decision.is_by_total) question.basis = Question::Basis::total;
  if (question.chosen && decision.kind == Decision::Kind::recommended && !decision.is_by_price) question.reason = decision.reason;
  analysis::board::Board board = board_of(question);
  if (decision.kind == Decision::Kind::unlike) {
    board.headline = decision.headline({});
    board.sentences = {decision.reason};
  }
  return board;
}

}  // namespace nines::scenarios
