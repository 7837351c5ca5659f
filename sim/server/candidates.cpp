#include "sim/server/candidates.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "analysis/report/page.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/compare/compare.hpp"
#include "sim/commands/compare/decision.hpp"
#include "sim/commands/report/page_data.hpp"
#include "sim/commands/report/paper.hpp"

namespace nines::scenarios::serve {
namespace {

Paper completed_paper(Paper paper, const Decision& decision, const std::vector<NamedDesign>& candidates) {
  const JudgedSide& first = decision.sides.front();
  if (candidates.size() == 1) {  // It has no rival, so its paper recommends nothing.
    paper.subject = "One design";
    paper.headline = first.side->name + ": " + analysis::verdict_text(first.verdict);
    paper.sentences = {analysis::verdict_wording(first.verdict).fact, "It was not compared with other designs."};
  }
  std::map<std::string, std::vector<std::string>> names;  // By what they assume.
  for (const NamedDesign& one : candidates)
    if (!one.assumed.empty()) names[analysis::listed(one.assumed)].push_back(one.name);
  for (const auto& [assumed, some] : names)
    paper.alarms.push_back("Assumed for " + analysis::listed(some) + ", because the files do not specify them: " + assumed + '.');
  const auto planned = std::ranges::find_if(candidates, [](const NamedDesign& one) { return !one.growth.empty(); });
  if (planned != candidates.end()) paper.requirements.push_back({decision.has_one_load ? "Growth" : "Growth for " + planned->name, planned->growth});
  for (const NamedDesign& one : candidates)
    if (!one.later_costs.empty()) paper.answers.push_back({"Later", one.name + " costs " + one.later_costs + '.'});
  return paper;
}

analysis::ShortAnswer answer_of_sides(const std::vector<Side>& sides) {
  if (sides.size() > 1) return comparison(sides).answer;
  analysis::ShortAnswer answer;
  for (const analysis::Alarm& alarm : sides.front().alarms) answer.alarms.push_back(alarm.text);
  return answer;
}

}  // namespace

Result<CandidatesPaper> candidates_paper(const std::vector<NamedDesign>& candidates, const PageMaker& maker) {
  std::vector<Side> sides;
  std::vector<analysis::Subject> subjects;
  for (const NamedDesign& candidate : candidates) {
    const std::string& name = candidate.name;
    const Source& source = candidate.source;
    maker.on_step("Evaluating " + name);
    const Evaluation evaluation = Evaluator().evaluate(source, maker.request);
    const analysis::Report& report = evaluation.report();
    if (!evaluation.broken().empty()) return fail(Place{}, bug_report_said(evaluation.broken().front().what));
    Side& side = sides.emplace_back(Side{{name, report.metrics, report.alarms}, name});
    side.scenario = &source.scenario();
    side.source = &source;
    subjects.push_back(report.subject);
  }
  maker.on_step("Writing the decision paper");
  const Decision decision = decide(sides);
  Designs designs = compared_designs(sides, answer_of_sides(sides));
  designs.version = maker.version;
  designs.build = maker.build;
  designs.paper = std::make_shared<const Paper>(completed_paper(*designs.paper, decision, candidates));

  std::vector<analysis::NamedScorecard> cards;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const JudgedSide& judged = decision.of(sides[i]);
    cards.push_back({sides[i].name, analysis::scorecard_of({&judged.metrics, judged.verdict, &subjects[i]})});
  }
  analysis::ShortAnswer answer;
  answer.title = designs.paper->headline;
  answer.board = decision.board;
  answer.sentences.assign(designs.paper->sentences.begin(), designs.paper->sentences.end());
  answer.alarms.assign(designs.paper->alarms.begin(), designs.paper->alarms.end());
  answer.table = analysis::side_by_side(cards);
  if (!decision.exchange.empty()) answer.table.notes.push_back(decision.exchange);
  return CandidatesPaper{std::move(answer), analysis::page("report", page_data({}, &designs)), decision.has_one_load && decision.has_same_requirements};
}

}  // namespace nines::scenarios::serve
