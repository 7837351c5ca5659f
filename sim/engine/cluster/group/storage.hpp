// The disks of a group's members. They answer: when is this write durable, and what is left after a failure?
//
// A disk fault is a field of the environment (around.hpp). The rule for how long writes take, or for which entries a
// disk keeps, belongs here. README.md lists the other steps for a new kind of fault.
#pragma once

#include <cstddef>
#include <vector>

#include "models/world/written.hpp"
#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/draws.hpp"
#include "sim/engine/cluster/group/event_queue.hpp"

namespace nines::world::parts {

// Storage times the writes. The logs themselves are part of the Raft cores. So Storage only computes the last entry
// that a failed disk keeps, and Group passes that to Core::lose_after().
//
// * A disk finishes its writes in order. A slow disk adds a constant to each.
// * A hung disk finishes none. Its writes are timed as usual, and EventQueue holds them when they are due.
// * If the profile delays flushes, entries count as durable at once, but a power loss takes those of the last
//   `flush.delay`. So Storage remembers how far the log had got at each instant of that time.
class Storage {
 public:
  Storage(const raft::Profile& profile, std::size_t members);

  // Begins the write that the last step of `member` asked for in `c.out`, and adds its `durable` event to the queue.
  void write(const Context& c, const Environment& environment, const Draws& draws, Cores cores, raft::Member member, EventQueue& queue);
  // The next process of `member` does not wait for the writes of the one that has ended.
  void note_crash(raft::Member member) { busy_until_[member] = long_ago; }

  // --- Delayed flushes ---

  void note_elected(raft::Member leader) { newest_leader_ = leader; }
  // The log of `leader` now ends at `last`. Followers write just after the newest leader, so its log stands for all.
  void note_appended(const Context& c, raft::Member leader, raft::Index last, Instant now);
  // The last entry that survives a power loss at `now`.
  raft::Index flushed(const raft::Profile& profile, Instant now) const { return written_.by(now - profile.flush.delay); }

  // --- Fast-forward ---

  // Some disk has become slow, hung, lost or well again. `window` is Quiet::window in the new environment.
  void note_disk_change(Instant now, Duration window);
  // Whether the writes that such a change held up are done and answered.
  bool is_settled(Instant now) const { return now >= settled_at_; }
  // Forgets the writes of `members`, because a jump has removed them from the queue. Remembers when `leader` appended
  // the entries of the jump. Its log now ends at `last`.
  void skip(const Context& c, MemberSet members, const raft::Core::Jump& jump, raft::Member leader, raft::Index last);

  void add_to(Hash& hash, const raft::Profile& profile, Instant now) const;
  std::size_t bytes() const { return busy_until_.size() * sizeof(Instant); }

 private:
  std::vector<Instant> busy_until_;  // By member: when its last write is durable. The next one ends after that.
  Written written_;                  // Empty unless the profile delays flushes.
  Instant settled_at_ = long_ago;
  // The member that was elected last. Terms cannot tell, because they begin anew when all disks are lost.
  raft::Member newest_leader_ = raft::nobody;
};

// The last entry that a member can read from a damaged log. The damage lies anywhere in the *tail*, the part of the log
// after the last snapshot. `readable_share` says where.
raft::Index last_readable(const Context& c, const raft::Core& core, double readable_share);

}  // namespace nines::world::parts
