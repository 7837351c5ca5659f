#include "sim/engine/cluster/group/load.hpp"

#include <utility>

namespace nines::world::parts {

void Load::begin(const Context& c, EventQueue& queue) {
  if (!c.is_loaded()) return;
  next_ = Instant{c.group.arrival_phase};
  queue.add_proposal(next_);
}

void Load::note_proposal(const Context& c, raft::Member leader, EventQueue& queue) {
  next_ += c.group.arrival_interval;
  is_suspended_ = leader == raft::nobody;
  if (!is_suspended_) queue.add_proposal(next_);
}

void Load::resume(const Context& c, EventQueue& queue) {
  const Duration interval = c.group.arrival_interval;
  is_suspended_ = false;
  if (next_ < queue.now()) next_ += (queue.now() - next_ + interval - 1ns) / interval * interval;
  queue.add_proposal(next_);
}

void Load::note_missed(const Context& c, Instant from, Instant to) {
  if (!c.is_loaded()) return;
  const auto due_before = [&](Instant t) { return t <= next_ ? 0 : (t - next_ - 1ns) / c.group.arrival_interval + 1; };
  missed_ += due_before(to) - due_before(from);
}

void Load::skip(const Context& c, raft::Core::Jump& jump, EventQueue& queue) {
  if (!c.is_loaded()) return;
  const Duration interval = c.group.arrival_interval;
  const std::int64_t due = next_ > jump.to ? 0 : (jump.to - next_) / interval + 1;
  jump.arrivals = static_cast<std::uint64_t>(due - std::exchange(missed_, 0)) * c.group.arrival_entries;
  jump.bytes_each = c.group.arrival_bytes;
  next_ += due * interval;
  jump.last_arrival = next_ - interval;
  queue.add_proposal(next_);
}

}  // namespace nines::world::parts
