#include <string>
#include <utility>
#include <vector>

#include "sim/cli/batch/batch_command.hpp"
#include "sim/cli/batch/batch_journal.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/stoppable.hpp"
#include "sim/cli/sweep/divided_work.hpp"
#include "sim/cli/sweep/sweep_answer.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"

namespace nines::scenarios {
namespace {

// Accepts both "sweep.h5" and its journal "sweep.h5.journal".
std::string folder_of(const std::string& operand) {
  const std::string_view extension = ".journal";
  return operand.ends_with(extension) ? operand : operand + std::string(extension);
}

Exit merged(const Arguments& arguments, const std::vector<std::string>& folders, const std::string& identity) {
  auto setup = recall_sweep(identity, folders.front());
  if (!setup) return setup.error();
  if (const auto refused = refuse_table(arguments, *setup)) return *refused;
  if (const auto refused = refuse_targets(arguments, *setup)) return *refused;
  auto journal = Journal::read(folders, setup->identity, is_same_sweep);
  if (!journal) {
    log_errors(journal.error());
    return Exit::input_or_output;
  }
  for (const std::string& damage : journal->damage()) log_warning(damage);
  adopt(*journal, *setup);
  const Survey surveyed = survey(*setup->points, setup->method, arguments.threads());
  Working nobody{.jobs = arguments.threads()};
  nobody.work = [](Queue& queue, const Execute&, Journal&, const Watch&) {
    Worked worked;
    worked.stop = queue.size() > 0 ? Stop::interrupted : Stop::budget;
    return worked;
  };
  const Course course = work_through(*setup->points, surveyed, setup->method, *journal, nobody);
  if (!course.complete()) return refuse_unfinished_shards(course.finished, course.units, "units");
  return conclude_sweep(arguments, *setup, *journal, course.stop_reason(), "");
}

}  // namespace

Exit merge(const Arguments& typed) {
  Arguments arguments = typed;
  std::vector<std::string> folders;
  for (const std::string& operand : typed.operands) folders.push_back(folder_of(operand));
  const std::string& first = folders.front();
  if (arguments.answer_paths.empty()) arguments.answer_paths = {first.substr(0, first.size() - std::string_view(".journal").size())};
  if (!wrong_answer_files(arguments).empty()) {
    log_error("the extension of '" + arguments.answer_paths.front() + "' is not a known output format; name a file such as -o result.h5");
    return Exit::usage;
  }
  const auto identity = Journal::identity_of(first);
  if (!identity) {
    log_errors(identity.error());
    return Exit::input_or_output;
  }
  listen_to_signals();
  Exit exit = Exit::internal_error;
  work_unless_stopped([&] { exit = (is_identity_of_batch(*identity) ? merge_batch : merged)(arguments, folders, *identity); }, {},
                      "before it was done; the journals are unchanged");
  return exit;
}

}  // namespace nines::scenarios
