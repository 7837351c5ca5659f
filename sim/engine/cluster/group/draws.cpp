#include "sim/engine/cluster/group/draws.hpp"

#include "models/base/hash.hpp"

namespace nines::world::parts {

void Draws::renew(std::span<raft::Core> cores) {
  Hash next;
  next.add(key_);
  key_ = next.value();
  for (raft::Member m = 0; m < cores.size(); ++m) cores[m].draw_timeouts_from(timeouts(m));
}

void Draws::branch_off(std::uint64_t branch, std::span<raft::Core> cores) {
  key_ ^= branch;
  renew(cores);
  for (raft::Core& core : cores) core.redraw_timeout();
}

Duration Draws::tick_phase(const Context& c, raft::Member member, std::uint32_t incarnation) const {
  const Duration period = raft::clock_period(c.profile);
  if (period <= 0ns) return 0ns;
  // Each replica has ticks of its own. All replicas of a broker share one failure detector.
  const Broker& broker = c.plan.options.brokers[c.group.brokers[member].index()];
  const std::uint64_t key = c.profile.tick > 0ns ? first_key_ + member : stream_key("detector", broker.name);
  const double share = streams_.of(key, Purpose::phase).uniform({0, incarnation});
  return Duration{static_cast<std::int64_t>(share * static_cast<double>(period.count()))};
}

Duration Draws::link_heartbeat_phase(std::size_t channel, Duration period) const {
  constexpr Slot apart_from_ticks{2, 0};
  return from_seconds(streams_.of(first_key_ + channel, Purpose::phase).uniform(apart_from_ticks) * seconds(period));
}

double Draws::snapshot_phase() const {
  constexpr Slot apart_from_heartbeats{3, 0};
  return streams_.of(first_key_, Purpose::phase).uniform(apart_from_heartbeats);
}

double Draws::readable_share(raft::Member member, std::uint32_t incarnation) const {
  return streams_.of(first_key_ + member, Purpose::bit_rot).uniform({0, incarnation});
}

std::uint64_t loss_slot(raft::Kind kind, std::uint64_t slot, std::uint32_t entries_per_append) {
  if (kind != raft::Kind::append && kind != raft::Kind::append_ack && kind != raft::Kind::fetch) return slot;
  constexpr int index_bits = 40;  // A higher slot is no log index: see Core::slot_of_empty_answer().
  constexpr std::uint64_t no_index = std::uint64_t{1} << 63;
  if (slot >> index_bits != 0) return slot | no_index;
  return slot / entries_per_append + (slot % entries_per_append << index_bits);
}

}  // namespace nines::world::parts
