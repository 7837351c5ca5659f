// Runs the program nines: main() calls this function and returns its exit code.
#pragma once

#include "sim/commands/sweep/ranks.hpp"

namespace nines::scenarios {

// `ranks` are the processes that mpirun started, or null. The first one runs the command, and the others simulate for it.
int command_line(int argc, char** argv, Ranks* ranks = nullptr);

}  // namespace nines::scenarios
