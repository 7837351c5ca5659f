// Chooses who leads when a simulation begins. The choice follows the long-run distribution, so that a run needs no
// warm-up.
#pragma once

#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/draws.hpp"

namespace nines::world::parts {

struct FirstLeader {
  raft::Member member = raft::nobody;  // nobody if no voter reaches a quorum.
  Instant since{};                     // When it sent its first heartbeat: less than one interval before the start.
};

// With priority election, the preferred member leads at first. Then come as many losses of a random member as there
// were since the last rebalancing (GroupPlan::drift). Each loss of the leader lets the best of the others take over.
// If that member cannot lead in `environment`, the best one that can takes its place.
FirstLeader first_leader(const Context& c, const Environment& environment, const quorum::Configuration& configuration, const Draws& draws);

}  // namespace nines::world::parts
