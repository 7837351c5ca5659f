// The writes that clients propose to a group. They come at a fixed interval, so the log of a healthy group is a
// function of time.
#pragma once

#include <cstdint>

#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/event_queue.hpp"

namespace nines::world::parts {

// Load keeps one `proposal` event in the queue. While nobody leads, proposals are lost anyway. So the load is then
// *suspended* and costs no events, and it resumes at the instants that it would have had without the break.
class Load {
 public:
  // Adds the first proposal, if the group has load.
  void begin(const Context& c, EventQueue& queue);
  // A proposal is due. `leader` takes it; if that is nobody, the load is suspended.
  void note_proposal(const Context& c, raft::Member leader, EventQueue& queue);
  bool is_suspended() const { return is_suspended_; }
  // Somebody leads again.
  void resume(const Context& c, EventQueue& queue);
  // When the next proposal is due. never without load.
  Instant next_proposal() const { return next_; }

  // --- Fast-forward ---

  // The leader was paused in [from, to), which the next jump will skip. Those proposals are not in its log.
  void note_missed(const Context& c, Instant from, Instant to);
  // Skips the proposals up to `jump.to`, and writes their number and size into `jump`. Then it adds the next proposal
  // to the queue, which must have been cleared.
  void skip(const Context& c, raft::Core::Jump& jump, EventQueue& queue);

  void add_to(Hash& hash) const { hash.add(is_suspended_ ? never : next_); }

 private:
  Instant next_ = never;     // While the load is suspended, this lags behind by whole intervals.
  std::int64_t missed_ = 0;  // Proposals that the next jump must not count.
  bool is_suspended_ = false;
};

}  // namespace nines::world::parts
