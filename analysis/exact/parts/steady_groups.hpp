// Prepares lightly loaded groups of CockroachDB and TiKV for sampling. Such a group goes silent between two
// writes and is woken by each of them, so the simulation cannot skip its quiet time. What a fault costs depends
// only on whether it meets the group silent or awake.
#pragma once

#include <optional>

#include "models/world/plan.hpp"

namespace nines::analysis {

// A plan in which each such group stays as it is at one instant, silent or awake. `when` is uniform in (0, 1),
// and chooses that instant between two writes. Absent if the plan has no such group.
std::optional<world::Plan> with_steady_groups(const world::Plan& plan, double when = 0.5);

}  // namespace nines::analysis
