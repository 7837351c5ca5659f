// A step is tried once, as a command of the product would be. If any partition refuses it, nothing changes. The checks are those of etcd
// (server/etcdserver/server.go: mayAddMember, mayRemoveMember, mayPromoteMember). Membership::checks_health and Membership::accepts say which of them a
// product lacks. The leader proposes an unsafe step at once, and takes any other when that is safe (group_members.cpp).
//
// Where a leader removes dead servers and adds those that appear, people only start and stop servers, so nothing is refused: a new one waits until there is
// a leader, and one that leaves ends its process even if nobody can remove it (seen with Consul 1.7.3).
#include "sim/engine/cluster/procedures/procedure_member_steps.hpp"

#include <algorithm>
#include <utility>

namespace nines::world {
namespace {

using What = MemberStep::What;
using Refusal = StepOutcome::Refusal;

Refusal refusal_to_add(const Group& group, const Membership& rules, What what, raft::Member member) {
  const quorum::Configuration present = group.configuration();
  if (has(present.members(), member)) return Refusal::is_member;
  if (rules.checks_health && present.voters() - group.in_service() != 0) return Refusal::voter_away;
  if (what == What::add_learner && count(present.learners | (group.wanted().members - group.wanted().voters)) >= rules.most_learners)
    return Refusal::too_many_learners;
  return has(group.within_reach(), member) ? Refusal::none : Refusal::is_down;
}

Refusal refusal_of(const Group& group, const Membership& rules, What what, raft::Member member) {
  const quorum::Configuration present = group.configuration();
  if (group.writer() == raft::nobody) return Refusal::no_quorum;
  if (what == What::add || what == What::add_learner) return refusal_to_add(group, rules, what, member);
  if (!has(present.members() | group.intended().members, member)) return Refusal::no_member;
  if (what == What::promote) {
    if (!has(present.learners, member)) return Refusal::no_learner;
    return !has(group.within_reach(), member) ? Refusal::is_down : has(group.in_service(), member) ? Refusal::none : Refusal::is_behind;
  }
  const MemberSet rest = (present.voters() & (group.intended().members | group.wanted().members)) - only(member);  // Without those just removed.
  const bool remains = count(rest) >= rules.least_voters && rest - present.witnesses != 0 && quorum::has_quorum(group.in_service(), rest);
  return remains || !has(present.voters(), member) ? Refusal::none : Refusal::too_few_voters;
}

// Whether the product takes a step for which refusal_of() has found this reason against it.
bool is_accepted_anyway(const Group& group, const UnsafeSteps& accepts, What what, raft::Member member, Refusal refusal) {
  if (refusal == Refusal::too_few_voters) {
    const quorum::Configuration present = group.configuration();
    return accepts.remove_needed && MemberSet(present.voters()) - (only(member) | present.witnesses) != 0;
  }
  if (refusal != Refusal::is_down) return false;
  // etcd asks for 90 % of the log (isLearnerReady). The log is taken to be long, so any acknowledgement to this leader is recent enough.
  return what == What::promote ? accepts.promote_absent && group.core(group.writer()).progress(member).match > 0 : accepts.add_absent;
}

// By itself, a leader removes no running voter while another has yet to catch up. That may take for ever if the other does not run.
bool would_wait(const Group& group, What what, raft::Member member) {
  const MemberSet voters = group.configuration().voters();
  return what == What::remove && has(voters & group.in_service(), member) && voters - group.voters_with_data() != 0;
}

Refusal refusal_by_autopilot(const Group& group, What what, raft::Member member) {
  const bool is_member = has(group.intended().members, member);
  return what == What::remove ? (is_member ? Refusal::none : Refusal::no_member) : is_member ? Refusal::is_member : Refusal::none;
}

Lineup after_step(Lineup lineup, What what, raft::Member member) {
  what == What::remove ? lineup.members.erase(member) : lineup.members.insert(member);
  what == What::add || what == What::promote ? lineup.voters.insert(member) : lineup.voters.erase(member);
  return lineup;
}

void take_step(Controls& world, const GroupPlan& group, raft::Member member, What what, Instant at) {
  const Group& state = world.state_of(group);
  const Membership& rules = world.plan().membership(group);
  // A server that the cluster has removed is still intended. People delete its data, which ends its wait for them.
  const bool is_left_out = rules.healing.rejoining && !has(state.wanted().members, member) && has(state.intended().members, member);
  const Lineup next = after_step(state.intended(), what, member);
  if (is_left_out) world.intend(group, at, after_step(state.intended(), What::remove, member));
  if (next.voters != 0) world.intend(group, at, next);
}

}  // namespace

void MemberStepsProcedure::find_next(const Options& options) {
  const auto is_ours = [&](const MemberStep& step) { return step.cluster == cluster_ && step.what != What::scale; };
  while (next_ < options.member_steps.size() && !is_ours(options.member_steps[next_])) ++next_;
  due_ = next_ < options.member_steps.size() ? Instant{} + options.member_steps[next_].at : never;
}

void MemberStepsProcedure::act(Controls& world, Instant at) {
  const MemberStep& step = world.options().member_steps[next_];
  std::vector<std::pair<const GroupPlan*, raft::Member>> seats;
  for (const std::uint32_t g : world.plan().groups_of_broker[step.broker.index()]) {
    const GroupPlan& group = world.plan().groups[g];
    seats.emplace_back(&group, std::find(group.brokers.begin(), group.brokers.end(), step.broker) - group.brokers.begin());
  }
  const Membership& rules = world.options().clusters[cluster_].members;
  const bool follows_gossip = rules.healing.removes_after && !rules.healing.rejoining;
  const bool has_autopilot = follows_gossip && (step.what == What::add || (step.what == What::remove && world.runs(step.broker.value)));
  Refusal refusal = seats.empty() ? Refusal::no_member : Refusal::none, by_leader = Refusal::none;
  std::vector<std::pair<const GroupPlan*, Lineup>> at_once;
  for (const auto& [group, member] : seats) {
    world.advance(*group, at);
    const Group& state = world.state_of(*group);
    const Refusal reason = refusal_of(state, rules, step.what, member);
    if (reason == Refusal::none ? would_wait(state, step.what, member) : !has_autopilot && is_accepted_anyway(state, rules.accepts, step.what, member, reason))
      at_once.emplace_back(group, after_step({state.configuration().members(), state.configuration().incoming}, step.what, member));
    else if (by_leader == Refusal::none)
      by_leader = reason;
    if (refusal == Refusal::none) refusal = has_autopilot ? refusal_by_autopilot(state, step.what, member) : by_leader;
  }
  if (refusal == Refusal::none) {
    for (const auto& [group, next] : at_once) world.reconfigure(*group, at, next);
    for (const auto& [group, member] : seats) take_step(world, *group, member, step.what, at);
    if (step.what == What::remove && by_leader != Refusal::none && stopped_.insert(step.broker.value).second)
      world.hold(step.broker.value, at, no_mode);
    if (step.what != What::remove && stopped_.erase(step.broker.value) > 0) world.release(step.broker.value, at, no_mode);
    if (step.what == What::remove) world.review(at, no_mode);
  }
  outcomes_.push_back({next_++, refusal});
  find_next(world.options());
}

void MemberStepsProcedure::report(const Controls& /*world*/, Record& record) const {
  record.step_outcomes.insert(record.step_outcomes.end(), outcomes_.begin(), outcomes_.end());
}

}  // namespace nines::world
