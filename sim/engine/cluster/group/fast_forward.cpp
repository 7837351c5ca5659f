#include "sim/engine/cluster/group/fast_forward.hpp"

#include <algorithm>

#include "sim/engine/cluster/group/isolation.hpp"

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

void FastForward::note_change(const Context& c, const Environment& before, const Environment& after) {
  scan_.forget();
  if (before.quality != after.quality || before.slow_disks != after.slow_disks || before.hung != after.hung) update_bounds(c, after);
}

bool FastForward::may_sleep(const View& view) {
  return !view.connections.is_lossy() && view.observer.writer() != raft::nobody && view.environment.hung == 0;
}

bool FastForward::fall_asleep(const Context& c, const View& view, const SteadyState& state) {
  if (!state.exists() || !state.do_all_replicate()) return false;
  // Under load, the leader must have stopped sending entries to members that are down.
  if (c.is_loaded() && view.cores[state.leader].gone_by(view.environment.alive) != long_ago) return false;
  asleep_under_ = state.leader;
  return true;
}

SteadyState FastForward::wake(const Environment& environment) {
  return {.leader = std::exchange(asleep_under_, raft::nobody), .replicating = environment.alive};
}

SteadyState FastForward::find_start(const Context& c, const View& view, Instant t) const {
  if (t - view.now() <= bounds_.window + c.profile.heartbeat) return {};
  if (view.connections.is_lossy() && scan_.is_exhausted(view, t)) return {};
  return find_steady_state(c, view, bounds_);
}

std::optional<raft::Core::Jump> FastForward::plan_jump(const Context& c, const View& view, const SteadyState& state, Instant t) {
  if (!state.exists()) return std::nullopt;
  const Instant to = view.connections.is_lossy() ? scan_.last_safe_instant(c, view, bounds_, state.leader, t) : std::min(t, state.until) - bounds_.window;
  if (to - view.now() <= c.profile.heartbeat) return std::nullopt;
  const raft::Core& leader = view.cores[state.leader];
  const Instant last_heartbeat = leader.last_beat_by(to);
  // Under load, what the leader sends to an absent member is no function of time, until it considers the member gone.
  if (c.is_loaded() && last_heartbeat <= leader.gone_by(state.replicating | state.lagging)) return std::nullopt;

  // The last heartbeat arrived no sooner than it was sent. If it waited for an append, that append was the contact.
  const bool heartbeats_wait = c.is_loaded() && c.profile.heartbeat_only_when_idle;
  raft::Core::Jump jump{.to = to, .live = state.replicating, .contact = last_heartbeat - (heartbeats_wait ? bounds_.lag : 0ns), .edge = edge_};
  // The next proposals make up for answers that are left out. So some may be left out only if proposals come soon.
  const Duration interval = c.group.arrival_interval;
  if (c.is_loaded() && 4 * interval < bounds_.window)
    jump.unacked = (static_cast<std::uint64_t>(bounds_.lag / interval) + 1) * c.group.arrival_entries;
  requires_jump_ = false;
  ++jumps_;
  skipped_ += to - view.now();
  return jump;
}

bool FastForward::plan_skipped_rounds(const Context& c, const View& view, Instant t) {
  if (!is_on_ || view.now() < rounds_skipped_until_ || !are_all_isolated(c, view)) return false;
  rounds_skipped_until_ = t;
  return true;
}

}  // namespace nines::world::parts
