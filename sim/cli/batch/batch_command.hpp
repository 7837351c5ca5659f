// `nines run` with several scenarios. Each file is one unit of work for the machinery of sweeps.
#pragma once

#include <string>
#include <vector>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/sweep/ranks.hpp"

namespace nines::scenarios {

Exit run_batch(const Arguments& arguments);

// `nines merge` for the journals in `folders`, the first of which has this identity.
Exit merge_batch(const Arguments& arguments, const std::vector<std::string>& folders, const std::string& identity);

// For another process of mpirun: the function that works on the units of the batch that the first one describes. Empty after an error, which is logged.
Perform open_batch(const std::string& description);

}  // namespace nines::scenarios
