// How often faults move the leaders of a cluster.
#pragma once

#include <cstddef>

#include "models/world/plan.hpp"

namespace nines::world {

// The faults a second that would take leadership from a broker, as the mean over those brokers of the cluster that have a replica. Faults of links
// are left out.
double leader_moves_per_s(const Plan& plan, std::size_t cluster);

}  // namespace nines::world
