#include "sim/server/whole_pages.hpp"

#include <memory>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/page.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/plan/plan_words.hpp"
#include "sim/commands/report/evaluated.hpp"
#include "sim/commands/report/page_data.hpp"
#include "sim/commands/report/page_detail.hpp"
#include "sim/commands/report/paper.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/result.hpp"

namespace nines::scenarios {
namespace {

Result<Findings> all_findings(const Source& source, const PageMaker& maker) {
  maker.on_step("Finding the causes of downtime");
  const Evaluation evaluation = Evaluator().evaluate(source, maker.request);
  Outcome outcome;
  Findings found = findings_of(source, evaluation, maker.request, std::nullopt, outcome);
  if (!outcome.broken.empty()) return fail(Place{}, bug_report_said(outcome.broken.front().what));
  found.report.provenance.version = maker.version;
  found.report.provenance.build = maker.build;
  found.commands = {run_command_of(evaluation, maker.file), fmt::format("nines explain {}", maker.file)};
  return found;
}

Designs advised_designs(Adviser& adviser, const Advice& advice, const AdviceOrder& order, const analysis::Provenance& from) {
  StoredAdvice stored{.answer = book_of(advice).answer, .peak_per_s = advice.needs.least_capacity(), .point = advice.choice->index};
  const SweepResult result(adviser.space(), EachRow([&](const std::function<void(Row &&)>& to) { adviser.each_row(to); }));
  Designs designs = sweep_designs(adviser.space(), result.stream(from, adviser.text()), stored);
  designs.question = from.question;
  if (!advice.alternatives.empty()) designs.paper = signed_paper(advice_paper(advice, *stored.answer), order.title, order.author);
  return designs;
}

}  // namespace

std::string bug_report_said(const std::string& what) { return "this is a bug of nines, please report it: " + what; }

std::string run_command_of(const Evaluation& evaluation, const std::string& file) {
  return fmt::format("nines run {} --method {}", file, repeating_method(evaluation));
}

std::string quick_page_data(const Evaluation& evaluation) {
  Findings found = with_bill(evaluation);
  found.report = evaluation.report();
  return page_data({found}, nullptr, PageDetail::quick);
}

Result<std::string> report_page_of(const Source& source, const PageMaker& maker) {
  const auto found = all_findings(source, maker);
  if (!found) return fail(found.error());
  return analysis::page("report", page_data({*found}, nullptr));
}

Result<AdvicePage> advice_page_of(const AdviceOrder& order, const PageMaker& maker) {
  const auto adviser = Adviser::of(order.needs, embedded_catalogs(), {.jobs = maker.request.jobs, .earlier = maker.request.earlier});
  if (!adviser) return fail(adviser.error());
  maker.on_step("Searching " + analysis::grouped((*adviser)->space().points()) + " designs");
  const Advice advice = (*adviser)->advise();
  if (!advice.choice) return fail(Place{}, "no single cluster sustains this load. Split it across several clusters");

  maker.on_step("Writing the decision paper");
  analysis::Provenance from;
  from.version = maker.version;
  from.build = maker.build;
  from.scenario = "advice";
  from.question = "Which cluster meets the requirements?";
  const Designs designs = advised_designs(**adviser, advice, order, from);
  const auto source = Source::of({.scenario = {maker.file, advice.scenario}});
  auto found = source ? all_findings(*source, maker) : fail(source.error().errors);
  if (!found) return fail(found.error());
  found->commands.insert(found->commands.begin(), order.command + " --write " + maker.file);
  return AdvicePage{analysis::page("report", page_data({*found}, &designs)), advice.scenario, grown_load_said(advice.needs), yearly_bills_line(advice).words};
}

}  // namespace nines::scenarios
