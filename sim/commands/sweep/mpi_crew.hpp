// Implements Ranks with MPI. Only programs that are built with NINES_MPI contain it.
#pragma once

#include <memory>

#include "sim/commands/sweep/ranks.hpp"

namespace nines::scenarios {

// Connects this process to the others that mpirun has started. If one rank dies, MPI ends all of them.
std::unique_ptr<Ranks> join_mpi(int& argc, char**& argv);

}  // namespace nines::scenarios
