// Changes of the environment that a sleeping group can process later, or never. Most faults are of this kind: a
// follower restarts, or a process pauses for a moment.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "models/world/quiet.hpp"
#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {

// DeferredChanges lists changes that let no timer fire. They can end in two ways, with the same result:
//
// * *Replayed.* Another change comes, or somebody needs the group's state. The group then simulates the changes in
//   their order, by the code that every change goes through.
// * *Folded in.* The changes have cancelled out, and the group has had time to forget them. Only their lasting effects
//   are written into the sleeping state.
//
// These changes can be deferred, if the links and disks stay as they are, and no disk is lost, damaged or without power:
//
// * A follower stops, and the leader still reaches a quorum. Nothing is sent to it, and no other timer is affected.
// * Members are paused, the leader too, for so short a time that no timer fires (Quiet::slack). Messages wait.
// * A follower is paused for longer, if its product reads messages before timers when it resumes.
// * The end of one of these faults.
//
// If followers fetch, only short pauses can be deferred. If flushes are delayed, only pauses can.
//
// The lasting effects are:
//
// * A restarted member has a new incarnation, a new phase of its ticks, and the timeout of a restart. Its term, vote and log
//   were durable, and it never campaigned. So no restart that can lose entries may be deferred.
// * A paused leader or quorum causes an outage. The observer records it with its original start and end.
// * The proposals that came while the leader was paused are not in the log.
//
// What the leader knows of a follower is overwritten by its next answers. Under load the follower first catches up,
// which `forgotten_at_` allows for. With lost packets a group is never asleep, so it defers nothing.
class DeferredChanges {
 public:
  struct Change {
    Instant at;
    std::uint16_t cause = no_mode;
    bool affects_clients = false;  // They cannot write before it, or after it.
    Environment next;
  };

  // Whether any change at `t` could be deferred, if the group is asleep. None can while the members change, and
  // shortly after a cut.
  static bool are_possible(const View& view, Instant t);
  // Defers the change to `next` at `t`, if that is safe. Returns whether it did. The group is asleep under `leader`.
  bool add(const Context& c, const View& view, const Quiet& bounds, raft::Member leader, Instant t, const Environment& next, std::uint16_t cause);

  bool empty() const { return changes_.empty(); }
  std::span<const Change> all() const { return changes_; }
  // The environment after all deferred changes. `applied` is the one that the group has.
  const Environment& latest(const Environment& applied) const { return changes_.empty() ? applied : changes_.back().next; }
  // Whether a change to `next` would change nothing.
  bool is_latest(const Environment& next, const View& view) const {
    const bool hides_members = changes_.empty() && view.recovery.waiting() != 0;
    return hides_members ? next == view.recovery.with_waiting(view.environment) : next == latest(view.environment);
  }
  // Whether there are changes, they have cancelled out, and the group would have forgotten them by `t`.
  bool can_fold_in(const Environment& applied, Instant t) const { return !changes_.empty() && t >= forgotten_at_ && changes_.back().next == applied; }

  void clear_replayed() { changes_.clear(); }
  void clear_folded_in();
  // How many changes were folded in, and so never simulated.
  std::uint64_t folded_in() const { return folded_in_; }

 private:
  // For how long the member that the change to `next` concerns was away: 0 if the change begins an absence. Absent if
  // the change cannot be deferred.
  std::optional<Duration> absence_before(const Context& c, const View& view, const Quiet& bounds, raft::Member leader, Instant t, const Environment& next) const;

  std::vector<Change> changes_;      // In the order of time, all after the group's clock. Empty unless it is asleep.
  Instant forgotten_at_ = long_ago;  // From then on, the last change has left nothing but its lasting effects.
  std::uint64_t folded_in_ = 0;
};

}  // namespace nines::world::parts
