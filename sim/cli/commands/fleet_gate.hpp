// One gate for several clusters: those in a folder, or several files with --base.
#pragma once

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

bool is_fleet(const Arguments& arguments);  // Also true for a single file that was deleted.
Exit gate_fleet(const Arguments& arguments);

}  // namespace nines::scenarios
