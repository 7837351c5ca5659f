// What becomes of a script when it names the leader, when planned stops wait for the disruption budget, and when the platform runs its procedures.
#pragma once

#include <functional>

#include "models/world/plan.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// Replaces `on: leader` in the script of `played.world` with the broker that leads the cluster's first partition when the fault begins, or with its
// node, zone or region. During an election that is the last leader. `on: follower` becomes the first other replica that no fault has
// taken. Throws world::Stopped if `interrupted` returns true.
void put_leaders(Played& played, const std::function<bool()>& interrupted);

// The broker that last led the first partition of a cluster before `at`, in the history of `seed`. At time 0: the first leader.
BrokerId leader_before(const world::Options& world, std::size_t cluster, Duration at, std::uint64_t seed, const std::function<bool()>& interrupted = {});

// Gives the faults in `played.incident.script` the times and lengths that they have in the history of `played.seed`. A rolling update becomes its
// single stops. Sets `played.delayed` and `played.platform_steps`.
void put_actual_script(const world::Plan& plan, Played& played);

}  // namespace nines::scenarios
