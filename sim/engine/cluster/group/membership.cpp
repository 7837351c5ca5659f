#include "sim/engine/cluster/group/membership.hpp"

#include <algorithm>

#include "models/quorum/change.hpp"

namespace nines::world::parts {
namespace {

using quorum::Configuration;

// Changes all of `members` if the profile has joint configurations, and otherwise the first of them.
Configuration changed(const Context& c, const Configuration& present, quorum::Change::Kind kind, MemberSet members) {
  using enum quorum::Change::Kind;
  const bool is_joint = c.profile.membership == raft::Membership::joint;
  quorum::ChangeRequest request{.transition = is_joint ? quorum::Transition::joint_implicit : quorum::Transition::automatic};
  for (raft::Member m = 0; m < c.group.members && (is_joint || request.size == 0); ++m)
    if (has(members, m)) request.add({kind == voter && has(c.group.witnesses, m) ? witness : kind, m});
  return quorum::apply(present, request).configuration;
}

}  // namespace

Configuration configuration_of(const GroupPlan& group, Lineup lineup) {
  const bool has_full_voters = lineup.voters - group.witnesses != 0;
  return {.incoming = lineup.voters, .learners = lineup.members - lineup.voters, .witnesses = has_full_voters ? lineup.voters & group.witnesses : MemberSet{}};
}

raft::Member first_of(MemberSet members) {
  for (raft::Member m = 0; m < raft::max_members; ++m)
    if (has(members, m)) return m;
  return raft::nobody;
}

Membership::Membership(const GroupPlan& group, MemberSet running)
    : configuration_(configuration_of(group, group.first)),
      intended_(group.first),
      wanted_(group.first),
      ready_(running),
      outside_(all_of(group.members) - group.first.members) {}

void Membership::want(Lineup wanted) {
  wanted_ = wanted;
  is_changing_ = true;
}

void Membership::note_environment(const Environment& environment) {
  ready_ = environment.running();
  with_data_ -= MemberSet(environment.lost) | environment.corrupt | environment.dark;
}

Environment Membership::without_outsiders(Environment environment) const {
  Environment& e = environment;
  for (Members* members : {&e.alive, &e.paused, &e.lost, &e.corrupt, &e.dark, &e.closed}) *members = *members - outside_;
  return environment;
}

void Membership::follow_leaders(Cores cores, MemberSet alive, MemberSet behind, Instant now, const std::function<raft::Member()>& leader_with_quorum) {
  for (raft::Member m = 0; m < cores.size(); ++m) {
    const raft::Core& core = cores[m];
    if (!has(alive - uninformed_, m) || !core.committed_in_term()) continue;
    // Terms begin anew after disks are lost, so a leader that can write is the newest even with a lower term.
    if (core.term() < term_ && m != leader_with_quorum()) continue;
    term_ = core.term();
    configuration_ = core.configuration();
    uninformed_ = {};
    const bool is_final = core.log().changes().back().index <= core.commit() && !configuration_.joint();
    const bool is_whole = wanted_.voters - configuration_.incoming == 0 && (behind & configuration_.incoming) == 0;
    if (!is_forced_ || !is_final || !is_whole) continue;
    is_forced_ = false;
    whole_at_ = now;
  }
}

MemberSet Membership::removed(const GroupPlan& group, const Configuration& present) const {
  return all_of(group.members) - (wanted_.members | present.members() | outside_);
}

// Of the voters that are not wanted, those that are out of service leave first, and the writer last.
raft::Member Membership::next_to_leave(const Context& c, const Configuration& present, const Health& health) const {
  const MemberSet voters = present.incoming;
  const MemberSet unwanted = voters - wanted_.voters;
  const int fewest = std::max({1, c.cluster().members.least_voters, count(wanted_.voters)});
  if (count(voters) <= fewest) return raft::nobody;
  for (const MemberSet candidates : {unwanted - health.in_service, unwanted - only(health.writer), unwanted}) {
    if (candidates == 0) continue;
    const bool successor_is_behind = (wanted_.voters & health.behind) != 0;
    if (successor_is_behind && (candidates & health.in_service) != 0) return raft::nobody;
    const MemberSet rest = voters - only(first_of(candidates));
    const bool can_lead = (health.in_service & rest) - present.witnesses != 0;
    return can_lead && quorum::has_quorum(health.in_service, rest) ? first_of(candidates) : raft::nobody;
  }
  return raft::nobody;
}

Configuration Membership::next_step(const Context& c, const Configuration& present, const Health& health) const {
  using enum quorum::Change::Kind;
  if (present.joint() || c.profile.membership == raft::Membership::fixed) return present;
  if (const raft::Member leaves = next_to_leave(c, present, health); leaves != raft::nobody)
    return changed(c, present, has(wanted_.members, leaves) ? learner : remove, only(leaves));
  const MemberSet joining = (wanted_.members & health.within_reach) - present.members();
  const MemberSet new_voters = joining & wanted_.voters;
  if (c.cluster().members.joins_as_voter && !is_forced_ && new_voters != 0) return changed(c, present, voter, only(first_of(new_voters)));
  Configuration next = present;
  next.learners = (wanted_.members & present.learners) | joining;
  if (next != present) return next;
  const MemberSet to_promote = wanted_.voters & present.learners & health.within_reach & health.running;
  if (to_promote != 0) return to_promote - health.in_service == 0 ? changed(c, present, voter, to_promote) : present;
  next.witnesses = configuration_of(c.group, {present.members(), present.incoming}).witnesses;
  return next;
}

void Membership::note_no_step(const GroupPlan& group, const Configuration& present) {
  is_changing_ = is_forced_ || present != configuration_of(group, wanted_);
}

bool Membership::bring_inside(raft::Member member) {
  const bool has_data = has(with_data_, member);
  outside_.erase(member);
  with_data_.erase(member);
  return has_data;
}

void Membership::put_outside(raft::Member member, MemberSet with_data) {
  outside_.insert(member);
  with_data_ |= with_data;
  uninformed_.erase(member);
}

void Membership::force(const GroupPlan& group, MemberSet survivors) {
  configuration_ = configuration_of(group, {survivors, survivors});
  term_ = 0;
  uninformed_ = survivors;
  is_changing_ = true;
  is_forced_ = true;
  whole_at_ = never;
}

raft::ForceConfiguration Membership::take_forced(raft::Member survivor) {
  uninformed_.erase(survivor);
  return {configuration_};
}

MemberSet Membership::reset(const GroupPlan& group) {
  const MemberSet entering = intended_.members & outside_;
  configuration_ = configuration_of(group, intended_);
  term_ = 0;
  outside_ -= entering;
  with_data_ = {};
  uninformed_ = {};
  is_changing_ = wanted_ != intended_;
  is_forced_ = false;
  whole_at_ = never;
  return entering;
}

// If the members are as wanted, the next heartbeat still has to end the change.
bool Membership::is_settled(const Context& c, const Configuration& present, const Health& health) const {
  if (!is_changing_) return true;
  const bool is_blocked = is_forced_ || present != configuration_of(c.group, wanted_);
  return is_blocked && removed(c.group, present) == 0 && next_step(c, present, health) == present;
}

void Membership::add_to(Hash& hash) const {
  for (const Members members : {configuration_.incoming, configuration_.outgoing, configuration_.learners}) hash.add(members);
  for (const Members members : {outside_, with_data_, uninformed_}) hash.add(members);
  hash.add(is_changing_);
  hash.add(is_forced_);
}

}  // namespace nines::world::parts
