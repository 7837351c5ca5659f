#include "sim/server/overview/tried_board.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "analysis/report/board/differences.hpp"
#include "analysis/report/board/views.hpp"
#include "sim/server/json_text.hpp"

namespace nines::scenarios::serve {
namespace {

analysis::board::Design design_of_point(const std::vector<TriedDesign>& all, std::size_t index,
                                        const TriedComparison& comparison) {
  const TriedDesign& point = all[index];
  analysis::board::Terms terms = point.board.terms;
  terms.words.broker = point.broker;
  analysis::board::Design design = design_of(comparison.names[index], {&point.row.metrics}, terms);
  design.point = index;
  design.tested_per_s = point.board.tested_per_s;
  if (point.board.is_ruled_out) design.objection = point.board.remark;
  auto loss = point.losses.begin();
  for (const analysis::ScoreRow& row : analysis::score_rows())
    if (row.loss && loss != point.losses.end())
      design.losses.at(static_cast<std::size_t>(row.loss->kind)) = *loss++;
  return design;
}

nlohmann::ordered_json differences_json(const analysis::board::Design& from,
                                        const analysis::board::Design& to) {
  auto all = nlohmann::ordered_json::array();
  for (const auto& [words, is_better] : differences_of(from, to))
    all.push_back({{"words", words}, {"mark", !is_better ? "" : *is_better ? "good" : "bad"}});
  return all;
}

}  // namespace

std::string tried_board_json(const std::vector<TriedDesign>& all, std::size_t shown, std::size_t pinned,
                             const TriedComparison& comparison) {
  const analysis::board::Design present = design_of_point(all, shown, comparison);
  analysis::board::Question question{.most_rows = all.size()};
  std::vector<std::string> trades(all.size());
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!comparison.apart[i].empty()) continue;
    question.designs.push_back(design_of_point(all, i, comparison));
    if (i != shown) trades[i] = trade_said(present, question.designs.back());
  }
  analysis::board::Board board = board_of(question);
  board.headline.clear();  // The designs that somebody happens to try are no basis for a recommendation.
  board.sentences.clear();
  for (analysis::board::Row& row : board.rows) {
    row.standing.clear();
    row.verdict = all[row.point.value_or(0)].board.verdict;
    row.remark = all[row.point.value_or(0)].board.remark;
  }
  nlohmann::ordered_json answer{{"board", nlohmann::ordered_json::parse(analysis::board::json(board))},
                                {"trades", trades},
                                {"since_pinned", nullptr}};
  if (pinned != shown && all[pinned].product == all[shown].product && all[pinned].load == all[shown].load) {
    analysis::board::Design before = design_of_point(all, pinned, comparison);
    if (all[pinned].bill_lacks != all[shown].bill_lacks)
      std::erase_if(before.metrics,
                    [](const analysis::Metric& one) { return one.name.starts_with("cost."); });
    answer["since_pinned"] = {{"figures", differences_json(before, present)},
                              {"trade", trade_said(before, present)}};
  }
  return json_text(answer);
}

}  // namespace nines::scenarios::serve
