// Members that cannot follow the leader, and cannot disturb it either. The rest of the group can jump in spite of them.
//
// A member is *isolated* if it is paused, or if it hears no leader and its elections fail again and again. A jump first
// moves the other members. Then the isolated ones are simulated over the same time, but rounds of pre-votes that only
// repeat the last one are counted, not simulated.
//
// If a link works in one direction only, the other members can jump in these cases:
// * A member hears its leader but is not heard: yes, once the leader considers it gone.
// * A member is heard by its leader but does not hear it, with pre-votes: yes. Its pre-votes fail.
// * The same without pre-votes, but with a vote lease (etcd 3.4): yes. Its campaigns are simulated, and the others
//   ignore them.
// * The same with neither (Raft as published): no. Each campaign unseats the leader.
// * Nobody hears the leader: its followers elect another one, which the old leader hears. This is the first case then.
// * The leader hears nobody: it steps down, and its pre-votes fail. Without check-quorum it stays leader and jumps,
//   and nobody can write.
//
// Without check-quorum, an old leader is isolated too if it is cut off from all members.
#pragma once

#include <span>

#include "models/world/quiet.hpp"
#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {

inline bool is_pre_vote(const raft::Brief& message) {
  return message.pre && (message.kind == raft::Kind::vote || message.kind == raft::Kind::vote_reply);
}

// Whether a running member stays isolated while the environment stays: it cannot win a vote, and no other member can
// win one because of it. `leader` leads the other members, or is nobody.
bool is_isolated(const Context& c, const View& view, raft::Member member, raft::Member leader);

// Whether nobody leads, and all running members only repeat rounds of pre-votes that fail. Without pre-votes this is
// never so: each round then begins a new term, and terms are part of the history.
bool are_all_isolated(const Context& c, const View& view);

// Moves `isolated` members forward by whole rounds. Each ends at another instant, early enough to run one more round
// before `to` and to get its answers. `cores` and `queue` are those of `view`.
void skip_rounds(const Context& c, const View& view, const Quiet& bounds, MemberSet isolated, raft::Member leader, Instant to,
                 std::span<raft::Core> cores, EventQueue& queue);

// Without pre-votes, a member that nobody hears begins a new term at every timeout, for hours. If all of `members` are
// such candidates, this moves their cores forward and counts their terms. It leaves out their writes and
// messages, because one more round is simulated before `to`. The queue must hold no events of other running members.
void skip_campaigns(const Context& c, const View& view, const Quiet& bounds, MemberSet members, Instant to, std::span<raft::Core> cores, const EventQueue& queue);

}  // namespace nines::world::parts
