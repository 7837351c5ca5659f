// A program without replicas stays on the node to which it has moved. So it goes back and forth between two nodes, and regular work such as patching
// can hit it on both in one round.
#pragma once

#include <span>

#include "models/services/services.hpp"

namespace nines::analysis {

// How many more faults of `mode` the process meets than a node does, as a share from 0 to 1. `at_node` lists all modes that take its node away.
double extra_hits(const failure::Mode& mode, std::span<const failure::Mode* const> at_node, const services::Process& process);

}  // namespace nines::analysis
