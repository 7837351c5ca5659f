#include "sim/cli/sweep/divided_work.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/stats/text.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/environment.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/sweep/sweep_files.hpp"

namespace nines::scenarios {
namespace {

std::string suffix_of(const Shard& shard) { return "-of-" + std::to_string(shard.of); }
std::string name_of(const Shard& shard) { return shard.of == 1 ? "main" : std::to_string(shard.number + 1) + suffix_of(shard); }
std::string shard_said(const Shard& shard) { return fmt::format("Shard {} of {}", shard.number + 1, shard.of); }

}  // namespace

// mpirun kills all ranks when one fails, so no rank may exit without printing the error. The other ranks wait first: usually they are killed in that
// time, and the error appears once.
std::optional<Exit> refuse_mpirun(const Arguments& arguments, const char* noun) {
  constexpr std::chrono::seconds wait_for_first_rank{15};
  const Environment environment = environment_of_this_process();
  if (arguments.ranks != nullptr || ranks_in(environment) <= 1) return std::nullopt;
  if (rank_in(environment) != 0) std::this_thread::sleep_for(wait_for_first_rank);
  log_error(
      fmt::format("this build of nines has no MPI support, so each of the {} processes would run the whole {}; build it with -DNINES_MPI=ON, or do "
                  "not use mpirun",
                  ranks_in(environment), noun));
  return Exit::usage;
}

tl::expected<Shard, Exit> shard_of(const Arguments& arguments) {
  const Result<std::optional<FoundShard>> found = arguments.sweep.shard ? std::optional<FoundShard>() : shard_in(environment_of_this_process());
  if (!found) {
    log_errors(found.error());
    return tl::unexpected(Exit::usage);
  }
  const std::optional<FoundShard>& of_scheduler = *found;
  const Shard shard = of_scheduler ? of_scheduler->shard : arguments.sweep.shard.value_or(Shard{});
  if (of_scheduler && !arguments.quiet) log_plain(shard_said(shard) + ", by " + of_scheduler->by + '\n');
  if (shard.of == 1 || !journal_of(arguments).empty()) return shard;
  log_error("a shard needs -o, because its journal is stored next to that file; name the file that 'nines merge' will write");
  return tl::unexpected(Exit::usage);
}

tl::expected<Journal, Exit> open_journal(const Arguments& arguments, const Shard& shard, const std::string& identity, const std::function<void(Journal&)>& adopt) {
  const std::string folder = journal_of(arguments);
  if (folder.empty()) return Journal::in_memory();
  const bool resume = arguments.sweep.resume || is_started_again(environment_of_this_process());
  const auto is_of_other_shard = [&](std::string_view name) { return shard.of > 1 && name.ends_with(suffix_of(shard)); };
  auto journal = Journal::open(folder, name_of(shard), identity, is_of_other_shard, is_same_sweep);
  if (!journal) {
    log_errors(journal.error());
    const bool may_be_discarded = !resume && Journal::identity_of(folder);
    if (const std::string advice = journal_advice(folder, may_be_discarded ? "to discard the journal, remove " + folder : ""); !advice.empty())
      log_error(advice);
    return tl::unexpected(Exit::input_or_output);
  }
  for (const std::string& damage : journal->damage()) log_warning(damage);
  adopt(*journal);
  if (journal->own_units() == 0 || resume) return std::move(*journal);
  const std::string earlier =
      folder + " contains " + analysis::counted(journal->own_units(), "finished units") + " of an earlier run: continue with --resume";
  *journal = Journal::in_memory();  // Its own lock must not count as another run.
  log_error(earlier + (Journal::is_in_use(folder) ? "" : ", or remove it to start again"));
  return tl::unexpected(Exit::input_or_output);
}

Working working_of(const Arguments& arguments, const Shard& shard, const std::string& description, const Perform& here) {
  Working working{.shard = shard, .jobs = arguments.threads(), .perform = here, .interrupted = stop_asked};
  if (Ranks* const ranks = arguments.ranks) {
    const int of_each = std::max(1, arguments.jobs);  // One thread by default, since mpirun starts a process for each processor.
    ranks->begin(description, of_each);
    working.workers = ranks->count() * of_each;
    working.perform = [ranks, here](const Unit& unit) { return ranks->perform(unit, here); };
  }
  return working;
}

std::string times_said(const SweepProgress& progress) {
  const double left_s = progress.left ? progress.left->count() : 0;
  return ", " + analysis::human_time(progress.elapsed.count(), 2) + (left_s > 0 ? ", about " + analysis::human_time(left_s, 2) + " left" : "");
}

std::string left_in_journal(const Arguments& arguments, const Course& course) {
  const std::string folder = journal_of(arguments);
  return folder.empty() ? "" : "; " + analysis::counted(course.finished, "finished units") + " are in " + folder + ". Continue with --resume";
}

std::optional<Exit> exit_before_result(const Arguments& arguments, const Shard& shard, const Course& course, const char* noun) {
  const Worked& worked = course.worked;
  const std::string left = left_in_journal(arguments, course);
  if (!worked.journal.empty()) {
    log_errors(worked.journal);
    log_error(fmt::format("the {} stopped{}", noun, left));
    return Exit::input_or_output;
  }
  if (worked.stop == Stop::interrupted || (shard.of > 1 && worked.stop != Stop::budget)) {
    log_error((worked.stop == Stop::interrupted ? "interrupted" : "time is up") + left);
    return Exit::interrupted;
  }
  if (shard.of == 1) return std::nullopt;
  if (!arguments.quiet)
    log_plain(shard_said(shard) + " is finished. When all shards are finished: " + shell_line(merge_words(arguments, journal_of(arguments))) + '\n');
  return Exit::fine;
}

Exit after_work(const Arguments& arguments, const Course& course, Exit exit) {
  if (!course.worked.under_way) return exit;
  if (arguments.ranks != nullptr) arguments.ranks->end();
  std::_Exit(static_cast<int>(exit));
}

Exit refuse_unfinished_shards(std::uint64_t finished, std::uint64_t all, const char* units) {
  log_error(analysis::grouped(finished) + " of " + analysis::counted(all, units) +
            " are finished: run the missing shards, repeat interrupted ones with --resume, and merge again");
  return Exit::interrupted;
}

}  // namespace nines::scenarios
