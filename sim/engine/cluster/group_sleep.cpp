// How a group moves through time without simulating every heartbeat. parts::FastForward decides when and how far, and
// parts::DeferredChanges which faults need not wake it.
#include <optional>

#include "models/base/check.hpp"
#include "sim/engine/cluster/group.hpp"
#include "sim/engine/cluster/group/isolation.hpp"

namespace nines::world {

void Group::advance(const Plan& plan, Instant t, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  fold_in_deferred(c, t);
  replay_deferred(c);
  run_until(c, t);
}

void Group::follow(const Plan& plan, Instant t, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  fold_in_deferred(c, t);
  replay_deferred(c);
  if (!fast_forward_.is_on() || !run_until_asleep(c, t)) run_until(c, t);
}

void Group::run_until(const Context& c, Instant t) {
  if (fast_forward_.is_asleep()) {
    jump(c, fast_forward_.wake(environment_), t);
    SIM_CHECK(!fast_forward_.requires_jump(), "a group wakes before it has forgotten its deferred changes");
  }
  while (run_to_heartbeat(c, t)) jump(c, fast_forward_.find_start(c, view(), t), t);
}

bool Group::run_until_asleep(const Context& c, Instant t) {
  if (fast_forward_.is_asleep()) return true;
  while (run_to_heartbeat(c, t)) {
    if (parts::FastForward::may_sleep(view())) {
      const parts::SteadyState state = parts::find_steady_state(c, view(), fast_forward_.bounds());
      if (fast_forward_.fall_asleep(c, view(), state)) return true;
      if (!state.exists()) continue;
    }
    jump(c, fast_forward_.find_start(c, view(), t), t);
  }
  return false;
}

void Group::jump(const Context& c, const parts::SteadyState& state, Instant t) {
  std::optional<raft::Core::Jump> planned = fast_forward_.plan_jump(c, view(), state, t);
  if (!planned) return;
  raft::Core::Jump& jump = *planned;
  const auto skip_rounds = [&](MemberSet members) {
    parts::skip_rounds(c, view(), fast_forward_.bounds(), members, state.leader, jump.to, cores_, queue_);
  };
  const MemberSet moved = all_of(c.group.members) - state.isolated;
  queue_.clear_except(state.isolated, state.receivers);
  if (state.isolated != 0) skip_rounds(state.isolated);
  queue_.set_now(jump.to);
  connections_.skip(moved);
  gossip_.skip(moved);
  load_.skip(c, jump, queue_);

  raft::Core& leader = cores_[state.leader];
  leader.keep_hearing(state.lagging, jump);
  leader.jump_as_leader(jump);
  storage_.skip(c, moved, jump, state.leader, leader.log().last_index());
  if (has(environment_.hung, state.leader) && jump.arrivals > 0)
    queue_.add_blocked_write(state.leader, {leader.term(), leader.voted_for(), leader.log().last_index(), leader.term()});
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(moved & environment_.alive, m)) continue;
    if (m != state.leader) has(state.replicating, m) ? cores_[m].jump_as_follower(leader, jump) : cores_[m].jump_as_listener(jump);
    queue_.set_alarm(m, cores_[m].deadline());
  }
  if (state.isolated == 0) return;

  // The queue now holds only events of isolated members before `jump.to`. The clock goes back to execute them.
  fast_forward_.take_timeout();
  queue_.run_before(jump.to, [&](Pending event) {
    execute(c, event);
    if (!fast_forward_.take_timeout()) return true;
    const MemberSet campaigning = state.isolated - environment_.paused;
    parts::skip_campaigns(c, view(), fast_forward_.bounds(), campaigning, jump.to, cores_, queue_);
    // Only the member that has timed out skips its next rounds, because the others may already be further.
    skip_rounds(only(static_cast<raft::Member>(event.index())));
    return true;
  });
  queue_.set_now(jump.to);
  fast_forward_.take_heartbeats();
}

// The clock visits each change so that the observer notes the right instants. Then it returns to where the group fell asleep.
void Group::fold_in_deferred(const Context& c, Instant t) {
  if (!deferred_.can_fold_in(environment_, t)) return;
  const Instant asleep_since = now();
  const raft::Member leader = fast_forward_.sleeping_leader();
  for (const parts::DeferredChanges::Change& change : deferred_.all()) {
    if (has(environment_.paused, leader)) load_.note_missed(c, now(), change.at);
    queue_.set_now(change.at);
    observer_.note_cause(change.cause);
    const MemberSet stopped = MemberSet(environment_.alive) - change.next.alive;
    const MemberSet started = MemberSet(change.next.alive) - environment_.alive;
    environment_.alive = change.next.alive;  // Deferred changes leave links and disks as they are.
    environment_.paused = change.next.paused;
    environment_.closed = change.next.closed;
    for (raft::Member m = 0; (stopped | started) != 0 && m < c.group.members; ++m) {
      if (has(stopped, m)) queue_.end_process(m);
      if (has(started, m)) cores_[m].rejoin(cores_[leader], now(), draws_.tick_phase(c, m, queue_.incarnation(m)), c.out);
    }
    if (change.affects_clients) observe(c);
  }
  queue_.set_now(asleep_since);
  deferred_.clear_folded_in();
  fast_forward_.require_jump();
}

void Group::replay_deferred(const Context& c) {
  for (const parts::DeferredChanges::Change& change : deferred_.all()) {
    run_until(c, change.at);
    apply(c, change.at, change.next, change.cause);
  }
  deferred_.clear_replayed();
}

}  // namespace nines::world
