#include "sim/cli/commands/report_subject.hpp"

#include <utility>

#include <fmt/format.h>

#include "analysis/report/alarms.hpp"
#include "scenarios/reader/text/comments.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/view.hpp"
#include "sim/run/earlier_work.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string> repeating_commands(const PageSubject& subject, const Evaluation& evaluation, const Findings& found, const Arguments& arguments) {
  if (subject.operand.empty()) return {};
  const auto command = [&](const char* name) { return command_line(name, subject.operand, subject.settings); };
  std::string run = command("run") + " --method " + repeating_method(evaluation);
  if (arguments.level) run += fmt::format(" --slo {:.10g}%", 100 * *arguments.level);
  std::vector<std::string> all{run, command("explain")};
  if (!found.bill.empty()) all.push_back(command("cost"));
  if (found.incident) {
    const bool is_default = !subject.incident && subject.source.scenario().incidents.empty();
    all.push_back(command("incident") + (is_default ? fmt::format(" --length {}s", found.incident->incident.length / 1s) : ""));
  }
  return all;
}

}  // namespace

tl::unexpected<Exit> page_refused(const Errors& errors, Exit exit) {
  log_errors(errors);
  return tl::unexpected(exit);
}

tl::unexpected<Exit> page_refused(const std::string& what, Exit exit) { return page_refused(Errors{{Place{}, what}}, exit); }

tl::unexpected<Exit> page_refused(const Refusal& refusal) {
  log_plain(refusal.text);
  return tl::unexpected(refusal.exit);
}

PageSubject with_page_effort(PageSubject subject) {
  constexpr int most_replications = 2000;
  if (subject.source.scenario().simulation.replications <= most_replications) return subject;
  subject.settings.push_back({"simulation.replications", std::to_string(most_replications)});
  subject.source = subject.source.with({subject.settings.back()}).value_or(subject.source);
  return subject;
}

bool is_unchanged(const std::string& operand, const std::string& text) {
  if (!can_be_read_again(operand)) return false;
  const auto inputs = read_inputs(operand);
  return inputs && without_comments(inputs->scenario.text) == without_comments(text);
}

PageSubject stored_subject(const Loaded& loaded, const std::string& file, const std::string& original, std::vector<Setting> more) {
  const Source& source = *loaded.source;
  // Without a result file, the page is written right after the work, so the files that the scenario names are unchanged too.
  if ((loaded.attachments.empty() || file.empty()) && (is_unchanged(original, loaded.text) || (file.empty() && names_deployment_file(original))))
    return with_page_effort({source, original, source.settings()});
  return with_page_effort({source, file, std::move(more)});
}

tl::expected<Loaded, Refusal> load_stored(const Arguments& again, const std::string& original) {
  const auto beside = [&](const std::string& place) {
    return load(place, embedded_catalogs(), again.settings, Wanted::scenario_or_incident, again.scenario_text, again.attachments);
  };
  auto loaded = beside(original);
  return loaded ? std::move(loaded) : beside(again.operands.front());
}

MaybeReported evaluated(PageSubject subject, const Arguments& arguments) {
  Request request = request_of(arguments, Request::Method::automatic);
  request.method = Request::Method::automatic;
  request.earlier = EarlierWork::of_process();
  const Evaluation evaluation = Evaluator().evaluate(subject.source, request);
  Outcome outcome;
  Findings found = findings_of(subject.source, evaluation, request, subject.incident, outcome);
  if (const Exit ended = exit_after(outcome); ended != Exit::fine)
    return page_refused(ended == Exit::interrupted ? "interrupted, so no report was written" : "no report was written", ended);
  found.report.provenance.version = program_version();
  found.report.provenance.build = program_sources();
  if (subject.stored) show_stored(std::move(*subject.stored), evaluation, found);
  found.commands = repeating_commands(subject, evaluation, found, arguments);
  return Reported{.source = subject.source, .findings = std::move(found)};
}

analysis::Report stored_answer(analysis::Provenance from, analysis::Metrics metrics, const std::vector<analysis::Alarm>& alarms) {
  analysis::Report report;
  report.provenance = std::move(from);
  report.metrics = std::move(metrics);
  for (const analysis::Alarm& alarm : alarms) analysis::raise_alarm(alarm, report);
  return report;
}

Reported only_stored(analysis::Report report, const std::string& file) {
  Findings found;
  if (!is_of_this_version(report.provenance))
    found.version_note =
        fmt::format("All figures are those that {} stored in {}. Write that result again to see the locations, the improvements and the bill.",
                    version_said(report.provenance), file);
  found.report = std::move(report);
  return {.findings = std::move(found)};
}

}  // namespace nines::scenarios
