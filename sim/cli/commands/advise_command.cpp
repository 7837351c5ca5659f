#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/export/pending_file.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/text/render.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/advise_inputs.hpp"
#include "sim/cli/commands/report_page.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/file_guard.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/option_table.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/advise.hpp"
#include "sim/commands/advise/answer/advice_board.hpp"
#include "sim/commands/advise/answer/advice_brief.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/helm/helm_values.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/commands/compare/gate_answer.hpp"
#include "sim/commands/report/paper.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/result.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/steps.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

std::string advice_markdown(const Advice& advice, const analysis::Book& book, const Arguments& arguments) {
  if (advice.alternatives.empty()) return markdown(document_of(book));
  const auto paper = signed_paper(advice_paper(advice, book.answer), arguments.paper_title, arguments.paper_author);
  return markdown(arguments.full || !arguments.sections.empty() ? document_of(*paper, book) : document_of(*paper));
}

std::string advice_text(const Advice& advice, const analysis::Book& book, Format format, const Arguments& arguments) {
  switch (format) {
    case Format::json: return json(book);
    case Format::markdown: return advice_markdown(advice, book, arguments);
    default: return text(book);
  }
}

// Writes the files of -o.
Result<void> write_advice_files(const AdviceInputs& inputs, const Relocation& relocated, Adviser& adviser, const Advice& advice, const analysis::Book& book) {
  const Arguments& arguments = inputs.arguments;
  std::optional<TimedStep> step;
  if (advice.choice) step.emplace(advice.choice->evaluation->scenario(), "writing the paper and the other files of -o");
  analysis::Provenance from;
  from.version = program_version();
  from.build = program_sources();
  from.scenario = "advice";
  from.question = "Which cluster meets the requirements?";
  from.command = arguments.canonical();
  from.scenario_text = adviser.text();
  from.stop_reason = "all designs were priced";
  std::optional<SweepResult> result;  // Collecting the designs takes seconds, so it is done once, and only if a file needs them.
  const auto designs = [&]() -> const SweepResult& {
    if (result) return *result;
    from.attachments = attachments_of(inputs, relocated, advice);
    result.emplace(adviser.space(), EachRow([&](const std::function<void(Row &&)>& to) { adviser.each_row(to); }));
    from.fingerprint = result->fingerprint();
    return *result;
  };
  const auto write_designs = [&](const AnswerFile& file) {
    const SweepResult& all = designs();
    const auto standings = file.format == Format::hdf5 ? stored_standings(adviser.space(), all.stream(from, adviser.text()), stored_advice(from))
                                                       : analysis::SweepStandings();
    return all.write(file.path, result_kind_of(file), from, adviser.text(), &standings);
  };
  return AnswerWriter(arguments).write([&](Format format) { return advice_text(advice, book, format, arguments); }, write_designs,
                                       [&] { return page_of_sweep(arguments, designs().stream(from, adviser.text())); });
}

// Options that cannot be used together. Returns a sentence, or nothing.
std::string contradiction_in(const Arguments& typed) {
  if (!typed.from.empty()) {
    if (!typed.operands.empty()) return "--from continues an earlier search, so leave out " + shown(typed.operands.front());
    for (const std::string& name : typed.typed) {
      const Option* option = option_named(name, bit(Command::advise));
      if (option != nullptr && (option->traits & Option::shapes_designs) != 0)
        return "--" + name + " changes the designs themselves, so search again without --from";
    }
    std::error_code ignored;
    if (!std::filesystem::exists(typed.from, ignored)) return "there is no file " + shown(typed.from);
  }
  return {};
}

// The typed requirements together with those of the scenario to improve.
tl::expected<Needs, Exit> needs_of(const AdviceInputs& inputs, const Relocation& relocated) {
  Needs needs = inputs.arguments.needs;
  if (inputs.start) {
    if (const auto started = start_from(*inputs.start, needs); !started) {
      log_plain(render(started.error(), with_files_of(inputs.start->inputs().basis.get(), {inputs.start->inputs().scenario})));
      return tl::unexpected(Exit::scenario_invalid);
    }
    needs.start->paths = relocated.settings;
    return needs;
  }
  const bool names_place = !needs.region.empty() || needs.has_own_sites() || !needs.premises.machines.empty();
  if (names_place && needs.cluster.empty()) return needs;
  log_error(needs.cluster.empty() ? "--region is missing. For example: nines advise --region eu-central-1 --load 200/s --uptime 99.95%"
                                  : "--cluster needs a scenario. For example: nines advise mine.yaml --cluster orders");
  return tl::unexpected(Exit::usage);
}

// Adds the short answer to the book, and prints it.
Exit print_advice(const Advice& advice, analysis::Book& book, const Arguments& arguments) {
  book.brief = brief_of(advice, book.answer);
  const Format format = arguments.format.value_or(Format::table);
  return format == Format::table ? print(book, arguments) : print(advice_text(advice, book, format, arguments));
}

// Writes the answer, the recommended scenario and all designs.
Exit conclude(const AdviceInputs& inputs, Adviser& adviser, const std::string& scenario_file, const Relocation& relocated) {
  const Arguments& arguments = inputs.arguments;
  const Advice advice = adviser.advise();
  analysis::Book book = book_of(advice);
  const auto verdict = advice.choice ? verdict_of_choice(advice).kind : analysis::DesignVerdict::Kind::missed;
  book.verdict = verdict_key(analysis::outcome_of(verdict));
  if (stop_asked()) {
    book.answer.next.emplace_back("No file was written.");
    const Exit printed = print_advice(advice, book, arguments);
    return printed == Exit::fine ? Exit::interrupted : printed;
  }
  if (advice.choice) {
    if (!write_with_trace(scenario_file, advice.scenario, relocated)) return Exit::input_or_output;
    book.answer.next.push_back(fmt::format("Wrote {}{}. Next, run: {}", scenario_file, relocated.copy ? " and " + relocated.copy->name : "",
                                           command_line("explain", scenario_file)));
    if (std::string safer = safer_design_said(advice, book.answer.board.get()); !safer.empty()) book.answer.next.push_back(std::move(safer));
  }
  const bool writes_values = advice.choice && !arguments.helm.empty();
  const auto values = writes_values ? helm_values(advice, embedded_catalogs()) : Result<std::string>();
  if (writes_values && values) {
    if (!write_with_trace(arguments.helm, *values, {})) return Exit::input_or_output;
    const Scenario& whole = advice.whole.value().evaluation->scenario();
    if (const auto written = write_scenario_of_values(arguments.helm, whole, whole.clusters[advice.needs.start ? advice.needs.start->index : 0]); !written) {
      log_errors(written.error());
      return Exit::input_or_output;
    }
    const std::string gate = scenario_next_to(arguments.helm);
    book.answer.next.push_back("Wrote the Helm values to " + arguments.helm + ". Follow the instructions at its top.");
    if (!gate.empty()) book.answer.next.push_back("The scenario for your CI gate is " + gate + '.');
  }
  if (const Exit printed = print_advice(advice, book, arguments); printed != Exit::fine) return printed;
  if (!arguments.space.empty()) {
    const Relocation for_space = relocation(inputs, arguments.space);
    if (!write_with_trace(arguments.space, adviser.text_with(for_space.settings), for_space)) return Exit::input_or_output;
  }
  if (const auto written = write_advice_files(inputs, relocated, adviser, advice, book); !written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  const auto is_broken = [](const analysis::Alarm& alarm) { return alarm.kind == analysis::Alarm::Kind::broken; };
  if (std::any_of(advice.report.alarms.begin(), advice.report.alarms.end(), is_broken)) return Exit::internal_error;
  if (!values) {
    log_errors(values.error());
    return Exit::usage;
  }
  return enforced_exit(advice.fits ? Exit::fine : Exit::expectation_failed, verdict, enforced_by(arguments));
}

}  // namespace

Exit advise(const Arguments& typed) {
  if (const std::string wrong = contradiction_in(typed); !wrong.empty()) {
    log_error(wrong);
    return Exit::usage;
  }
  auto inputs = advice_inputs(typed);
  if (!inputs) return inputs.error();
  const Arguments& arguments = inputs->arguments;
  const std::string scenario_file = arguments.write.empty() ? default_advice_file : arguments.write;
  const Relocation relocated = relocation(*inputs, scenario_file);
  const auto needs = needs_of(*inputs, relocated);
  if (!needs) return needs.error();
  if (const auto checked = arguments.helm.empty() ? Result<void>() : check_helm_needs(*needs, embedded_catalogs()); !checked) {
    log_errors(checked.error());
    return Exit::usage;
  }
  if (const auto probed = AnswerWriter::probe(arguments); !probed) {
    log_errors(probed.error());
    return Exit::input_or_output;
  }
  for (const std::string& file : {arguments.space, arguments.helm, scenario_file}) {
    if (file.empty()) continue;
    if (const auto probed = analysis::PendingFile::probe(file); !probed) {
      log_errors(probed.error());
      return Exit::input_or_output;
    }
  }
  inputs->options.jobs = arguments.threads();
  const SharedCatalogs catalogs = catalogs_with(embedded_catalogs(), relocated.catalogs);
  inputs->options.interrupted = stop_asked;
  inputs->options.earlier = EarlierWork::of_process();
  listen_to_signals();
  try {
    auto adviser = Adviser::of(*needs, *catalogs, inputs->options);
    if (adviser) return conclude(*inputs, **adviser, scenario_file, relocated);
    log_errors(adviser.error());
    return Exit::usage;
  } catch (const SearchInterrupted&) {
    log_error("interrupted before the advice was complete");
    return Exit::interrupted;
  }
}

}  // namespace nines::scenarios
