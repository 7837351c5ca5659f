// Tracks the members that have lost or missed data, until they have it again.
#pragma once

#include <cstdint>

#include "models/base/hash.hpp"
#include "sim/engine/cluster/group/context.hpp"

namespace nines::world::parts {

// Recovery knows in which state the log of each member is:
//
//   complete --- its disk is lost ------> (down) ---> waiting ---> behind and emptied ---> complete
//   complete --- its log loses its end --> (down) ---------------> behind ---------------> complete
//   complete --- a link is cut ---------> cut off ---------------> behind and outrun ----> complete
//
// The profile's `match_may_fall` says whether a follower may take back what it has acknowledged, as in Zeebe. If so, a
// member with an empty disk does not wait: it returns under its old name and votes at once, perhaps a second time in one
// term. A corrupt log then only loses its end. In other products a corrupt log is wiped, and the second line applies
// only to entries that were not flushed before a power loss.
//
// In those products an empty member is a new member (etcd, op-guide/runtime-configuration; Raft thesis 4). It waits
// until a leader has committed an entry that stands for the removal of the old member. A quorum of the others then
// holds that entry, and votes for no candidate that lacks it. So a vote that the old member gave to an earlier
// candidate can no longer elect it. Removal and addition come together, when the new machine is ready.
//
// If a quorum has lost its data, no leader can admit anybody, and people's procedures take over.
class Recovery {
 public:
  explicit Recovery(MemberSet running) : available_(running) {}

  // Whether some log may ever have lost entries. Until then the group skips all checks for lost data.
  bool has_seen_loss() const { return has_seen_loss_; }
  // Their brokers are back with empty disks, and no leader has admitted them yet. The group treats them as down.
  MemberSet waiting() const { return waiting_; }
  // They take part, but lack committed entries. The observer does not count them for a quorum. The cores
  // are not told: a leader finds out by Raft's own rules.
  MemberSet behind() const { return behind_; }
  // Those of behind() that started on an empty disk. They are sent a snapshot.
  MemberSet emptied() const { return emptied_; }
  // A link of theirs is cut, so they may be missing what the leader writes.
  MemberSet cut_off() const { return cut_off_; }
  // Whether a leader must send a snapshot, because some member is emptied or has missed log that leaders no longer keep.
  bool needs_snapshot() const { return (emptied_ | outrun_) != 0; }
  // They are down, and their disks will be wiped when they start.
  MemberSet invalid() const { return invalid_; }
  // Their brokers are up and not paused. Unlike Membership::ready(), this lacks the members that are outside.
  MemberSet available() const { return available_; }
  // Members that are down and will start without any data. A corrupt log is wiped too, unless `match_may_fall`.
  MemberSet without_data(const raft::Profile& profile, const Environment& environment) const;

  // --- Changes of the environment ---

  // Notes a new environment, and removes the waiting members from it.
  void hide_waiting(Environment& environment);
  // The reverse: the environment as it was before hide_waiting().
  Environment with_waiting(Environment environment) const;

  // --- Changes of a member's state ---

  // From now on a new leader may lack committed entries, although no disk has failed.
  void expect_loss() { has_seen_loss_ = true; }
  void mark_invalid(raft::Member member) { invalid_.insert(member); }
  void mark_waiting(raft::Member member);
  void set_cut_off(MemberSet members) { cut_off_ = members; }
  // The member has lost entries, or will start without them. This and the next two imply expect_loss().
  void mark_behind(raft::Member member);
  void mark_emptied(raft::Member member);
  void mark_outrun(raft::Member member);
  void mark_complete(raft::Member member);
  // Marks the followers of `leader` as complete that hold all that it has committed. Returns whether there were any.
  bool mark_caught_up(Cores cores, raft::Member leader);
  // The brokers of these members run, and the members are no longer outside the group.
  void mark_available(MemberSet members) { available_ |= members; }
  // The member has left the group, so its log no longer matters.
  void forget(raft::Member member);

  // --- Admitting waiting members ---

  // Whether `leader` has proposed, in this term, the removal of the predecessors of all `members`.
  bool is_removal_proposed(raft::Member leader, raft::Term term, MemberSet members) const;
  // The entry at `index` stands for that removal.
  void note_removal(raft::Member leader, raft::Term term, raft::Index index, MemberSet members);
  // Returns whether the removal is committed. If so, it is forgotten, and the caller must admit the members.
  bool finish_removal(raft::Index commit);
  // Call this when terms may repeat, so that an old proposal is not taken for one of the present term.
  void forget_removal() { removal_ = {}; }
  // A member that is elected again must propose the removal again.
  void note_elected(raft::Member leader);

  // Whether no member is recovering, except `receivers`, which only wait for a chunk of a snapshot.
  bool is_settled(const Environment& environment, MemberSet receivers) const {
    return waiting_ == 0 && (behind_ & environment.alive) - receivers == 0;
  }
  void add_to(Hash& hash) const;

 private:
  struct Removal {
    raft::Member leader = raft::nobody;  // nobody: no removal is proposed.
    raft::Term term = 0;
    raft::Index index = 0;
    MemberSet members{};
  };

  Removal removal_;
  MemberSet available_;
  MemberSet waiting_;  // None of them is in invalid_, or alive in the group's environment.
  MemberSet paused_;   // As in the last environment, with the waiting members.
  MemberSet behind_;
  MemberSet emptied_;  // A subset of behind_.
  MemberSet outrun_;   // A subset of behind_.
  MemberSet cut_off_;
  MemberSet invalid_;
  bool has_seen_loss_ = false;
};

}  // namespace nines::world::parts
