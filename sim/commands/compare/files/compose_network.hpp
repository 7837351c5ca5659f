// Decides whether a change to the networks of a Compose project can separate the services of its cluster.
#pragma once

#include "sim/commands/compare/files/raw_differences.hpp"
#include "sim/commands/compare/files/reach.hpp"

namespace nines::scenarios {

// True if the difference only declares, joins or leaves a plain network, and the cluster's services still
// reach each other. Aliases, fixed addresses and a network's own options are not covered.
bool keeps_cluster_connected(const RawDifference& one, const ComparedFiles& files,
                             const BrokerReach& old_reach, const BrokerReach& new_reach);

}  // namespace nines::scenarios
