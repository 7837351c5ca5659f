#include "scenarios/advise/answer/advice_brief.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/brief_answer.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/advise/advice_answer.hpp"
#include "scenarios/advise/answer/advice_total.hpp"
#include "scenarios/advise/clients/client_plan.hpp"
#include "scenarios/advise/plan/plan_words.hpp"
#include "scenarios/advise/product_sizes.hpp"
#include "scenarios/advise/requirement_words.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/advise/answer/advice_scorecards.hpp"

namespace nines::scenarios {
namespace {

using analysis::AnswerLine;

constexpr std::size_t most_options = 4;  // Rows of the table, with that of the choice.

std::string brief_cost_words(const Advice& advice) {
  const Candidate& choice = advice.choice.value();
  const auto money = [&](const Candidate& one) { return analysis::money_said(one.figures.cost, advice.currency); };
  const Scenario& scenario = choice.evaluation->scenario();
  std::vector<std::string> lacks;
  if (!scenario.costs.licence) lacks.emplace_back("licence");
  if (!scenario.costs.staff) lacks.emplace_back("people");
  lacks.emplace_back("taxes");
  std::string words = money(choice) + " a month";
  if (advice.whole && advice.whole->figures.cost > choice.figures.cost)
    words += std::string(advice.needs.start ? "" : " for the brokers") + ", " + money(*advice.whole) + " for the whole installation";
  return words + ", without " + analysis::listed(lacks);
}

// The defaults of requirements come first, because they choose the design.
std::vector<std::string> all_assumptions(const Advice& advice, analysis::ClusterFigures figures) {
  const Needs& needs = advice.needs;
  std::vector<std::string> all;
  if (!needs.per_s && !needs.peak_per_s && !needs.start) all.push_back(load_amount(Needs::usual_load, needs) + " of load");
  if (std::string release = newer_release_said(needs); !release.empty()) all.push_back(std::move(release));
  if (!needs.uptime && !needs.promise) all.push_back(analysis::level_text(needs.asked_uptime()) + " is enough");
  figures.cluster.is_task_assumed = figures.cluster.is_task_assumed && needs.start;  // Otherwise a warning says it.
  for (std::string& one : analysis::assumptions_of(figures, advice.report.subject)) all.push_back(std::move(one));
  if (!advice.estimated_trips.empty()) all.emplace_back("round trips");
  return all;
}

// "✗ not met: RTO 1 h", "✓ met, safer"
std::string verdict_cell(const OptionRow& row, const Advice& advice) {
  const analysis::DesignVerdict verdict = as_required(row.verdict);
  const bool names_one = verdict.obstacles.empty() && !verdict.missed.empty();
  if (verdict.is_met() && 1 - row.failed_minutes / minutes_a_year < advice.needs.asked_uptime())
    return analysis::verdict_text(verdict) + ", not by requests";
  const std::string safety = verdict.is_met() && row.design ? safety_said(*row.design, advice) : "";
  return analysis::verdict_text(verdict) + (names_one        ? ": " + analysis::requirement_named(verdict.missed.front())
                                            : safety.empty() ? ""
                                                             : ", " + safety);
}

analysis::AnswerTable options_table(const Advice& advice) {
  using enum analysis::AnswerTable::Align;
  analysis::AnswerTable table{.headings = {{"Option"}, {"A month", "", right}, {"Down a year", "", right}, {"Requests", "", right}, {"Verdict"}}};
  if (has_totals(advice)) table.headings[2].title = analysis::total_title;  // It takes the place of the downtime, which it includes.
  const auto add = [&](const OptionRow& row, const std::string& verdict) {
    const auto known = [](double value, const std::string& words) { return std::isfinite(value) ? words : "-"; };
    std::vector<std::string> cells{analysis::plain(row.title), known(row.cost, analysis::money_said(row.cost, advice.currency)),
                                   known(row.down_minutes, analysis::time_said(60 * row.down_minutes)),
                                   known(row.failed_minutes, analysis::percent_up(1 - row.failed_minutes / minutes_a_year)), verdict};
    if (has_totals(advice)) cells[2] = total_cell(row.design.value_or(advice.choice.value()), advice).text;
    const auto is_same = [&](const std::vector<std::string>& other) {
      return other == cells || (advice.needs.platforms.empty() && std::equal(cells.begin() + 1, cells.end(), other.begin() + 1));
    };
    if (std::none_of(table.rows.begin(), table.rows.end(), is_same)) table.rows.push_back(std::move(cells));
  };
  const auto add_site = [&](const Alternative& one) {
    const Candidate& design = one.candidate;
    const bool is_choice = &one == &advice.alternatives.front();
    OptionRow row{one.title + (is_choice ? " (advised)" : ""), design.figures.cost, design.down_minutes, design.failed_minutes, design.verdict};
    if (!is_choice) row.design = design;
    add(row, design.verdict.is_met() && !one.objection.empty() ? "warned of" : verdict_cell(row, advice));
  };
  if (advice.alternatives.empty()) return {};
  add_site(advice.alternatives.front());
  for (const Alternative& one : std::span(advice.alternatives).subspan(1))
    if (is_asked_about(one)) add_site(one);
  // A design that can be had is of more use than one that is ruled out.
  for (const bool is_met : {true, false}) {
    for (const Reason& reason : advice.reasons)
      if (reason.row && !reason.options.empty() && reason.row->verdict.is_met() == is_met) add(*reason.row, verdict_cell(*reason.row, advice));
    for (const Alternative& one : advice.alternatives)
      if (&one != &advice.alternatives.front() && one.candidate.verdict.is_met() == is_met) add_site(one);
  }
  for (const Reason& reason : advice.reasons)
    if (reason.row && reason.options.empty()) add(*reason.row, verdict_cell(*reason.row, advice));
  table.rows.resize(std::min(table.rows.size(), most_options));
  return table.rows.size() > 1 ? table : analysis::AnswerTable{};
}

}  // namespace

analysis::ShortAnswer brief_of(const Advice& advice, const analysis::ShortAnswer& whole) {
  if (!advice.choice) return whole;
  analysis::ShortAnswer answer = whole;
  answer.title = advice_title(advice);
  answer.losses = {};
  if (answer.next.empty()) answer.next.emplace_back();
  answer.next.front() += answer.next.front().empty() ? "More: --full" : ". More: --full";
  if (answer.table.rows.empty() && advice.fits) answer.table = options_table(advice);
  const analysis::ClusterFigures figures = figures_of_choice(advice);
  using enum analysis::BriefLines::Need;
  analysis::BriefLines lines;
  analysis::NamedScorecard own = scorecard_of_choice(advice);
  for (analysis::Score& score : own.card)
    if (score.row->metric == analysis::named::cost_month && std::isfinite(advice.choice->figures.cost)) score.words = brief_cost_words(advice);
  for (AnswerLine& line : analysis::score_lines({&own, 1}, analysis::ScoreDetail::brief)) lines.add(std::move(line));
  lines.add(yearly_bills_line(advice));
  const bool must_set_clients = !client_plan(advice.needs, advice.choice->design.site.regions.size()).words.empty();
  lines.add(library_line(advice), must_set_clients ? always : useful);
  lines.add(next_step_line(advice), important);
  lines.add({"Break-even", analysis::plain(advice.break_even)}, important);
  lines.add({"Worst case", worst_failure_said(own.card)}, important);
  lines.add(analysis::unsealing_line(figures), important);
  lines.add(tiered_storage_line(*advice.choice, advice.needs), important);
  for (const AnswerLine& line : whole.lines)
    if (line.figure == gives_up_figure) lines.add(line, useful);
  for (const AnswerLine& line : {disaster_line(advice), backup_line(advice), analysis::power_loss_line(figures)}) lines.add(line, useful);
  lines.assume(all_assumptions(advice, figures));
  if (!advice.fits)
    for (const Reason& way : advice.ways_out) lines.add({way.subject, with_options(way)});
  const std::vector<std::string> files = answer.next;
  lines.fit_into(answer, analysis::most_lines_of_an_advice);
  answer.next = files;  // They never give way.
  return answer;
}

}  // namespace nines::scenarios
