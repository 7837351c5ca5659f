#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/export/run_file.hpp"
#include "analysis/export/run_reading.hpp"
#include "analysis/report/brief_answer.hpp"
#include "analysis/report/gate.hpp"
#include "analysis/report/report.hpp"
#include "analysis/report/short_answer.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/batch/batch_command.hpp"
#include "sim/cli/batch/batch_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/observed.hpp"
#include "sim/cli/commands/report_page.hpp"
#include "sim/cli/commands/single_run.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/lines.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/summary.hpp"
#include "sim/cli/view.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/source/stored_texts.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

std::string explaining_command(const analysis::Report& report, const Arguments& arguments) {
  std::vector<Setting> settings = arguments.settings;
  // Only a design without a solution is simulated again.
  if (!report.self_checks.empty()) std::erase_if(settings, [](const Setting& setting) { return setting.path == "simulation.replications"; });
  return command_line("explain", arguments.operands.front(), settings);
}

// The short answer, and the tables that --full or --section ask for.
std::string report_text(const analysis::Report& report, const Arguments& arguments) {
  const analysis::View view = view_of(arguments);
  const std::string next = "To see the causes, run: " + explaining_command(report, arguments);
  if (view.full) {
    analysis::ShortAnswer answer = analysis::short_answer(report);
    answer.next = {next};
    return analysis::text(answer, view.columns, view.color) + analysis::figures(report, view.color);
  }
  const std::string text = analysis::text(analysis::brief_answer(report, {next, "Add --full to see all figures."}), view.columns, view.color);
  return view.sections.empty() ? text : text + analysis::figures(report, view.color, view.sections);
}

std::string text_of(const analysis::Report& report, const std::vector<analysis::Gate>& gates, Format format) {
  switch (format) {
    case Format::json: return analysis::json(report);
    case Format::jsonl: return json_lines(report);
    case Format::csv: return analysis::csv(report);
    case Format::markdown: return analysis::markdown(document_of(report));
    case Format::junit: return analysis::junit(gates, report.provenance);
    case Format::github: return analysis::github(gates, report.provenance, report.provenance.answer + ' ' + analysis::headline(report));
    case Format::table:
    case Format::mermaid:
    case Format::dot:
    case Format::html:
    case Format::hdf5: break;
  }
  return analysis::text(analysis::short_answer(report), analysis::View{}.columns, analysis::Color::off) + analysis::figures(report, analysis::Color::off);
}

// The HDF5 files of -o, by their paths. They receive each replication as it ends.
Result<std::map<std::string, analysis::RunFile>> create_run_files(const Arguments& arguments, const world::Options& world) {
  std::map<std::string, analysis::RunFile> files;
  for (const AnswerFile& file : answer_files(arguments)) {
    if (!file.is_data) continue;
    auto created = analysis::RunFile::create(file.path, world);
    if (!created) return fail(std::move(created.error()));
    files.emplace(file.path, std::move(*created));
  }
  return files;
}

std::vector<std::string> all_sections() {
  std::vector<std::string> keys;
  for (const analysis::MetricSection& section : analysis::metric_sections()) keys.emplace_back(section.key);
  keys.insert(keys.end(), {"causes", "checks"});
  return keys;
}

void report_broken(const Evaluation& evaluation, Arguments arguments) {
  constexpr std::size_t most = 5;
  for (std::size_t i = 0; i < std::min(most, evaluation.broken().size()); ++i) {
    const Broken& broken = evaluation.broken()[i];
    arguments.only_replication = broken.replication;
    arguments.relative_error.reset();
    log_error("replication " + std::to_string(broken.replication) + " violated an internal invariant of nines: " + broken.what);
    log_error("  to reproduce it: " + arguments.canonical());
  }
  if (evaluation.broken().size() > most) log_error("... and " + std::to_string(evaluation.broken().size() - most) + " more replications");
}

}  // namespace

Exit run_scenario(const Arguments& typed) {
  if (is_batch(typed)) return run_batch(typed);
  Arguments arguments = typed;
  if (analysis::is_hdf5(typed.operands.front())) {
    const auto run = analysis::read_run(typed.operands.front());
    auto again = run ? recalled(typed, *run) : Result<Arguments>(fail(run.error()));
    if (!again) {
      log_errors(again.error());
      return Exit::input_or_output;
    }
    if (!is_of_this_version(run->provenance))
      log_warning(typed.operands.front() + " was written by " + version_said(run->provenance) + ", so this version may give different figures");
    arguments = std::move(*again);
  }
  if (const Exit checked = check_sections(arguments.sections, all_sections()); checked != Exit::fine) return checked;
  const auto loaded = load(arguments);
  if (!loaded) return loaded.error();
  if (!typed.observed.log.empty()) return answer_period(arguments, *loaded->source);
  const Scenario& scenario = loaded->scenario;
  arguments = with_usual_method(std::move(arguments), scenario);
  if (const Exit written = write_helm_option(arguments, scenario, loaded->source->catalogs()); written != Exit::fine) return written;

  listen_to_signals();
  auto out = AnswerWriter::open(arguments);
  auto run_files = out ? create_run_files(arguments, to_world(scenario)) : fail(out.error());
  if (!run_files) {
    log_errors(run_files.error());
    return Exit::input_or_output;
  }
  Request request = request_of_run(arguments);
  if (writes(arguments, Format::html)) request.earlier = EarlierWork::of_process();
  if (!run_files->empty())
    request.also = [&](std::uint64_t, const world::Record& record) {
      for (auto& [path, file] : *run_files) file.add(record);
    };
  ProgressLine line(progress_kind(arguments), stderr);
  request.progress = [&](const Progress& progress) { line.show(progress); };
  const Evaluation evaluation = Evaluator().evaluate(*loaded->source, request);
  if (!evaluation.refusal().empty()) {
    log_errors(evaluation.refusal());
    log_error(std::string("the ") + word(request.method) + " method cannot handle this scenario");
    return Exit::scenario_invalid;
  }
  const analysis::Report report = report_of_run(evaluation, *loaded->source, arguments);
  const analysis::DesignVerdict verdict = analysis::verdict_of(report);
  const auto gates = with_workspace_paths(verdict_gates(verdict, report.expectations, enforced_by(arguments), scenario.file));
  line.clear();

  const auto written =
      out->write([&](Format format) { return text_of(report, gates, format); },
                 [&](const AnswerFile& file) {
                   return run_files->at(file.path).finish(without_comments(report.provenance), report.metrics, report.self_checks, report.alarms);
                 },
                 [&] { return page_of_run(arguments, *loaded->source, report); });
  if (!written) log_errors(written.error());
  const Format format = arguments.format.value_or(Format::table);
  std::string text = format == Format::table ? report_text(report, arguments) : text_of(report, gates, format);
  if (format == Format::markdown) text = analysis::shortened(std::move(text), analysis::most_of_a_comment);
  const bool shows_gates = format == Format::junit || format == Format::github || writes(arguments, Format::junit);
  if (shows_gates && std::ranges::none_of(gates, &analysis::Gate::counts) && !arguments.quiet)
    log_warning("this scenario has no expectations, so nothing is checked. Add them under 'expect:'");
  Exit printed = format == Format::github ? print_annotations(text) : print(text);
  if (format == Format::github && !write_summary(analysis::markdown(document_of(report)))) printed = Exit::input_or_output;
  report_broken(evaluation, arguments);
  Exit exit = enforced_exit(exit_of_run(evaluation), verdict.kind, enforced_by(arguments));
  if (exit != Exit::internal_error && (!written || printed != Exit::fine)) exit = Exit::input_or_output;
  return exit;
}

}  // namespace nines::scenarios
