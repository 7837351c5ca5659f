#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/characters.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/stoppable.hpp"
#include "sim/cli/sweep/divided_work.hpp"
#include "sim/cli/sweep/solved_rows.hpp"
#include "sim/cli/sweep/sweep_answer.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/commands/sweep/estimate.hpp"
#include "sim/run/progress.hpp"

namespace nines::scenarios {
namespace {

// Without --out there is no journal, and all results are kept in memory.
constexpr std::uint64_t most_points_in_memory = 20'000;

std::string line_of(const SweepProgress& progress) {
  std::string line = "  ";
  if (progress.round > 0) line += "round " + std::to_string(progress.round) + ", ";
  line += analysis::grouped(progress.done) + " of " + analysis::counted(progress.of, "units") + ", " +
          analysis::significant(progress.points_per_s, 3) + " designs/s";
  if (progress.widest) line += ", widest interval +- " + analysis::significant(100 * *progress.widest, 2) + " % of the downtime";
  return line + times_said(progress);
}

std::string line_of(const SolvedRows& solved, const SweepSetup& setup, const SweepProgress& progress) {
  return fmt::format("  {} of {}{}", solved.count(), analysis::counted(setup.selected, "designs"), times_said(progress));
}

// Prints the rows of a stopped sweep. It writes no files, because a design that is missing may be the best one.
void print_solved(Arguments arguments, const SweepSetup& setup, const SolvedRows& solved, Journal& journal, const Course& course) {
  arguments.write.clear();
  arguments.helm.clear();
  conclude_sweep(arguments, setup, journal, course.stop_reason(), "The sweep was stopped, so some designs have no figures.", solved.all());
}

Exit list_points(const SweepSetup& setup) {
  const Space& space = setup.points->space();
  Exit exit = Exit::fine;
  std::string waiting;
  for (std::uint64_t point = 0; point < space.points() && exit == Exit::fine; ++point) {
    try {
      if (setup.points->at(point) == nullptr) continue;
      waiting += std::to_string(point) + "  " + safe_line(space.label(point)) + '\n';
    } catch (const InvalidPoint& invalid) {
      waiting += std::to_string(point) + "  " + safe_line(space.label(point)) + "  (invalid: " + safe_line(invalid.what()) + ")\n";
    }
    if (waiting.size() > (std::size_t{1} << 16)) exit = print(std::exchange(waiting, {}));
  }
  return exit == Exit::fine ? print(waiting) : exit;
}

// A solved sweep has no survey, and reading all points of a large one would take as long as solving them.
std::string designs_said(const SweepSetup& setup, const Survey& survey) {
  constexpr std::uint64_t most_read = 10'000;
  const std::uint64_t all = setup.points->space().points();
  std::uint64_t possible = survey.included;
  if (setup.method == Sweep::Method::exact) {
    if (all > most_read) return "at most " + analysis::counted(setup.selected, "designs");
    for (std::uint64_t point = 0; point < all; ++point) possible += setup.points->at(point) != nullptr ? 1U : 0U;
  }
  const std::string designs = analysis::counted(possible, "designs");
  return possible == all ? designs : fmt::format("{}; the rest of the {} are impossible or excluded", designs, analysis::counted(all, "combinations"));
}

Exit dry_run(const Arguments& arguments, const SweepSetup& setup, const Survey& survey) {
  const int jobs = arguments.threads();
  Estimate estimate;
  std::string out;
  try {
    out = designs_said(setup, survey) + '\n';
    estimate = estimate_work(*setup.points, survey, setup.method);
  } catch (const InvalidPoint& invalid) {
    return refuse_points(arguments, setup, invalid.errors);
  }
  if (estimate.replications > 0)
    out += (setup.method == Sweep::Method::adaptive ? "at most " : "") + analysis::counted(estimate.replications, "replications") + '\n';
  out += "about " + analysis::human_time(estimate.seconds / jobs, 2) + " on " + analysis::counted(static_cast<std::uint64_t>(jobs), "threads") +
         ", estimated from a sample\n";
  return print(out);
}

Exit refuse_surveyed(const Arguments& arguments, const SweepSetup& setup, const Survey& survey) {
  Errors errors = survey.invalid;
  if (const std::uint64_t more = survey.invalid_points - errors.size(); more > 0)
    errors.push_back({{}, fmt::format("... and {} more invalid designs; use 'where' to exclude them", more)});
  return refuse_points(arguments, setup, std::move(errors));
}

void say_broken(const SweepSetup& setup, const Arguments& arguments, const Worked& worked) {
  constexpr std::size_t most = 5;
  for (std::size_t i = 0; i < std::min(most, worked.broken.size()); ++i) {
    const Worked::BrokenUnit& broken = worked.broken[i];
    const std::uint64_t first = broken.unit.point, last = first + broken.unit.points - 1;
    log_error((first == last ? "design " + std::to_string(first) + " (" + setup.points->space().label(first) + ')'
                             : "one of the designs " + std::to_string(first) + " to " + std::to_string(last)) +
              " broke an invariant of nines itself: " + broken.what);
    log_error("  to repeat it: " + to_repeat(arguments, broken.unit));
  }
}

}  // namespace

Exit sweep(const Arguments& arguments) {
  Ranks* const ranks = arguments.ranks;
  using Clock = std::chrono::steady_clock;
  const auto start = Clock::now();  // The start of --max-time.
  auto setup = set_up_sweep(arguments);
  if (!setup) return setup.error();
  if (arguments.sweep.list) return list_points(*setup);
  if (const auto refused = refuse_table(arguments, *setup)) return *refused;
  if (const auto refused = refuse_targets(arguments, *setup)) return *refused;
  if (const Exit checked = check_helm_option(arguments, setup->loaded.scenario); checked != Exit::fine) return checked;
  const std::string folder = journal_of(arguments);
  if (!folder.empty()) setup = as_begun(std::move(*setup), folder);
  if (!setup) return setup.error();
  if (folder.empty() && setup->selected > most_points_in_memory && !arguments.sweep.dry_run) {
    log_error(analysis::counted(setup->selected, "designs") + " are too many to keep in memory: name a result file, such as -o sweep.h5");
    return Exit::usage;
  }
  if (const auto refused = refuse_mpirun(arguments, "sweep")) return *refused;
  const int jobs = arguments.threads();
  Deadline deadline;
  if (!arguments.sweep.dry_run) {
    listen_to_signals();
    if (arguments.max_time) deadline = start + std::chrono::duration_cast<Clock::duration>(*arguments.max_time);
  }
  Survey surveyed;
  work_unless_stopped([&] { surveyed = survey(*setup->points, setup->method, jobs); }, deadline, "before every design was read",
                      [&] {
                        if (ranks != nullptr) ranks->end();
                      });
  if (surveyed.invalid_points > 0) return refuse_surveyed(arguments, *setup, surveyed);
  if (const double units = units_in(*setup->points, surveyed, setup->method); units > most_units) {
    log_error(analysis::significant(units, 3) + " units of work (" + analysis::counted(block, "replications") + " of one design, or " +
              analysis::counted(solved_block, "computed designs") + ") are too many: the limit is " + analysis::significant(most_units, 3) +
              ". Use fewer --replications, or fewer designs with 'where' or --only");
    return Exit::usage;
  }
  if (arguments.sweep.dry_run) return dry_run(arguments, *setup, surveyed);

  const auto shard = shard_of(arguments);
  if (!shard) return shard.error();
  if (shard->of > 1 && setup->method == Sweep::Method::adaptive) {
    log_error("an adaptive sweep cannot be split into shards: use --method simulate or exact, or run it with threads or mpirun");
    return Exit::usage;
  }
  auto journal = open_journal(arguments, *shard, setup->identity, [&](Journal& opened) { adopt(opened, *setup); });
  if (!journal) return journal.error();

  ProgressLine line(progress_kind(arguments), stderr);
  // Without a journal, nothing can be resumed. So a small sweep shows the rows that it has when it is stopped.
  const bool keeps_rows = folder.empty() && ranks == nullptr && setup->method == Sweep::Method::exact && setup->points->space().points() <= SolvedRows::most_points;
  const auto solved = keeps_rows ? std::make_shared<SolvedRows>(*setup->points) : nullptr;
  const auto perform = [points = setup->points, solved](const Unit& unit) { return solved ? solved->work_on(unit) : points->work_on(unit); };
  Working working = working_of(arguments, *shard, setup->identity, perform);
  if (deadline) working.max_time = *deadline - Clock::now();
  working.progress = [&](const SweepProgress& progress) {
    line.show(progress.elapsed, [&] { return solved ? line_of(*solved, *setup, progress) : line_of(progress); });
  };
  const Course course = work_through(*setup->points, surveyed, setup->method, *journal, working);
  line.clear();
  const Worked& worked = course.worked;
  const double away_s = ranks != nullptr ? ranks->seconds_away() : 0;

  const auto exit = [&]() -> Exit {
    if (!course.invalid.empty()) return refuse_points(arguments, *setup, course.invalid);
    if (!worked.broken.empty()) {
      say_broken(*setup, arguments, worked);
      return Exit::internal_error;
    }
    if (solved && solved->count() > 0 && !course.complete()) print_solved(arguments, *setup, *solved, *journal, course);
    if (const auto stopped = exit_before_result(arguments, *shard, course, "sweep")) return *stopped;
    auto unfinished = course.complete() ? std::vector<Row>() : unfinished_rows(*setup->points, surveyed, setup->method, *journal);
    if (!unfinished) {
      log_error("time was up before every design had a result" + left_in_journal(arguments, course));
      return Exit::interrupted;
    }
    std::string note;
    if (worked.units > 0 && arguments.verbose) {
      const double all = worked.busy_s + worked.handing_out_s + worked.journal_s + worked.idle_s;
      const auto each = [&](double seconds) { return analysis::significant(1e6 * seconds / static_cast<double>(worked.units), 3) + " us"; };
      log_plain("Workers: " + analysis::counted(worked.units, "units") + ", " + analysis::human_time(worked.busy_s - away_s, 3) +
                " of work; a unit is handed out in " + each(worked.handing_out_s + away_s) + " and written to the journal in " +
                each(worked.journal_s) + "; " + analysis::significant(100 * worked.idle_s / std::max(1e-9, all), 2) + " % idle at the end\n");
    }
    if (!course.complete()) note = "The time limit was reached, so some designs have fewer replications than requested.";
    const Exit concluded = conclude_sweep(arguments, *setup, *journal, course.stop_reason(), note, std::move(*unfinished));
    if (course.complete() && !folder.empty() && !arguments.sweep.keep_journal && concluded != Exit::interrupted && concluded != Exit::input_or_output) {
      if (const auto removed = journal->remove(); !removed) log_errors(removed.error());
    }
    return concluded;
  }();
  return after_work(arguments, course, exit);
}

}  // namespace nines::scenarios
