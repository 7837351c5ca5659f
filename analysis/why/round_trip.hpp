// How far apart the replicas are that must agree after a failure.
#pragma once

#include <cstddef>

#include "models/world/options.hpp"

namespace nines::analysis {

// The mean time in seconds in which a replica gets the answers of a quorum. It is the longest one after the
// loss of any node, zone or region that leaves a quorum.
double quorum_round_trip_s(const world::Options& options, std::size_t cluster);

}  // namespace nines::analysis
