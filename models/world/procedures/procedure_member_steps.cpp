// A step is tried once, as a command of the product would be. If any partition refuses it, nothing changes. The checks are those of etcd
// (server/etcdserver/server.go: mayAddMember, mayRemoveMember, mayPromoteMember); other products have all but that of Membership::checks_health.
//
// Where a leader removes dead servers, people only start and stop servers, so nothing is refused: a new one waits until there is a leader, and one that
// leaves ends its process even if nobody can remove it (seen with Consul 1.7.3).
#include "models/world/procedures/procedure_member_steps.hpp"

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

Refusal refusal_by_autopilot(const Group& group, What what, raft::Member member) {
  const bool is_member = has(group.intended().members, member);
  return what == What::remove ? (is_member ? Refusal::none : Refusal::no_member) : is_member ? Refusal::is_member : Refusal::none;
}

Lineup after_step(Lineup lineup, What what, raft::Member member) {
  what == What::remove ? lineup.members.erase(member) : lineup.members.insert(member);
  what == What::add || what == What::promote ? lineup.voters.insert(member) : lineup.voters.erase(member);
  return lineup;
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
  const bool has_autopilot = rules.healing.removes_after && (step.what == What::add || (step.what == What::remove && world.runs(step.broker.value)));
  Refusal refusal = seats.empty() ? Refusal::no_member : Refusal::none, by_leader = Refusal::none;
  for (const auto& [group, member] : seats) {
    world.advance(*group, at);
    if (by_leader == Refusal::none) by_leader = refusal_of(world.state_of(*group), rules, step.what, member);
    if (refusal == Refusal::none) refusal = has_autopilot ? refusal_by_autopilot(world.state_of(*group), step.what, member) : by_leader;
  }
  if (refusal == Refusal::none) {
    for (const auto& [group, member] : seats)
      if (const Lineup next = after_step(world.state_of(*group).intended(), step.what, member); next.voters != 0) world.intend(*group, at, next);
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
