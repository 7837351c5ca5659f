#include "models/world/detail/group/fast_forward.hpp"

#include <algorithm>

#include "models/world/detail/group/isolation.hpp"

namespace nines::world::parts {

void FastForward::update_bounds(const Context& c, const Environment& environment) {
  const Pace pace = pace_of(c.plan, c.group, environment);
  bounds_ = quiet_at(pace, c.profile, c.group);
  bounds_.lasts = bounds_.lasts && pace.links_keep_up;
  if (environment.hung != 0) {
    // The answer to each heartbeat may cause a whole batch of entries, which must arrive before the next heartbeat.
    for (const std::uint16_t link : c.group.links) {
      const Duration batch = c.plan.links[link].transmission(c.profile.append_batch_bytes);
      bounds_.lasts = bounds_.lasts && batch + 2 * bounds_.lag < c.profile.heartbeat;
    }
    bounds_.window += 2 * c.profile.heartbeat;
  }
  if (environment.slow_disks.empty()) return;
  // Writes that outlast the time between proposals overlap, so their ends are no function of time.
  if (c.is_loaded() && pace.flush >= c.group.arrival_interval) bounds_.lasts = false;
  // A leader that flushes in series waits for a follower's write, for the end of its own last one, and for the next.
  bounds_.window += 4 * *std::max_element(environment.slow_disks.begin(), environment.slow_disks.end());
}

bool FastForward::may_sleep(const View& group) {
  return !group.connections.is_lossy() && group.observer.writer() != raft::nobody && group.environment.hung == 0;
}

bool FastForward::fall_asleep(const Context& c, const View& group, const SteadyState& state) {
  if (!state.exists() || !state.do_all_replicate()) return false;
  // Under load, the leader must have stopped sending entries to members that are down.
  if (c.is_loaded() && group.cores[state.leader].gone_by(group.environment.alive) != long_ago) return false;
  asleep_under_ = state.leader;
  return true;
}

SteadyState FastForward::wake(const Environment& environment) {
  return {.leader = std::exchange(asleep_under_, raft::nobody), .replicating = environment.alive};
}

SteadyState FastForward::find_start(const Context& c, const View& group, Instant t) const {
  if (t - group.now() <= bounds_.window + c.profile.heartbeat) return {};
  if (group.connections.is_lossy() && scan_.is_exhausted(group, t)) return {};
  return find_steady_state(c, group, bounds_);
}

std::optional<raft::Core::Jump> FastForward::plan_jump(const Context& c, const View& group, const SteadyState& state, Instant t) {
  if (!state.exists()) return std::nullopt;
  const Instant to = group.connections.is_lossy() ? scan_.last_safe_instant(c, group, bounds_, state.leader, t) : std::min(t, state.until) - bounds_.window;
  if (to - group.now() <= c.profile.heartbeat) return std::nullopt;
  const raft::Core& leader = group.cores[state.leader];
  const Instant last_heartbeat = leader.last_beat_by(to);
  // Under load, what the leader sends to an absent member is no function of time, until it considers the member gone.
  if (c.is_loaded() && last_heartbeat <= leader.gone_by(state.replicating | state.stalled)) return std::nullopt;

  // The last heartbeat arrived no sooner than it was sent. If it waited for an append, that append was the contact.
  const bool heartbeats_wait = c.is_loaded() && c.profile.heartbeat_only_when_idle;
  raft::Core::Jump jump{.to = to, .live = state.replicating, .contact = last_heartbeat - (heartbeats_wait ? bounds_.lag : 0ns), .edge = edge_};
  // The next proposals make up for answers that are left out. So some may be left out only if proposals come soon.
  const Duration interval = c.group.arrival_interval;
  if (c.is_loaded() && 4 * interval < bounds_.window)
    jump.unacked = (static_cast<std::uint64_t>(bounds_.lag / interval) + 1) * c.group.arrival_entries;
  requires_jump_ = false;
  ++jumps_;
  skipped_ += to - group.now();
  return jump;
}

bool FastForward::plan_skipped_rounds(const Context& c, const View& group, Instant t) {
  if (!is_on_ || group.now() < rounds_skipped_until_ || !are_all_isolated(c, group)) return false;
  rounds_skipped_until_ = t;
  return true;
}

}  // namespace nines::world::parts
