#include "sim/cli/commands/report_designs.hpp"

#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/rewrite.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/advise_inputs.hpp"
#include "sim/cli/commands/report_sweep.hpp"
#include "sim/cli/commands/stored_design.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/sweep/sweep_answer.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/board/sweep_board.hpp"
#include "sim/commands/sweep/selection.hpp"
#include "sim/commands/sweep/standings.hpp"
#include "sim/run/figures/design_scope.hpp"
#include "sim/run/figures/expect.hpp"

namespace nines::scenarios {
namespace {

// Returns a sentence, or nothing if the options fit together.
std::string misused_options(const Arguments& typed) {
  if (typed.write.empty() && !typed.sweep.only.empty()) return "--only selects the design for --write. Add --write FILE";
  if (typed.full && typed.format != Format::json) return "--scorecard needs --format json";
  const std::string option = typed.write.empty() ? "--format" : "--write";
  if (!typed.out.empty() || (typed.format && !typed.write.empty())) return "use only one of --out, --write and --format";
  if (!typed.settings.empty()) return option + " uses a result unchanged. Leave out --set and its short forms";
  if (typed.operands.size() > 1) return option + " accepts only one result";
  return {};
}

constexpr const char* designs_begin = R"({"schema_version": 1, "tool": "nines", "designs": [)";

Exit print_standings(const analysis::SweepStandings& standings, const analysis::board::Board* board) {
  std::string text = designs_begin;
  for (const analysis::SweepStandings::Point& one : standings.points)
    text += fmt::format(R"({}{{"point": {}, "verdict": "{}", "frontier": {}, "best": {}, "shortlist": {}}})", &one == standings.points.data() ? "\n  " : ",\n  ",
                        one.point, standings.verdicts[one.verdict], one.is_on_frontier, one.is_best, one.is_on_shortlist);
  return print(text + "\n], \"board\": " + (board == nullptr ? "null" : json(*board)) + "}\n");
}

// The text of each row of a design's scorecard, on one line.
std::string scorecard_line(std::uint64_t point, const analysis::ScoredDesign& design) {
  nlohmann::ordered_json texts;
  for (const analysis::Score& score : analysis::scorecard_of(design)) texts[std::string(score.row->key)] = score.text;
  const nlohmann::ordered_json line{{"point", point}, {"scorecard", std::move(texts)}, {"partly_judged", !design.verdict.scope.left_out.empty()}};
  return line.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

Exit print_scorecards(const StoredSpace& stored, const analysis::SweepStream& stream) {
  const std::string cluster = stored.advice ? stored.advice->cluster : varied_cluster(stored.space);
  std::string text = designs_begin;
  std::optional<analysis::ProductWords> words;
  PointVerdicts verdicts(stored.space);
  const char* separator = "\n  ";
  stored_rows(stored.space, stream)([&](Row&& row) {
    keep_cluster(cluster, row.metrics);
    if (!words) words = product_words(stored.space, row.point);
    text += std::exchange(separator, ",\n  ") + scorecard_line(row.point, {.metrics = &row.metrics, .verdict = verdicts.of(row), .words = *words});
  });
  return print(text + "\n]}\n");
}

Exit print_scorecard_of_run(const Arguments& again) {
  const auto run = analysis::read_run(again.operands.front());
  if (!run) return page_refused(run.error()).value();
  const auto loaded = load_stored(again, again.recorded_operand);
  if (!loaded) return page_refused(loaded.error()).value();
  const Scenario& scenario = loaded->source->scenario();
  const analysis::DesignVerdict judged = analysis::verdict_of(judge(scenario.expect, run->metrics), run->alarms);
  const analysis::DesignVerdict verdict = with_scope(judged, scenario, scenario.expect, run->metrics);
  return print(designs_begin +
               scorecard_line(0, {.metrics = &run->metrics, .verdict = verdict, .words = table_words_of(loaded->source->scenario())}) + "]}\n");
}

struct ChosenDesign {
  std::vector<Setting> settings;
  std::string description;
};
using MaybeChosen = tl::expected<ChosenDesign, Exit>;  // The error is logged already.

MaybeChosen selected_design(const Arguments& typed, const Space& space, const analysis::SweepStream& stream) {
  const auto selection = Selection::of(space, typed.sweep.only);
  if (!selection) return page_refused(selection.error(), Exit::usage);
  std::vector<std::uint64_t> points;
  stream.each([&](std::uint64_t point, analysis::SweepRow&&) {
    if (selection->holds(space, point)) points.push_back(point);
  });
  if (points.size() != 1)
    return page_refused(fmt::format("--only must select exactly one design of {}, but it selects {}", typed.operands.front(), points.size()), Exit::usage);
  return ChosenDesign{space.settings(points.front()), fmt::format("Design {}", points.front())};
}

MaybeChosen best_design(const std::string& file, const StoredSpace& stored, const analysis::SweepStream& stream) {
  const Space& space = stored.space;
  if (stored.advice) {
    const auto point = advised_point(stream, space);
    if (!point) return page_refused(file + " does not recommend a design. Choose one with --only", Exit::usage);
    return ChosenDesign{space.settings(*point), "The advised design"};
  }
  const SweepResult result(space, stored_rows(space, stream));
  const Overview& overview = result.overview();
  const analysis::board::Board board = board::sweep_board(space, overview, result.rows());
  const std::optional<std::uint64_t> point = headline_point(overview, board);
  if (!point) return page_refused(file + " has no best design. Choose one with --only", Exit::usage);
  const bool fits = overview.verdict_of_fit() == analysis::Verdict::passed;
  if (!fits) log_warning("no design of " + file + " meets every expectation. This one comes closest");
  if (board.safer_row) log_warning("this design does not survive a zone outage. " + safer_design_hint(board));
  return ChosenDesign{written_settings(stored.sweep.source, space, overview, *point), fits ? "The best design" : "The closest design"};
}

// The new file needs neither the result nor the files that its scenario was read from.
Exit write_design(const Arguments& again, const std::string& description, const std::string& name) {
  const auto loaded = load_stored(again, again.recorded_operand);
  if (!loaded) return page_refused(loaded.error()).value();
  const Inputs& inputs = loaded->source->inputs();
  const Relocation relocated = relocation({.arguments = again, .start = loaded->source}, again.write);
  std::vector<Setting> settings = loaded->source->settings();
  settings.insert(settings.end(), relocated.settings.begin(), relocated.settings.end());
  const std::string comment = "# " + analysis::plain(description + " of " + name) + ".\n";
  const auto text = rewritten(inputs.scenario.text, inputs.scenario.name, settings, comment, inputs.basis.get(), &loaded->source->catalogs());
  if (!text) return page_refused(text.error()).value();
  if (!write_with_trace(again.write, *text, relocated)) return Exit::input_or_output;
  if (!again.quiet) log_plain("Wrote " + again.write + ". Next, run: " + command_line("run", again.write) + '\n');
  return Exit::fine;
}

Exit report_sweep_designs(Arguments again) {
  const std::string file = again.operands.front();
  const auto stream = analysis::stream_sweep(file);
  if (!stream) return page_refused(stream.error()).value();
  const auto stored = stored_space(again, *stream);
  if (!stored) return stored.error();
  if (again.full) return print_scorecards(*stored, *stream);
  if (again.format == Format::json)
    return print_standings(stored_standings(stored->space, *stream, stored->advice), stored_board(stored->space, *stream, stored->advice).get());
  if (again.format)
    return print_rows(SweepResult(stored->space, stored_rows(stored->space, *stream)), again.format == Format::csv ? ResultKind::csv : ResultKind::jsonl);
  auto design = again.sweep.only.empty() ? best_design(file, *stored, *stream) : selected_design(again, stored->space, *stream);
  if (!design) return design.error();
  again.settings = std::move(design->settings);
  return write_design(again, design->description, stream->provenance.scenario);
}

}  // namespace

Exit report_designs(const Arguments& typed) {
  if (const std::string wrong = misused_options(typed); !wrong.empty()) return page_refused(wrong, Exit::usage).value();
  const std::string& file = typed.operands.front();
  if (!analysis::is_hdf5(file)) return page_refused(file + " is not an .h5 result, which --write and --format need", Exit::input_or_output).value();
  const auto stored = analysis::read_stored_inputs(file);
  if (!stored) return page_refused(stored.error()).value();
  auto again = with_stored_scenario(typed, *stored);
  if (!again) return page_refused(again.error()).value();
  if (stored->kind == analysis::StoredInputs::Kind::sweep) return report_sweep_designs(std::move(*again));
  if (typed.full && stored->kind == analysis::StoredInputs::Kind::run) return print_scorecard_of_run(*again);
  if (typed.format || !typed.sweep.only.empty())
    return page_refused(file + " contains only one design. --format and --only need the result of a sweep or of nines advise", Exit::usage).value();
  return write_design(*again, "The scenario of a result", stored->provenance.scenario);
}

}  // namespace nines::scenarios
