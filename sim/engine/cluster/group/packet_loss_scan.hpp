// Lets a group jump although its links lose packets. Losses are keyed by message slot, so the first message that is
// late enough for a timer to fire can be found by reading the draws, without simulating the messages before it.
#pragma once

#include <cstdint>

#include "models/world/quiet.hpp"
#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {

// PacketLossScan reads the future draws of a group in a steady state, and remembers its last result. It is cautious: it may
// report a message that turns out to be harmless, which only wakes the group for nothing.
class PacketLossScan {
 public:
  // The last instant to which the group can jump on its way to `t`, or long_ago if there is none. No message before it
  // lets a timer fire, and no message is late during the window that follows it.
  Instant last_safe_instant(const Context& c, const View& view, const Quiet& bounds, raft::Member leader, Instant t);
  // Whether the last scan towards `t` has found no safe instant after now(), so that another one would be useless.
  bool is_exhausted(const View& view, Instant t) const { return answers(view, t) && safe_ <= view.now(); }

  // Whether no message from now to `t` lets a timer fire, so that the writer stays.
  bool is_harmless_until(const Context& c, const View& view, const Quiet& bounds, Instant t);
  // Whether an earlier call of is_harmless_until() covers now(). The group is then still in its steady state.
  bool is_harmless_now(const View& view) const { return view.now() < harmless_until(view); }

  // Call this whenever the environment changes.
  void forget() { *this = {}; }

 private:
  bool answers(const View& view, Instant t) const { return key_ == view.draws.key() && t == target_ && view.now() < late_; }
  Instant harmless_until(const View& view) const { return key_ == view.draws.key() ? harmless_until_ : long_ago; }

  std::uint64_t key_ = 0;  // The Draws::key() for which the fields below hold.
  // Of the last call of last_safe_instant(): its `t`, the first harmful message before that or `t`, and its result.
  Instant target_ = long_ago, late_ = long_ago, safe_ = long_ago;
  Instant harmless_until_ = long_ago;  // Of the last call of is_harmless_until(). Each call clears the other's result.
};

}  // namespace nines::world::parts
