#include "sim/cli/sweep/sweep_answer.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/export/pending_file.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/gate.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/rewrite.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/cli/summary.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/cli/sweep/sweep_gates.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/compare/gate_answer.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/board/sweep_board.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/design_table.hpp"
#include "sim/run/figures/machine_notes.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

using analysis::Verdict;

// A section of metrics, such as `--section failover`, shows these metrics for every design.
TableChoice table_choice(const Arguments& arguments) {
  TableChoice choice{.metrics = arguments.sweep.metrics, .sort = arguments.sweep.sort};
  std::copy_if(arguments.sections.begin(), arguments.sections.end(), std::back_inserter(choice.metrics), is_metric_section);
  if (arguments.full || choice.metrics.size() > arguments.sweep.metrics.size()) choice.rows = TableChoice::Rows::all;
  return choice;
}

// "sizes: 27 designs, 8,100 replications"
std::string headline_of(const Overview& overview, const SweepSetup& setup) {
  return setup.provenance.scenario + ": " + analysis::counted(overview.points(), "designs") + ", " +
         (overview.replications() == 0 ? std::string("solved") : analysis::counted(overview.replications(), "replications"));
}

analysis::Book book_of(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result, const analysis::Provenance& from, const std::string& note) {
  analysis::Book all = result.overview().book(setup.provenance.scenario);
  all.answer.table = design_table(setup.points->space(), result.overview(), result.rows(), table_choice(arguments));
  all.answer.board = std::make_shared<const analysis::board::Board>(board::sweep_board(setup.points->space(), result.overview(), result.rows()));
  Arguments enforcing = arguments;  // --no-enforce changes the exit code, not the verdict.
  enforcing.no_enforce = false;
  all.verdict = verdict_key(SweepGates(enforcing, setup, result).outcome());
  if (!note.empty()) all.answer.alarms.push_back(note);
  all.headline.push_back("Seed " + std::to_string(from.seed) + "; fingerprint " + from.fingerprint + "; stopped: " + from.stop_reason + ".");
  if (!note.empty()) all.headline.push_back(note);
  for (const std::string& made_by : result.notes()) all.notes.push_back(made_by);
  return all;
}

// The board, and the lines that it does not replace. A table that the user has shaped takes its place.
analysis::ShortAnswer brief_of_sweep(analysis::ShortAnswer answer, const Arguments& arguments, const Overview& overview) {
  answer.title += overview.replications() == 0 ? ", computed analytically" : ", simulated";
  if (const TableChoice table = table_choice(arguments); !table.metrics.empty() || !table.sort.empty()) {
    answer.board = nullptr;
    if (answer.table.rows.size() < overview.points()) answer.next.emplace_back("Add --full to see all rows.");
    return answer;
  }
  answer.table = {};
  answer.spacing = analysis::ShortAnswer::Spacing::before_tables;
  using enum analysis::AnswerLine::Topic;
  std::erase_if(answer.lines, [](const analysis::AnswerLine& line) { return line.topic == choice; });
  if (std::erase_if(answer.lines, [](const analysis::AnswerLine& line) { return line.topic == other_design; }) > 0)
    answer.next.emplace_back("Add --section point_alarms to see the alarms of the other designs.");
  answer.next.emplace_back("Add --full to see all figures and their ranges.");
  if (arguments.out.empty()) answer.next.emplace_back("Add -o sweep.html to get charts.");
  return answer;
}

void add_writing_hints(const Arguments& arguments, const Overview& overview, const analysis::board::Board& board, std::vector<std::string>& next) {
  const bool writes_design = !arguments.write.empty() || !arguments.helm.empty();
  const bool offers_design = !writes_design && headline_point(overview, board) && overview.verdict_of_fit() == Verdict::passed;
  if (offers_design) next.emplace_back("Add --write best.yaml to save the design in the headline as a scenario.");
  if (board.safer_row && (writes_design || offers_design)) next.push_back(safer_design_hint(board));
}

Exit print_answer(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result, const analysis::Provenance& from, const std::string& note) {
  const auto book = [&] { return book_of(arguments, setup, result, from, note); };
  const SweepGates gates(arguments, setup, result);
  const Format format = arguments.format.value_or(Format::table);
  switch (format) {
    case Format::csv: return print_rows(result, ResultKind::csv);
    case Format::jsonl: return print_rows(result, ResultKind::jsonl);
    case Format::json: return print(json(book()));
    case Format::markdown: return print(analysis::shortened(markdown(document_of(book())), analysis::most_of_a_comment));
    case Format::junit: return print(analysis::junit(gates.test_cases(), from));
    case Format::github: {
      const Exit printed = print_annotations(analysis::github(gates.annotations(), from, headline_of(result.overview(), setup)));
      return write_summary(markdown(document_of(book()))) ? printed : Exit::input_or_output;
    }
    case Format::table:
    case Format::mermaid:
    case Format::dot:
    case Format::html:
    case Format::hdf5: break;
  }
  analysis::Book shown = book();
  const Overview& overview = result.overview();
  if (arguments.command == Command::sweep) add_writing_hints(arguments, overview, *shown.answer.board, shown.answer.next);
  if (!arguments.sweep.pass && !setup.loaded.is_ad_hoc && gates.outcome() != Verdict::passed && overview.verdict_of_fit() == Verdict::passed)
    shown.answer.next.emplace_back("Add --pass any to exit with code 0 if any design passes.");
  shown.brief = brief_of_sweep(shown.answer, arguments, overview);
  Arguments rest = arguments;
  std::erase_if(rest.sections, is_metric_section);
  return print(shown, rest);
}

// Whether a design is written without the conditions of its point.
bool leaves_conditions(const Space& space, const Overview& overview, std::uint64_t point) {
  return overview.has_conditions() && !design_settings(space, point).empty();
}

Exit write_values_of_pick(const Arguments& arguments, const LoadedSweep& loaded, const std::vector<Setting>& settings) {
  const auto scenario = read_scenario({loaded.source.file, loaded.source.text}, loaded.source.basis.get(), *loaded.catalogs, settings);
  if (scenario) return write_helm_option(arguments, *scenario, *loaded.catalogs);
  log_errors(scenario.error());
  return Exit::scenario_invalid;
}

std::string reason_for_design(const Overview& overview, const analysis::board::Board& board) {
  if (overview.verdict_of_fit() != Verdict::passed) return "no design meets every expectation; this one comes closest";
  if (!overview.pick()) return board.headline.empty() ? "it is the only design" : "it is the design in the headline";
  return overview.reason().words + (overview.depends_on_unread() ? ", if the unread settings change nothing" : "");
}

// Writes the design in the headline to the file of --write as a scenario, and to that of --helm as values.
Exit write_headline_design(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result) {
  const Overview& overview = result.overview();
  const Space& space = setup.points->space();
  const analysis::board::Board board = board::sweep_board(space, overview, result.rows());
  const std::optional<std::uint64_t> point = headline_point(overview, board);
  if (!point) {
    const bool is_judged = !overview.lines().empty() && overview.unequal_bills().empty();
    const std::string option = arguments.write.empty() ? "--helm" : "--write";
    log_error(option +
              (is_judged ? ": no design has figures, so none is written"
               : !overview.unequal_bills().empty()
                   ? ": the bills cover different items, so no design is written. Choose one with --only"
                   : ": the answer names no design. Choose one with --only, or add expectations, such as --set 'expect=uptime.all >= 99.99%'"));
    return is_judged ? Exit::expectation_undecided : Exit::usage;
  }
  const std::optional<Scenario> design = space.without_trace(*point).value_or(std::nullopt);
  if (design && std::ranges::any_of(design->topology.pools, has_unknown_type)) {
    log_error("the closest design has an unknown machine type, so it is not written");
    return Exit::expectation_failed;
  }
  const std::vector<Setting> settings = written_settings(setup.loaded.source, space, overview, *point);
  const bool fits = overview.verdict_of_fit() == Verdict::passed;
  if (!arguments.helm.empty() && !fits) log_warning("no design meets every expectation; the Helm values are those of the closest one");
  if (arguments.write.empty()) return write_values_of_pick(arguments, setup.loaded, settings);
  const std::string values =
      leaves_conditions(space, overview, *point) ? AxisWords(space).design(*point) + ", under all conditions of the sweep" : space.label(*point);
  const std::string reason = reason_for_design(overview, board);
  const std::string comment = "# Chosen from " + setup.provenance.scenario + ": " + reason + ".\n# " + analysis::plain(values) + '\n';
  const auto text =
      rewritten(setup.loaded.source.text, setup.loaded.source.file, settings, comment, setup.loaded.source.basis.get(), setup.loaded.catalogs.get());
  if (const auto written = text.and_then([&](const std::string& scenario) { return write_editable(arguments.write, scenario); }); !written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  if (!arguments.quiet) log_plain("Wrote " + arguments.write + ". Next, run: " + command_line("run", arguments.write) + '\n');
  return arguments.helm.empty() ? Exit::fine : write_values_of_pick(arguments, setup.loaded, settings);
}

}  // namespace

Exit print_rows(const SweepResult& result, ResultKind kind) {
  Exit exit = Exit::fine;
  std::string waiting;
  const auto flush = [&] {
    if (exit == Exit::fine) exit = print(waiting);
    waiting.clear();
  };
  result.print(kind, [&](const std::string& lines) {
    waiting += lines;
    if (waiting.size() > (std::size_t{1} << 16)) flush();
  });
  flush();
  return exit;
}

std::optional<std::uint64_t> headline_point(const Overview& overview, const analysis::board::Board& board) {
  if (overview.pick()) return overview.pick()->point;
  if (overview.points() == 1 && overview.verdict_of_fit() == Verdict::passed) return board.rows.at(0).point;
  return board.headline_row ? board.rows.at(*board.headline_row).point : std::nullopt;
}

std::string safer_design_hint(const analysis::board::Board& board) {
  return fmt::format("To write the safer design instead, use --only {}.", board.rows.at(board.safer_row.value_or(0)).point.value_or(0));
}

std::vector<Setting> written_settings(const SpaceSource& source, const Space& space, const Overview& overview, std::uint64_t point) {
  std::vector<Setting> settings = source.settings;
  for (Setting& setting : leaves_conditions(space, overview, point) ? design_settings(space, point) : space.settings(point))
    settings.push_back(std::move(setting));
  return settings;
}

std::optional<Exit> refuse_table(const Arguments& arguments, const SweepSetup& setup) {
  const auto checked = check(table_choice(arguments), setup.points->space());
  if (checked) return std::nullopt;
  log_errors(checked.error());
  return Exit::usage;
}

Exit conclude_sweep(const Arguments& arguments, const SweepSetup& setup, Journal& journal, const std::string& stop_reason, const std::string& note,
                    std::vector<Row> unfinished) {
  const SweepRows rows(*setup.points, journal, arguments.threads(), std::move(unfinished));
  const SweepResult result(setup.points->space(), rows, builds_of(journal));
  analysis::Provenance from = setup.provenance;
  from.fingerprint = result.fingerprint();
  from.stop_reason = stop_reason;
  from.replications = result.overview().replications();
  from.years = result.overview().years();
  std::string unwritten;  // Empty, or what must change before the result can be written.
  const SweepGates gates(arguments, setup, result);
  const SweepAnswer answer{.book = [&] { return book_of(arguments, setup, result, from, note); }, .gates = [&] { return gates.test_cases(); }};
  if (const auto wrote = write_sweep_files(arguments, setup, result, from, answer); !wrote) {
    log_errors(wrote.error());
    unwritten = analysis::is_for_want_of_room(wrote.error()) ? "free some disk space" : "choose a file that can be written";
  }
  const Exit printed = print_answer(arguments, setup, result, from, note);
  if (!unwritten.empty()) {
    log_error("all finished work is in the journal: " + unwritten +
              (arguments.command == Command::merge ? ", and repeat the merge" : ", and repeat the sweep with --resume"));
    return Exit::input_or_output;
  }
  if (printed != Exit::fine) return printed;
  if (!arguments.write.empty() || !arguments.helm.empty())
    if (const Exit wrote = write_headline_design(arguments, setup, result); wrote != Exit::fine)
      return gates.outcome() == Verdict::failed && (wrote == Exit::usage || wrote == Exit::expectation_undecided) ? Exit::expectation_failed : wrote;
  return exit_for(gates.outcome());
}

}  // namespace nines::scenarios
