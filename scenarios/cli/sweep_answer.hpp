// The last steps of nines sweep and nines merge: write the result, print the answer and choose the exit code.
#pragma once

#include <string>

#include "scenarios/cli/arguments.hpp"
#include "scenarios/cli/exit.hpp"
#include "scenarios/cli/sweep_setup.hpp"
#include "scenarios/sweep/journal.hpp"
#include "scenarios/sweep/result.hpp"

namespace nines::scenarios {

// Writes the files of -o and prints the answer. The exit code says whether the expectations hold. It is Exit::input_or_output if a file cannot be
// written; the journal then still contains all finished work. `note` is an additional sentence for the answer, or empty.
Exit conclude_sweep(const Arguments& arguments, const SweepSetup& setup, Journal& journal, const std::string& stop_reason, const std::string& note);

}  // namespace nines::scenarios
