// Reaches into a simulated Raft group in ways that no simulation does.
#pragma once

#include <cstdint>

#include "sim/engine/cluster/group.hpp"

namespace nines::world {

struct GroupProbe {
  // A client's request reaches `member`. Returns the index of its entry, or 0 if the member does not lead or
  // is handing over.
  static raft::Index propose(Group& group, const Plan& plan, Instant at, raft::Member member, std::int64_t bytes, raft::Output& scratch) {
    const parts::Context context(plan, group.partition_, scratch);
    group.run_until(context, at);
    const raft::Core& core = group.cores_[member];
    if (!has(group.environment_.running(), member) || core.role() != raft::Role::leader) return 0;
    const raft::Index before = core.log().last_index();
    group.step(context, member, raft::Propose{1, bytes});
    return core.log().last_index() > before ? core.log().last_index() : 0;
  }

  // Makes each jump guess another of the possible states, to show that the guess does not matter.
  static void guess_earliest(Group& group) { group.fast_forward_.edge_ = raft::Core::Edge::earliest; }
};

}  // namespace nines::world
