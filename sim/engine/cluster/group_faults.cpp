// What a change of the environment does to a group: processes crash, start, pause and resume, and links and disks fail.
#include <optional>
#include <utility>

#include "sim/engine/cluster/group.hpp"
#include "sim/engine/cluster/group/missed_log.hpp"

namespace nines::world {

bool Group::surrounded_by(const Around& next) const { return membership_.outside() == 0 && deferred_.is_latest(next, view()); }

void Group::change(const Plan& plan, Instant t, const Around& next, std::uint16_t cause, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  if (membership_.is_changing()) advance(plan, t, scratch);  // Who is outside may change until then.
  const MemberSet was_ready = membership_.ready();
  membership_.note_environment(next);
  std::optional<Around> inside;
  if (membership_.outside() != 0) {
    inside = membership_.without_outsiders(next);
    const bool may_join = membership_.is_changing() && was_ready != membership_.ready();
    if (!may_join && deferred_.is_latest(*inside, view())) return;
  }
  const Around& of_members = inside ? *inside : next;
  if (fast_forward_.is_on() && parts::DeferredChanges::are_possible(view(), t)) {
    fold_in_deferred(c, t);
    if (run_until_asleep(c, t) && deferred_.add(c, view(), fast_forward_.bounds(), fast_forward_.sleeping_leader(), t, of_members, cause)) return;
  }
  replay_deferred(c);
  run_until(c, t);
  apply(c, t, of_members, cause);
}

void Group::apply(const Context& c, Instant t, const Around& next, std::uint16_t cause) {
  observer_.note_cause(cause);
  const Around before = std::exchange(environment_, next);
  if (before.reaches != next.reaches) connections_.note_cuts(c, before, next, draws_, cores_, look_back(), queue_);
  if (before.quality != next.quality) connections_.note_quality(c, next);
  fast_forward_.note_change(c, before, next);
  if (next.paused != 0) paused_since_.resize(c.group.members);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(before.paused, m) && has(next.paused, m)) paused_since_[m] = t;
    if (!has(before.alive, m) || has(next.alive, m)) continue;
    if (has(next.closed, m)) connections_.close(c, next, draws_, cores_[m], queue_);
    crash(c, m);
  }
  // From here on `environment_` differs from `next`: members that wait to be admitted are not alive in it.
  recovery_.hide_waiting(environment_);
  if (!before.same_disks(next)) apply_to_disks(c, before);
  // A member that returns has forgotten that it led. So it must restart before the observer looks for the writer.
  const MemberSet without_data = recovery_.without_data(c.profile, before);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (has(before.alive, m) || !has(environment_.alive, m)) continue;
    has(without_data, m) ? start_without_data(c, m) : start(c, m, before);
  }
  if (recovery_.waiting() != 0) recover_majority(c);
  if (before.reaches != next.reaches) {
    recovery_.set_cut_off(recovery_.cut_off() | parts::cut_off_by(c, cause, before, next));
    reach_cut_off(c, view().newest_leader());
  }
  observe(c);
  if ((before.paused | before.hung | environment_.hung) != 0 || recovery_.behind() != 0) resume(c, before);
  if (recovery_.waiting() != 0 || membership_.is_changing()) prompt_quiescent_leaders(c);
  for (raft::Member m = 0; m < c.group.members && c.profile.leader_gone_after > 0ns; ++m) gossip_.watch(c, environment_, draws_, cores_, m, queue_);
}

void Group::apply_to_disks(const Context& c, const Around& before) {
  storage_.note_disk_change(now(), look_back());
  for (raft::Member m = 0; m < c.group.members; ++m) {
    cores_[m].hang_disk(has(environment_.hung, m));
    if (has(before.dark, m) || !has(environment_.dark, m)) continue;
    // The machine has lost power, and with it all that was not flushed.
    recovery_.mark_behind(m);
    losses_.note_commits(cores_, only(m) & view().with_valid_log());
    cores_[m].lose_after(storage_.flushed(c.profile, now()));
  }
  const MemberSet voters = configuration().voters();
  const MemberSet emptied = recovery_.emptied() - (view().unstarted() - before.alive);
  const MemberSet empty_anyway = recovery_.waiting() | emptied | membership_.outside();
  const auto empty_in = [&](const Around& one) { return voters & (empty_anyway | recovery_.without_data(c.profile, one)); };
  losses_.note_empty_disks(voters, empty_in(before), empty_in(environment_), observer_.last_leader() != raft::nobody);
}

void Group::crash(const Context& c, raft::Member member) {
  losses_.note_commits(cores_, only(member) & view().with_valid_log());
  queue_.end_process(member);
  storage_.note_crash(member);
  connections_.note_crash(c.profile, member);
}

void Group::start(const Context& c, raft::Member member, const Around& before) {
  if (has(before.corrupt, member)) {
    recovery_.mark_behind(member);
    const double readable = draws_.readable_share(member, queue_.incarnation(member));
    cores_[member].lose_after(parts::last_readable(c, cores_[member], readable));
  }
  if (view().is_sent_slots_again(member)) draws_.renew(cores_);
  restart(c, member);
  if (has(membership_.uninformed(), member)) step(c, member, membership_.take_forced(member));
  // If heartbeats do not check logs, the new connection does. Otherwise the leader would notice the missing entries only
  // with its next append.
  if (!has(recovery_.behind(), member) || c.profile.heartbeat_checks_log) return;
  for (raft::Member leader = 0; leader < c.group.members; ++leader)
    if (has(environment_.alive, leader)) cores_[leader].readmit(now(), member);
}

void Group::restart(const Context& c, raft::Member member, raft::Disk disk) {
  raft::Core& core = cores_[member];
  core.restart(now(), draws_.tick_phase(c, member, queue_.incarnation(member)), c.out, disk);
  // An empty member gets the present configuration, not the one with which the group began.
  if (disk == raft::Disk::empty && core.configuration() != configuration()) core.begin_with_snapshot(0, 0, configuration());
  queue_.set_alarm(member, c.out.deadline);
  observer_.note_role(now(), member, core);
}

void Group::resume(const Context& c, const Around& before) {
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(before.paused, m) || !has(environment_.running(), m)) continue;
    const auto fire_timer_if = [&](raft::AfterPause order) {
      if (c.profile.after_pause == order && cores_[m].deadline() <= now()) step(c, m, raft::TimedOut{});
    };
    cores_[m].resume(now(), now() - paused_since_[m], c.out);
    fire_timer_if(raft::AfterPause::timers_first);
    for (const Pending event : queue_.release_process(m)) execute(c, event);
    fire_timer_if(raft::AfterPause::messages_first);
    queue_.set_alarm(m, cores_[m].deadline());
  }
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(before.hung, m) && !has(environment_.hung, m))
      for (const Pending write : queue_.release_disk(m)) execute(c, write);
  // With members behind, only this second look notes that the outage which the first has opened lacks a quorum.
  if ((before.paused | before.hung) != 0 || recovery_.behind() != 0) observe(c);
  // A leader notices a hung disk when it writes. An outage must not last longer because the load is low. So a client
  // writes at once, unless the load does so within a heartbeat.
  if (c.is_loaded() && c.group.arrival_interval <= c.profile.heartbeat) return;
  const MemberSet newly_hung = MemberSet(environment_.hung) - before.hung;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(newly_hung & environment_.running(), m) && cores_[m].role() == raft::Role::leader) step(c, m, raft::Propose{1, 0});
}

}  // namespace nines::world
