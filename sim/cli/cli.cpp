#include "sim/cli/cli.hpp"

#include <cstdlib>
#include <exception>
#include <new>
#include <string>
#include <system_error>

#ifdef __GLIBC__
#include <malloc.h>
#endif

#include "sim/cli/batch/batch_command.hpp"
#include "sim/cli/batch/batch_journal.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/stored_design.hpp"
#include "sim/cli/file_guard.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/cli/view.hpp"

namespace nines::scenarios {
namespace {

// Commands that only need a scenario also take the one in a result file.
Exit start_command(const Arguments& typed) {
  const auto start = text_of(typed.command).start;
  const bool takes_scenario = typed.command == Command::explain || typed.command == Command::cost || typed.command == Command::incident;
  if (!takes_scenario || !analysis::is_hdf5(typed.operands.front())) return start(typed);
  const auto stored = analysis::read_stored_inputs(typed.operands.front());
  if (!stored) {
    log_errors(stored.error());
    return Exit::input_or_output;
  }
  const auto again = with_stored_design(typed, *stored);
  return again ? start(*again) : again.error();
}

Exit dispatch(int argc, char** argv, Ranks* ranks) {
  if (argc < 2) {
    log_plain(first_steps());
    return Exit::usage;
  }
  auto arguments = read_arguments(argc, argv);
  if (!arguments) {
    log_errors(arguments.error());
    log_plain("Try 'nines help'.\n");
    return Exit::usage;
  }
  if (arguments->quiet) start_log(Loudness::errors_only);
  if (arguments->verbose) start_log(Loudness::verbose);
  if (arguments->help) {
    const std::size_t columns = text_columns();
    if (arguments->command != Command::help) return print(help_text(arguments->command, columns));
    return print(arguments->full ? full_help_text(columns) : help_text(columns));
  }
  for (const Error& warning : arguments->warnings) log_warning(warning.what);
  arguments->ranks = ranks;
  // The server shows progress on its page, and forks its workers, so it must have no other thread.
  const FallbackProgress progress(arguments->command == Command::serve ? ProgressLine::Kind::silent : progress_kind(*arguments));
  return start_guarded(*arguments, start_command);
}

std::string message_of(const std::exception& error) {
  const auto* const of_system = dynamic_cast<const std::system_error*>(&error);
  if (of_system != nullptr && of_system->code() == std::errc::resource_unavailable_try_again)
    return "the system refuses to start another thread. Use fewer --jobs or MPI ranks, or raise the limits (ulimit -u, ulimit -v)";
  return std::string("this is a bug in nines, please report it: ") + error.what();
}

// Each replication allocates and frees a few megabytes. By default glibc returns them to the kernel every time, which costs a tenth of a small
// cluster's run. These are the limits to which glibc raises itself once it has freed a very large block.
void keep_freed_memory() {
#ifdef __GLIBC__
  constexpr int largest_block = 32 << 20;
  mallopt(M_MMAP_THRESHOLD, largest_block);
  mallopt(M_TRIM_THRESHOLD, 2 * largest_block);
#endif
}

}  // namespace

int command_line(int argc, char** argv, Ranks* ranks) {
  keep_freed_memory();
  guard_standard_streams();
  start_log(Loudness::normal);
  Exit exit = Exit::internal_error;
  try {
    if (ranks != nullptr && ranks->rank() != 0) {
      listen_to_signals();  // If Ctrl-C ended this rank, mpirun would kill the first one before it says how to resume.
      ranks->serve([](const std::string& work) { return is_identity_of_batch(work) ? open_batch(work) : open_sweep(work); });
      return static_cast<int>(Exit::fine);
    }
    exit = dispatch(argc, argv, ranks);
    if (ranks != nullptr) ranks->end();
  } catch (const UnreadableJournal& unreadable) {
    log_errors(unreadable.errors);
    exit = Exit::input_or_output;
  } catch (const std::bad_alloc&) {
    log_error("out of memory");
  } catch (const std::exception& error) {
    log_error(message_of(error));
  }
  return static_cast<int>(exit);
}

}  // namespace nines::scenarios
