// The exit code follows the verdict on a design, unless the user passes --no-enforce.
#pragma once

#include "analysis/report/verdict_gates.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

analysis::Enforced enforced_by(const Arguments& arguments);

Exit exit_for(analysis::Verdict outcome);  // 0, 4 or 7.

// The exit code of a command that ends with `usual` apart from its verdict. Errors, interruptions and failed expectations stay.
Exit enforced_exit(Exit usual, analysis::DesignVerdict::Kind verdict, analysis::Enforced enforced);

// The code that comes earlier in the order 1, 6, 8, 3, 4, 7, 0.
Exit graver(Exit one, Exit other);

}  // namespace nines::scenarios
