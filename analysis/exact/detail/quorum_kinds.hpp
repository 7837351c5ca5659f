// The time without a quorum, divided between infrastructure faults and systemic faults (failure::FaultKind).
#pragma once

#include <vector>

#include "analysis/exact/quorum.hpp"

namespace nines::analysis {

struct QuorumKinds {
  Recurring infrastructure{}, systemic{};
};

// `all` is the solver's some_lost() under `modes`. A restore or a failover counts for the mode whose faults need it.
QuorumKinds quorum_kinds(const Model& model, const QuorumSolver& solver, const std::vector<failure::Mode>& modes, const Recurring& all);

}  // namespace nines::analysis
