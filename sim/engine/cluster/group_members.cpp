// Carries out what people and procedures want of a group's members and leader. parts::Membership decides each step.
#include <algorithm>
#include <utility>

#include "sim/engine/cluster/group.hpp"

namespace nines::world {

MemberSet Group::within_reach() const { return view().health().within_reach; }

MemberSet Group::in_service() const { return view().health().in_service; }

void Group::want(const Plan& plan, Instant t, Lineup wanted, raft::Output& scratch) {
  advance(plan, t, scratch);
  membership_.want(wanted);
  prompt_quiescent_leaders(Context(plan, partition_, scratch));
}

void Group::reconfigure(const Plan& plan, Instant t, Lineup next, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  advance(plan, t, scratch);
  membership_.expect_change();
  propose_members(c, writer(), parts::configuration_of(c.group, next));
}

void Group::prompt_quiescent_leaders(const Context& c) {
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(environment_.running(), m) || cores_[m].role() != raft::Role::leader || !cores_[m].quiescent()) continue;
    change_members(c, m);
    admit_waiting(c, m);
  }
}

void Group::change_members(const Context& c, raft::Member leader) {
  const raft::Core& core = cores_[leader];
  const bool is_handing_over = core.transferee() != raft::nobody;
  if (has(core.configuration().witnesses, leader)) {  // A witness leads only to pass on its entries.
    if (core.committed_in_term() && !is_handing_over) step(c, leader, raft::HandOver{});
    return;
  }
  if (!membership_.is_changing()) return;
  parts::follow_configuration(view(), membership_, observer_);
  const quorum::Configuration present = core.configuration();
  const bool is_last_step_open = present.joint() || core.log().changes().back().index > core.applied();
  if (leader != writer() || is_last_step_open || is_handing_over) return;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(membership_.removed(c.group, present), m)) expel(c, m);
  const parts::Health health = view().health();
  const quorum::Configuration next = membership_.next_step(c, present, health);
  if (next == present) return membership_.note_no_step(c.group, present);
  // Zeebe up to 8.9 cannot hand over. Its leader steps down when it has been removed.
  if (!has(next.incoming, leader) && c.profile.rebalance != raft::Rebalance::step_down)
    return step(c, leader, raft::HandOver{parts::first_of((health.in_service & next.incoming) - next.witnesses)});
  propose_members(c, leader, next);
}

// The new replicas start first, so that they accept the leader's messages.
void Group::propose_members(const Context& c, raft::Member leader, const quorum::Configuration& next) {
  const MemberSet joining = MemberSet(next.members()) - cores_[leader].configuration().members();
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(joining - environment_.alive, m)) continue;
    recovery_.mark_available(only(m));
    if (membership_.bring_inside(m)) {
      recovery_.mark_behind(m);
      environment_.alive = environment_.alive | only(m);
      restart(c, m);
    } else {
      recovery_.mark_waiting(m);  // So the log that it had as an earlier member does not count as committed.
      start_empty(c, m);
    }
  }
  step(c, leader, raft::Reconfigure{next});
  if ((joining & recovery_.emptied()) != 0) step(c, leader, raft::TakeSnapshot{c.cluster().state_bytes});
}

void Group::expel(const Context& c, raft::Member member) {
  const MemberSet damaged = recovery_.without_data(c.profile, environment_) | environment_.corrupt | environment_.dark;
  const MemberSet with_data = only(member) - (damaged | recovery_.waiting() | recovery_.emptied());
  if (has(environment_.alive, member)) crash(c, member);
  membership_.put_outside(member, c.cluster().members.keeps_data ? with_data : MemberSet{});
  recovery_.forget(member);
  environment_ = membership_.without_outsiders(std::move(environment_));
}

void Group::reset_members(const Context& c) {
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (!has(intended().members | membership_.outside(), m)) expel(c, m);
  // Members that were outside have no data. They wait if their brokers run, and will start empty otherwise.
  const MemberSet entering = membership_.reset(c.group);
  recovery_.mark_available(entering & membership_.ready());
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(entering, m)) has(membership_.ready(), m) ? recovery_.mark_waiting(m) : recovery_.mark_invalid(m);
  if (!voters().empty()) observer_.ledger().note_voters(now(), configuration().voters(), configuration().learners);
}

// The survivors may lack committed entries that a quorum held without them. That loss is counted when a leader of the
// new configuration first commits.
void Group::force(const Plan& plan, Instant t, MemberSet kept, std::uint16_t cause, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  advance(plan, t, scratch);
  const MemberSet voters = configuration().voters();
  kept &= (voters - membership_.outside()) | membership_.removed_with_data();
  if (kept == 0) return;
  observer_.note_cause(cause);
  losses_.note_commits(cores_, view().with_valid_log());
  recovery_.expect_loss();
  recovery_.forget_removal();
  membership_.force(c.group, kept);
  // Learners may hold what the survivors lack, so they join again empty.
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (!has(voters | membership_.outside(), m)) expel(c, m);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(kept & membership_.outside(), m)) continue;
    membership_.bring_inside(m);
    if (!has(membership_.ready(), m)) continue;  // It starts with its broker.
    environment_.alive = environment_.alive | only(m);
    restart(c, m);
  }
  membership_.discard_outside_data();
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(kept & environment_.alive, m)) step(c, m, membership_.take_forced(m));
  observe(c);
}

void Group::prioritize(const Plan& plan, Instant t, std::span<const int> priorities, raft::Output& scratch) {
  advance(plan, t, scratch);
  const int top_priority = plan.groups[partition_.index()].top_priority;
  for (std::size_t m = 0; m < cores_.size(); ++m) cores_[m].set_priority(priorities[m], top_priority);
}

void Group::hand_over(const Plan& plan, Instant t, raft::Member member, std::uint16_t cause, raft::Output& scratch, raft::Member to) {
  const Context c(plan, partition_, scratch);
  fold_in_deferred(c, t);
  const bool is_asleep = fast_forward_.is_on() && deferred_.empty() && run_until_asleep(c, t);
  if (is_asleep && member != fast_forward_.sleeping_leader()) return observer_.note_cause(cause);  // A follower hands nothing over.
  advance(plan, t, scratch);
  observer_.note_cause(cause);
  if (has(environment_.running(), member)) step(c, member, raft::HandOver{to});
}

bool Group::is_balanced(const Plan& plan) const {
  return rests() && view().is_preferred(plan.groups[partition_.index()], fast_forward_.sleeping_leader());
}

// Zeebe up to 8.9 has the leader step down, so that the partition waits for an election. Other products hand over
// (Camunda docs, self-managed/operational-guides, cluster rebalancing).
void Group::rebalance(const Plan& plan, Instant t, raft::Output& scratch) {
  const Context c(plan, partition_, scratch);
  if (c.profile.rebalance == raft::Rebalance::none) return;
  // Most groups are led by their preferred member. That can be known without bringing them to `t`.
  const auto leader_until_then = [&] {
    if (!connections_.is_lossy()) return run_until_asleep(c, t) ? fast_forward_.sleeping_leader() : raft::nobody;
    if (!fast_forward_.is_steady_despite_losses(view())) {
      if (!run_to_heartbeat(c, t) || writer() == raft::nobody) return raft::nobody;
      const parts::SteadyState state = parts::find_steady_state(c, view(), fast_forward_.bounds());
      if (!state.exists() || state.isolated != 0) return raft::nobody;
    }
    return fast_forward_.keeps_writer_despite_losses(c, view(), t) ? writer() : raft::nobody;
  };
  fold_in_deferred(c, t);
  const raft::Member stays = fast_forward_.is_on() && deferred_.empty() ? leader_until_then() : raft::nobody;
  if (stays != raft::nobody && view().is_preferred(c.group, stays)) return;
  advance(plan, t, scratch);
  const raft::Member leader = writer();
  if (leader == raft::nobody || view().is_preferred(c.group, leader)) return;
  observer_.ledger().note_rebalancing(t + std::max(c.profile.election_timeout, c.profile.transfer_timeout));
  if (c.profile.rebalance == raft::Rebalance::step_down) return step(c, leader, raft::StepDown{});
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (view().is_preferred(c.group, m)) return step(c, leader, raft::HandOver{m});
}

}  // namespace nines::world
