#include "scenarios/cli/sweep/sweep_answer.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <span>
#include <utility>
#include <vector>

#include "analysis/export/pending_file.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/gate.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/cli/commands.hpp"
#include "scenarios/cli/editable_file.hpp"
#include "scenarios/cli/enforce.hpp"
#include "scenarios/cli/helm_files.hpp"
#include "scenarios/cli/log.hpp"
#include "scenarios/cli/options/words.hpp"
#include "scenarios/cli/output.hpp"
#include "scenarios/cli/summary.hpp"
#include "scenarios/cli/sweep/sweep_files.hpp"
#include "scenarios/cli/sweep/sweep_gates.hpp"
#include "scenarios/cli/view.hpp"
#include "scenarios/schema/rewrite.hpp"
#include "scenarios/sweep/axis_words.hpp"
#include "scenarios/sweep/conditions.hpp"
#include "scenarios/sweep/design_table.hpp"
#include "scenarios/sweep/board/sweep_board.hpp"

namespace nines::scenarios {
namespace {

// --write goes by the bill, so it may write another design than the one with the lowest yearly total.
bool writes_best(const Overview& overview) {
  const std::optional<Overview::Pick>&best = overview.pick(), &cheapest = overview.by_bill().pick();
  return best && cheapest && best->point == cheapest->point;
}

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
  if (arguments.enforce) {
    const Verdict outcome = SweepGates(arguments, setup, result).outcome();
    all.verdict = outcome == Verdict::passed ? "passed" : outcome == Verdict::failed ? "failed" : "undecided";
  }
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

Exit print_answer(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result, const analysis::Provenance& from, const std::string& note) {
  const auto book = [&] { return book_of(arguments, setup, result, from, note); };
  const SweepGates gates(arguments, setup, result);
  const Format format = arguments.format.value_or(Format::table);
  switch (format) {
    case Format::csv: return print_rows(result, ResultKind::csv);
    case Format::jsonl: return print_rows(result, ResultKind::jsonl);
    case Format::json: return print(json(book()));
    case Format::markdown: return print(analysis::shortened(markdown(book()), analysis::most_of_a_comment));
    case Format::junit: return print(analysis::junit(gates.test_cases(), from));
    case Format::github: {
      const Exit printed = print(analysis::github(gates.annotations(), from, headline_of(result.overview(), setup)));
      return write_summary(markdown(book())) ? printed : Exit::input_or_output;
    }
    case Format::table:
    case Format::mermaid:
    case Format::dot:
    case Format::html:
    case Format::hdf5: break;
  }
  analysis::Book shown = book();
  const Overview& overview = result.overview();
  if (arguments.write.empty() && writes_best(overview) && overview.verdict_of_fit() == Verdict::passed && arguments.command == Command::sweep)
    shown.answer.next.emplace_back("Add --write best.yaml to save the best design as a scenario.");
  if (!arguments.sweep.pass && !setup.loaded.is_ad_hoc && gates.outcome() != Verdict::passed && overview.verdict_of_fit() == Verdict::passed)
    shown.answer.next.emplace_back("Add --pass any to exit with code 0 if any design passes.");
  shown.brief = brief_of_sweep(shown.answer, arguments, overview);
  Arguments rest = arguments;
  std::erase_if(rest.sections, is_metric_section);
  return print(shown, rest);
}

// Whether the best design is written without the conditions of its point.
bool leaves_conditions(const Space& space, const Overview& overview) {
  return overview.has_conditions() && !design_settings(space, overview.pick()->point).empty();
}

Exit write_values_of_pick(const Arguments& arguments, const LoadedSweep& loaded, const std::vector<Setting>& settings) {
  const auto scenario = read_scenario({loaded.source.file, loaded.source.text}, loaded.source.basis.get(), *loaded.catalogs, settings);
  if (scenario) return write_helm_option(arguments, *scenario, *loaded.catalogs);
  log_errors(scenario.error());
  return Exit::scenario_invalid;
}

// Writes the cheapest design that fits to the file of --write as a scenario, and to that of --helm as values.
Exit write_pick(const Arguments& arguments, const SweepSetup& setup, const Overview& ranked) {
  const Overview& overview = ranked.by_bill();
  if (overview.pick() && !writes_best(ranked))
    log_warning("the written design is the cheapest that meets every expectation, not the one with the lowest yearly total");
  if (!overview.pick()) {
    const bool is_judged = !overview.lines().empty();
    const std::string option = arguments.write.empty() ? "--helm" : "--write";
    log_error(option + (is_judged ? ": no design has figures, so none is written" : " needs expectations to find the cheapest design that meets them: add lines to 'expect:', or --set 'expect=uptime.all >= 99.99%'"));
    return is_judged ? Exit::expectation_undecided : Exit::usage;
  }
  const Space& space = setup.points->space();
  const std::uint64_t point = overview.pick()->point;
  const std::vector<Setting> settings = pick_settings(setup.loaded.source, space, overview);
  const bool fits = overview.verdict_of_fit() == Verdict::passed;
  if (!arguments.helm.empty() && !fits) log_warning("no design meets every expectation; the Helm values are those of the closest one");
  if (arguments.write.empty()) return write_values_of_pick(arguments, setup.loaded, settings);
  const std::string values = leaves_conditions(space, overview) ? AxisWords(space).design(point) + ", under all conditions of the sweep" : space.label(point);
  const std::string comment = "# Chosen from " + setup.provenance.scenario + ": " +
                              (fits ? overview.reason().words : "no design meets every expectation; this one comes closest") + ".\n# " +
                              analysis::plain(values) + '\n';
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

std::vector<Setting> pick_settings(const SpaceSource& source, const Space& space, const Overview& overview) {
  const std::uint64_t point = overview.pick()->point;
  std::vector<Setting> settings = source.settings;
  for (Setting& setting : leaves_conditions(space, overview) ? design_settings(space, point) : space.settings(point))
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
    if (const Exit wrote = write_pick(arguments, setup, result.overview()); wrote != Exit::fine) return wrote;
  const Exit exit = exit_for(gates.outcome());
  const Exit suggested = suggest_enforce(arguments, exit, exit_for(gates.outcome(analysis::Enforced::verdict)));
  return suggested == Exit::fine ? exit : suggested;
}

}  // namespace nines::scenarios
