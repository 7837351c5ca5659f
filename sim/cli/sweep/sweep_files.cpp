#include "sim/cli/sweep/sweep_files.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/cli/commands/report_page.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/commands/sweep/journal.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

// The file of -o next to which an earlier run left its journal, if that is not the first file. The sweep would start again instead of continuing.
std::optional<std::string> later_file_with_journal(const Arguments& arguments) {
  const std::vector<std::string>& paths = arguments.answer_paths;
  const auto found =
      std::find_if(paths.begin(), paths.end(), [](const std::string& path) { return Journal::identity_of(path + ".journal").has_value(); });
  return found == paths.end() || *found + ".journal" == journal_of(arguments) ? std::nullopt : std::optional(*found);
}

}  // namespace

ResultKind result_kind_of(const AnswerFile& file) {
  return file.format == Format::hdf5 ? ResultKind::hdf5 : file.format == Format::csv ? ResultKind::csv : ResultKind::jsonl;
}

std::string journal_of(const Arguments& arguments) {
  const auto file = std::ranges::find_if_not(arguments.answer_paths, analysis::is_stream);
  return file == arguments.answer_paths.end() ? std::string() : *file + ".journal";
}

std::string journal_advice(const std::string& folder, const std::string& if_idle) {
  return Journal::is_in_use(folder) ? "another run is still using " + folder + ". Wait until it ends, or choose another file with -o" : if_idle;
}

std::vector<std::string> merge_words(const Arguments& arguments, const std::string& operand) {
  std::vector<std::string> words{"nines", "merge", operand};
  if (arguments.answer_paths.size() > 1)
    for (const std::string& path : arguments.answer_paths) words.insert(words.end(), {"-o", path});
  if (arguments.sweep.pass) words.insert(words.end(), {"--pass", Enum<Pass>::word(*arguments.sweep.pass)});
  if (arguments.no_enforce) words.emplace_back("--no-enforce");
  return words;
}

std::optional<Exit> refuse_axis_names(const Arguments& arguments, const SweepSetup& setup) {
  for (const AnswerFile& file : answer_files(arguments)) {
    const auto taken = file.is_data ? taken_name(setup.points->space(), result_kind_of(file)) : std::nullopt;
    if (!taken) continue;
    Place place;
    for (const Axis& axis : setup.loaded.source.sweep.axes)
      if (axis.name == *taken) place = axis.place;
    log_plain(render({{place, "an axis cannot be called '" + *taken + "' in " + file.path + ": the result has another column of this name"}},
                     setup.loaded.texts));
    return Exit::scenario_invalid;
  }
  return std::nullopt;
}

std::optional<Exit> refuse_targets(const Arguments& arguments, const SweepSetup& setup) {
  if (const auto refused = refuse_answer_files(arguments)) return refused;
  return refuse_axis_names(arguments, setup);
}

std::optional<Exit> refuse_answer_files(const Arguments& arguments) {
  if (const auto probed = AnswerWriter::probe(arguments); !probed) {
    log_errors(probed.error());
    return Exit::input_or_output;
  }
  const bool has_journal = arguments.command == Command::sweep || arguments.command == Command::run;
  if (const auto path = has_journal ? later_file_with_journal(arguments) : std::nullopt) {
    log_error(journal_advice(
        *path + ".journal",
        fmt::format("{0}.journal is the journal of an earlier run, and a journal belongs to the first file: name -o {0} first and add --resume, "
                    "or remove the journal to start again",
                    *path)));
    return Exit::input_or_output;
  }
  return std::nullopt;
}

Result<void> write_sweep_files(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result, const analysis::Provenance& from,
                               const SweepAnswer& answer) {
  const auto text_of = [&](Format format) {
    switch (format) {
      case Format::json: return json(answer.book());
      case Format::markdown: return markdown(document_of(answer.book()));
      case Format::junit: return analysis::junit(answer.gates(), from);
      default: return text(answer.book());
    }
  };
  return AnswerWriter(arguments).write(
      text_of, [&](const AnswerFile& file) { return result.write(file.path, result_kind_of(file), from, setup.loaded.text); },
      [&] { return page_of_sweep(arguments, result.stream(from, setup.loaded.text)); });
}

}  // namespace nines::scenarios
