// The commands that fail on their way to a leader, calculated fault by fault: clients wait at silent servers, and servers do not reach leaders.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "models/clients/response.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// By what share of itself that figure may be off. Faults are taken one at a time, and without regular rebalancing each replica is assumed to lead equally often.
inline constexpr double ways_off = 0.25;

// The seconds of a cluster's commands that fail or wait so in a second. That leaves out those that fail anyway, because their partition has no leader or a program is down.
// `failover_s` is the mean time of a failover after a fault of each mode.
clients::Losses lost_on_ways(const world::Options& options, std::size_t cluster, std::span<const double> failover_s);
// The same for each mode.
std::vector<clients::Losses> lost_on_ways_by_mode(const world::Options& options, std::size_t cluster, std::span<const double> failover_s);

}  // namespace nines::analysis
