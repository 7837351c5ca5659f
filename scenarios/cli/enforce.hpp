// What --enforce changes in a run, a batch and a sweep: the exit code follows the verdict on the designs.
#pragma once

#include "analysis/report/verdict_gates.hpp"
#include "scenarios/cli/exit.hpp"
#include "scenarios/cli/options/arguments.hpp"

namespace nines::scenarios {

analysis::Enforced enforced_by(const Arguments& arguments);

Exit exit_for(analysis::Verdict outcome);  // 0, 4 or 7.

// The exit code of a run that ends with `usual` without --enforce. Errors and interruptions stay.
Exit enforced_exit(Exit usual, const analysis::DesignVerdict& verdict);

// Prints a line that names the option, if it would change the exit code. Data on standard output stay as they are.
Exit suggest_enforce(const Arguments& arguments, Exit actual, Exit enforced);

}  // namespace nines::scenarios
