#include "sim/cli/commands/single_run.hpp"

#include <string>

#include "analysis/report/short_answer.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/request.hpp"
#include "sim/run/effort.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/source/from.hpp"
#include "sim/run/source/unrest.hpp"

namespace nines::scenarios {
namespace {

// The alarms and the availability, for results and reports in GitHub.
std::string first_words(const analysis::Report& report) {
  analysis::ShortAnswer answer = analysis::short_answer(report);
  std::erase_if(answer.lines, [](const analysis::AnswerLine& line) { return line.figure != "Availability"; });
  if (!answer.lines.empty()) answer.lines = {answer.lines.front()};  // Of several clusters, it is that of all of them.
  answer.losses = {};
  std::string words;
  for (const std::string& sentence : analysis::sentences(answer))
    words += (words.empty() ? "" : " ") + sentence + (sentence.ends_with('.') ? "" : ".");
  return words;
}

// Readers of a result take from its command whether it holds replications.
Arguments with_chosen_method(Arguments arguments, const Evaluation& evaluation) {
  if (!arguments.method && evaluation.method() == Request::Method::exact) arguments.method = Method::exact;
  if (arguments.method != Method::automatic) return arguments;
  arguments.method = evaluation.method() == Request::Method::exact ? Method::exact : Method::simulate;
  if (arguments.relative_error || !evaluation.has_stopped_early()) return arguments;
  if (arguments.method == Method::exact)
    arguments.relative_error = decision_error;
  else
    arguments.settings.push_back({"simulation.replications", std::to_string(evaluation.report().provenance.replications)});
  return arguments;
}

}  // namespace

Arguments with_usual_method(Arguments arguments, const Scenario& scenario) {
  const Simulation& simulation = scenario.simulation;
  const bool is_length_given = simulation.years_given || simulation.replications_given || arguments.only_replication || arguments.relative_error;
  if (arguments.method || is_length_given) return arguments;
  analysis::Provenance planned;
  planned.years = simulation.years * simulation.replications;
  planned.seed = simulation.seed;
  if (short_simulation_alarm(to_world(scenario), planned)) arguments.method = Method::automatic;
  return arguments;
}

Request request_of_run(const Arguments& arguments) {
  constexpr std::uint64_t most_replications = 10'000'000;  // The same limit as in the schema of scenarios.
  const bool is_automatic = arguments.method == Method::automatic;
  Request request = request_of(arguments, is_automatic ? Request::Method::automatic : Request::Method::simulate);
  request.judges_all = true;
  request.may_solve = !arguments.method && !arguments.only_replication && !arguments.relative_error && !arguments.limits_replications();
  if (arguments.only_replication) {
    request.first = *arguments.only_replication;
    request.replications = 1;
  } else if (arguments.relative_error) {
    request.relative_error = arguments.relative_error;
    if (!arguments.limits_replications()) request.replications = most_replications;
  }
  return request;
}

analysis::Report report_of_run(const Evaluation& evaluation, const Source& source, const Arguments& arguments) {
  analysis::Report report = evaluation.report();
  if (std::string assumed = assumptions_said(source).text; !assumed.empty()) report.warnings.push_back("Some inputs are " + assumed + '.');
  report.provenance.version = program_version();
  report.provenance.build = program_sources();
  report.provenance.command = with_chosen_method(arguments, evaluation).canonical();
  report.provenance.answer = first_words(report);
  return report;
}

Exit exit_of_run(const Evaluation& evaluation) {
  if (!evaluation.broken().empty()) return Exit::internal_error;
  if (evaluation.stop() == Stop::interrupted) return Exit::interrupted;
  return exit_for(worst(evaluation.report().expectations));
}

}  // namespace nines::scenarios
