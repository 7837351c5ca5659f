#include "sim/cli/cli.hpp"

#ifdef NINES_MPI
#include "sim/cli/options/environment.hpp"
#include "sim/commands/sweep/mpi_crew.hpp"

int main(int argc, char** argv) {
  namespace cli = nines::scenarios;
  if (cli::ranks_in(cli::environment_of_this_process()) <= 1) return cli::command_line(argc, argv);
  const auto ranks = cli::join_mpi(argc, argv);
  return cli::command_line(argc, argv, ranks.get());
}
#else
int main(int argc, char** argv) { return nines::scenarios::command_line(argc, argv); }
#endif
