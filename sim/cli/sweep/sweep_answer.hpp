// The last steps of nines sweep and nines merge: write the result, print the answer and choose the exit code.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/board/board.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/commands/sweep/journal.hpp"
#include "sim/commands/sweep/result.hpp"

namespace nines::scenarios {

// Checks --metrics and --sort before the work begins. If a name is wrong, logs an error and returns the exit code.
std::optional<Exit> refuse_table(const Arguments& arguments, const SweepSetup& setup);

// Writes the files of -o and prints the answer. The exit code says whether the expectations hold. It is Exit::input_or_output if a file cannot be
// written; the journal then still contains all finished work. `note` is an additional sentence for the answer, or empty.
// `unfinished` are the rows of points that the journal lacks.
Exit conclude_sweep(const Arguments& arguments, const SweepSetup& setup, Journal& journal, const std::string& stop_reason, const std::string& note,
                    std::vector<Row> unfinished = {});

// Prints all rows as CSV or JSON lines.
Exit print_rows(const SweepResult& result, ResultKind kind);

// The point that the answer names first, or the only one. Absent if it names none.
std::optional<std::uint64_t> headline_point(const Overview& overview, const analysis::board::Board& board);
std::string safer_design_hint(const analysis::board::Board& board);  // The board must name a safer design.

// The settings with which the design of this point is written. They leave out the conditions that the sweep varies.
std::vector<Setting> written_settings(const SpaceSource& source, const Space& space, const Overview& overview, std::uint64_t point);

}  // namespace nines::scenarios
