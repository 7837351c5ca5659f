// Finds the configuration of Vault, Consul and Nomad that a container writes at its start, from a variable or from a text in its command.
#pragma once

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Adds these texts to the program's files. `writer` is the program's own container or an init container, and `own` has its variables. An init
// container counts only if it shares a volume with the program. The texts may hold credentials: never show them.
void add_written_files(const Node& writer, const Configuration& own, MadeNodes& made, SeenProgram& program);

}  // namespace nines::scenarios
