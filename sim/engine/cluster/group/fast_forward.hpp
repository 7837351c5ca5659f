// Skips the time in which a group only repeats heartbeats and appends. It answers: until when can nothing happen, and what is the state
// then? sim/engine/cluster/README.md explains why the result is exact.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "models/world/quiet.hpp"
#include "sim/engine/cluster/group/packet_loss_scan.hpp"
#include "sim/engine/cluster/group/steady_state.hpp"

namespace nines::world {
struct GroupProbe;
}

namespace nines::world::parts {

// FastForward decides when a group jumps, and how far. Group::jump() then moves each part.
//
// A jump never lands on the instant that was asked for, but one *window* before it. It sets the lasting state exactly:
// terms, roles, the log's length and the number of the next heartbeat. It guesses the rest, such as the messages in
// flight. The ordinary event loop then simulates the window, whose messages replace all that was guessed.
//
// A group is *asleep* if it has been found steady, with all live members replicating and no lost packets. Its clock
// stays where that happened, and it costs nothing until somebody needs its state at a later instant.
class FastForward {
 public:
  explicit FastForward(Fidelity fidelity) : is_on_(fidelity == Fidelity::sleep) {}

  // False with `fidelity: full`, which simulates every heartbeat.
  bool is_on() const { return is_on_; }
  // The window, and how late messages may be, in the present environment.
  const Quiet& bounds() const { return bounds_; }
  // Computes the bounds. It must allow for every fault that slows links or disks.
  void update_bounds(const Context& c, const Environment& environment);
  // Calls update_bounds() if such a fault has begun or ended.
  void note_change(const Context& c, const Environment& before, const Environment& after);

  // --- When to look for a steady state ---

  // The present leader has sent its heartbeats, so the group may be steady now.
  void note_heartbeats() { has_heartbeats_ = true; }
  // A member that does not lead has timed out, so its rounds of pre-votes may repeat from now on.
  void note_timeout() { has_timeout_ = true; }
  // The event loop asks these after each event. Asking clears the note.
  bool take_heartbeats() { return std::exchange(has_heartbeats_, false); }
  bool take_timeout() { return std::exchange(has_timeout_, false); }

  // --- Sleeping ---

  bool is_asleep() const { return asleep_under_ != raft::nobody; }
  // The leader of the sleeping group, or nobody.
  raft::Member sleeping_leader() const { return asleep_under_; }
  // Whether a group may be left asleep in this environment. With lost packets or hung disks it can only jump.
  static bool may_sleep(const View& view);
  // Leaves the group asleep, if all live members replicate in `state`. Returns whether it does.
  bool fall_asleep(const Context& c, const View& view, const SteadyState& state);
  // Returns the state in which the group fell asleep. The caller must jump from it.
  SteadyState wake(const Environment& environment);
  // The sleeping state has been edited by deferred changes. It is valid again only after a jump.
  void require_jump() { requires_jump_ = true; }
  bool requires_jump() const { return requires_jump_; }

  // --- Jumping ---

  // The steady state from which the group could jump towards `t`. It does not exist if a jump would be too short.
  SteadyState find_start(const Context& c, const View& view, Instant t) const;
  // The jump from `state` towards `t`, without the proposals that Load adds. Absent if it is too short or not exact.
  // The jump is counted, so the caller must make it.
  std::optional<raft::Core::Jump> plan_jump(const Context& c, const View& view, const SteadyState& state, Instant t);
  // Whether a group without a leader may now skip its failing pre-votes until `t`. The caller must do so.
  bool plan_skipped_rounds(const Context& c, const View& view, Instant t);
  // With lost packets: whether the group is known to be steady now, and whether its writer stays until `t`.
  bool is_steady_despite_losses(const View& view) const { return scan_.is_harmless_now(view); }
  bool keeps_writer_despite_losses(const Context& c, const View& view, Instant t) { return scan_.is_harmless_until(c, view, bounds_, t); }

  // --- Statistics ---

  // A quiescent group has no events at all, so time passes without a jump.
  void note_idle(Duration time) { skipped_ += time; }
  std::uint64_t jumps() const { return jumps_; }
  Duration skipped() const { return skipped_; }

 private:
  friend struct world::GroupProbe;
  bool is_on_;
  bool has_heartbeats_ = false, has_timeout_ = false;
  raft::Member asleep_under_ = raft::nobody;
  bool requires_jump_ = false;                        // Only while the group is asleep, and from wake() to the jump.
  raft::Core::Edge edge_ = raft::Core::Edge::latest;  // Which of the possible states a jump guesses.
  Quiet bounds_;
  PacketLossScan scan_;
  // Members without a leader have skipped rounds, each to another instant before this one. No second skip is possible
  // until all have arrived here.
  Instant rounds_skipped_until_ = long_ago;
  std::uint64_t jumps_ = 0;
  Duration skipped_{0};
};

}  // namespace nines::world::parts
