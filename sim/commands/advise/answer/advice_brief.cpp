#include "sim/commands/advise/answer/advice_brief.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/board/board.hpp"
#include "analysis/report/brief_answer.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/answer/advice_total.hpp"
#include "sim/commands/advise/clients/client_plan.hpp"
#include "sim/commands/advise/plan/plan_words.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/commands/advise/requirement_words.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

using analysis::AnswerLine;

std::string brief_cost_words(const Advice& advice) {
  const Candidate& choice = advice.choice.value();
  const auto money = [&](const Candidate& one) { return analysis::money_said(one.figures.cost, advice.currency); };
  const Scenario& scenario = choice.evaluation->scenario();
  std::vector<std::string> lacks;
  if (!scenario.costs.licence) lacks.emplace_back("licence");
  if (!scenario.costs.staff) lacks.emplace_back("staff");
  lacks.emplace_back("taxes");
  const std::string excluded = ", excluding " + analysis::listed(lacks);
  if (!advice.whole || advice.whole->figures.cost <= choice.figures.cost) return money(choice) + " a month" + excluded;
  return money(choice) + (advice.needs.start ? " a month" : " a month for the brokers") + excluded +
         ". A complete installation, including the secondary storage, costs " + money(*advice.whole);
}

// The defaults of requirements come first, because they choose the design.
AnswerLine assumed_line(const Advice& advice, analysis::ClusterFigures figures) {
  const Needs& needs = advice.needs;
  std::vector<std::string> defaults;
  if (!needs.per_s && !needs.peak_per_s && !needs.start) defaults.push_back("a load of " + load_amount(Needs::usual_load, needs));
  if (std::string release = newer_release_said(needs); !release.empty()) defaults.push_back(std::move(release));
  if (!needs.uptime && !needs.promise) defaults.push_back("an availability target of " + analysis::level_text(needs.asked_uptime()));
  figures.cluster.is_task_assumed = figures.cluster.is_task_assumed && needs.start;  // Otherwise a warning says it.
  AnswerLine line = analysis::assumptions_line(figures, advice.report.subject, analysis::ScoreDetail::brief);
  const std::string of_figures = std::exchange(line.words, {});
  const auto add = [&](const std::string& sentence) { line.words += line.words.empty() ? sentence : ". " + analysis::capitalized(sentence); };
  if (!defaults.empty()) add("unless you specify otherwise, nines assumes " + analysis::listed(defaults));
  if (!of_figures.empty()) add(of_figures);
  if (!advice.estimated_trips.empty()) add("the round-trip times are estimates");
  return line;
}

// The description of the choice follows the headline. The lines below the board replace most of its notes.
std::shared_ptr<const analysis::board::Board> brief_board(const analysis::ShortAnswer& whole) {
  analysis::board::Board board = *whole.board;
  board.sentences.insert(board.sentences.begin(), whole.sentences.begin(), whole.sentences.end());
  board.notes.resize(std::min<std::size_t>(board.notes.size(), 1));
  return std::make_shared<const analysis::board::Board>(std::move(board));
}

}  // namespace

analysis::ShortAnswer brief_of(const Advice& advice, const analysis::ShortAnswer& whole) {
  if (!advice.choice) return whole;
  analysis::ShortAnswer answer = whole;
  answer.title = advice_title(advice);
  answer.losses = {};
  answer.next.emplace_back("Add --full to see the reasons and all figures.");
  if (whole.board) answer = {.title = answer.title, .alarms = answer.alarms, .sentences = {}, .lines = {}, .next = answer.next};
  const analysis::ClusterFigures figures = figures_of_choice(advice);
  answer.lines.clear();
  const auto add = [&](AnswerLine line) { analysis::add_line(std::move(line), answer.lines); };
  analysis::NamedScorecard own = scorecard_of_choice(advice);
  for (analysis::Score& score : own.card) {
    if (score.row->metric == analysis::named::cost_month && std::isfinite(advice.choice->figures.cost)) score.words = brief_cost_words(advice);
    if (score.row->metric == analysis::named::throughput_healthy && score.is_known) score.words = throughput_of_choice_said(advice, figures);
  }
  constexpr std::size_t lines_up_to_availability = 3;  // The board has the figures of the others.
  std::size_t count = 0;
  for (AnswerLine& line : analysis::score_lines({&own, 1}, analysis::ScoreDetail::brief))
    if (++count <= lines_up_to_availability || !whole.board || line.mark == AnswerLine::Mark::bad) add(std::move(line));
  if (whole.board) add(analysis::extrapolation_line(figures));
  add(yearly_bills_line(advice));
  add(assumed_costs_line(advice));
  add(platforms_line(advice));
  add(rebuild_line(advice));
  add(tiered_storage_line(advice));
  add(library_line(advice));
  add(next_step_line(advice));
  add({"Break-even", analysis::plain(advice.break_even)});
  add({"Worst case", worst_failure_said(own.card)});
  add(analysis::unsealing_line(figures));
  for (const AnswerLine& line : whole.lines)
    if (line.figure == gives_up_figure) add(line);
  for (const AnswerLine& line : {disaster_line(advice), backup_line(advice), analysis::power_loss_line(figures)}) add(line);
  if (!advice.fits)
    for (const Reason& way : advice.ways_out) add({way.subject, with_options(way)});
  add(assumed_line(advice, figures));
  if (whole.board) {
    answer.board = brief_board(whole);
    answer.spacing = analysis::ShortAnswer::Spacing::before_tables;
  }
  return reworded(std::move(answer), {.has_own_sites = advice.needs.has_own_sites()});
}

}  // namespace nines::scenarios
