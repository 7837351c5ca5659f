// Checks that concern several options or operands of a command at once.
#pragma once

#include "models/base/result.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// Appends an error for each mistake.
void check_arguments(const Arguments& arguments, Errors& errors);

}  // namespace nines::scenarios
