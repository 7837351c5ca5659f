#include "scenarios/serve/papers.hpp"

#include <memory>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/page.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/advise/advice.hpp"
#include "scenarios/advise/advice_answer.hpp"
#include "scenarios/report/evaluated.hpp"
#include "scenarios/report/page_data.hpp"
#include "scenarios/report/paper.hpp"
#include "scenarios/report/sweep_designs.hpp"
#include "scenarios/serve/design.hpp"
#include "scenarios/sweep/result.hpp"

namespace nines::scenarios::serve {
namespace {

Result<Findings> all_findings(const Source& source, const Maker& maker) {
  maker.on_step("Finding the causes of downtime");
  const Evaluation evaluation = Evaluator().evaluate(source, maker.request);
  Outcome outcome;
  Findings found = findings_of(source, evaluation, maker.request, std::nullopt, outcome);
  if (!outcome.broken.empty()) return fail(Place{}, "this is a bug of nines, please report it: " + outcome.broken.front().what);
  found.report.provenance.version = maker.version;
  found.report.provenance.build = maker.build;
  found.commands = {run_command(evaluation), fmt::format("nines explain {}", design_file)};
  return found;
}

Designs advised_designs(Adviser& adviser, const Advice& advice, const analysis::Provenance& from) {
  StoredAdvice stored{.answer = book_of(advice).answer, .peak_per_s = advice.needs.least_capacity(), .point = advice.choice->index};
  const SweepResult result(adviser.space(), EachRow([&](const std::function<void(Row &&)>& to) { adviser.each_row(to); }));
  Designs designs = sweep_designs(adviser.space(), result.stream(from, adviser.text()), stored);
  designs.question = from.question;
  if (!advice.alternatives.empty()) designs.paper = std::make_shared<const Paper>(advice_paper(advice, *stored.answer));
  return designs;
}

}  // namespace

std::string run_command(const Evaluation& evaluation) { return fmt::format("nines run {} --method {}", design_file, word(evaluation.method())); }

Result<std::string> report_page_of(const Source& source, const Maker& maker) {
  const auto found = all_findings(source, maker);
  if (!found) return fail(found.error());
  return analysis::page("report", page_data({*found}, nullptr));
}

Result<AdvicePaper> advice_paper_of(const AdviceOrder& order, const Maker& maker) {
  const auto adviser = Adviser::of(order.needs, embedded_catalogs(), maker.request.jobs);
  if (!adviser) return fail(adviser.error());
  maker.on_step("Searching " + analysis::grouped((*adviser)->space().points()) + " designs");
  const Advice advice = (*adviser)->advise();
  if (!advice.choice) return fail(Place{}, "no cluster carries this load: divide it among several clusters");

  maker.on_step("Writing the decision paper");
  analysis::Provenance from;
  from.version = maker.version;
  from.build = maker.build;
  from.scenario = "advice";
  from.question = "Which cluster meets the requirements?";
  const Designs designs = advised_designs(**adviser, advice, from);
  const auto source = Source::of({.scenario = {design_file, advice.scenario}});
  auto found = source ? all_findings(*source, maker) : fail(source.error().errors);
  if (!found) return fail(found.error());
  found->commands.insert(found->commands.begin(), order.command + " --write " + design_file);
  return AdvicePaper{analysis::page("report", page_data({*found}, &designs)), advice.scenario};
}

}  // namespace nines::scenarios::serve
