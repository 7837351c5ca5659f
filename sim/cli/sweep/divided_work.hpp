// The steps that sweeps and batches share: they find their shard, open their journal, start their workers, and say why they stopped early.
// Errors are logged, and the exit code is returned. `noun` is "sweep" or "batch".
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/sweep/course.hpp"

namespace nines::scenarios {

std::optional<Exit> refuse_mpirun(const Arguments& arguments, const char* noun);  // If this program is built without MPI.

tl::expected<Shard, Exit> shard_of(const Arguments& arguments);  // From --shard, or from the variables of a scheduler.

// Next to the first file of -o, or in memory. `adopt` may forget the units of other builds.
tl::expected<Journal, Exit> open_journal(const Arguments& arguments, const Shard& shard, const std::string& identity, const std::function<void(Journal&)>& adopt);

// The threads of this process, and the other processes of mpirun, which get `description`. `here` processes a unit in this process.
Working working_of(const Arguments& arguments, const Shard& shard, const std::string& description, const Perform& here);

std::string times_said(const SweepProgress& progress);                          // ", 12 s, about 30 s left"
std::string left_in_journal(const Arguments& arguments, const Course& course);  // "; 12 finished units are in ...", or nothing.

// Absent if this process goes on to write the result: its journal works, nobody has interrupted it, and it is no shard.
std::optional<Exit> exit_before_result(const Arguments& arguments, const Shard& shard, const Course& course, const char* noun);

// Returns `exit`. If units still run, it ends the process with that code instead of waiting for them.
Exit after_work(const Arguments& arguments, const Course& course, Exit exit);

Exit refuse_unfinished_shards(std::uint64_t finished, std::uint64_t all, const char* units);  // For `nines merge`.

}  // namespace nines::scenarios
