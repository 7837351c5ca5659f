// How members come and go. Procedures say whom they want; the leader takes one step towards that with each heartbeat, while it can write (Raft thesis 4).
//
// A new member joins as a learner and votes when it holds what is committed, unless the product lets it vote at once. A voter leaves only when its
// successor votes, and only if those that remain are a working quorum. Systems with joint configurations use one for each change of voters.
//
// The group treats a seat that is not a member as stopped. So a spare costs nothing to simulate, and a removed member sends no messages.
#include <algorithm>
#include <utility>

#include "models/quorum/change.hpp"
#include "models/world/group.hpp"

namespace nines::world {
namespace {

using quorum::Configuration;

raft::Member first_of(MemberSet members) {
  for (raft::Member m = 0; m < raft::max_members; ++m)
    if (has(members, m)) return m;
  return raft::nobody;
}

// Changes all of `who` if the profile has joint configurations, and else the first of them.
Configuration with_voters_changed(const Configuration& present, quorum::Change::Kind kind, MemberSet who, const GroupPlan& group, const raft::Profile& profile) {
  using enum quorum::Change::Kind;
  const bool is_joint = profile.membership == raft::Membership::joint;
  quorum::ChangeRequest request{.transition = is_joint ? quorum::Transition::joint_implicit : quorum::Transition::automatic};
  for (raft::Member m = 0; m < group.members && (is_joint || request.size == 0); ++m)
    if (has(who, m)) request.add({kind == voter && has(group.witnesses, m) ? witness : kind, m});
  return quorum::apply(present, request).configuration;
}

}  // namespace

// A witness that is left alone with the data has to lead.
Configuration Group::configuration_of(const GroupPlan& group, Lineup lineup) {
  const bool has_others = lineup.voters - group.witnesses != 0;
  return {.incoming = lineup.voters, .learners = lineup.members - lineup.voters, .witnesses = has_others ? lineup.voters & group.witnesses : MemberSet{}};
}

Around Group::without_outsiders(Around around) const {
  for (Members* members : {&around.alive, &around.paused, &around.lost, &around.corrupt, &around.dark, &around.closed})
    *members = *members - roster_.outside;
  return around;
}

void Group::want(const Plan& plan, Instant t, Lineup wanted, raft::Output& scratch) {
  advance(plan, t, scratch);
  roster_.wanted = wanted;
  roster_.moves = true;
  ask_the_silent(context(plan, scratch));
}

void Group::reconfigure(const Plan& plan, Instant t, Lineup next, raft::Output& scratch) {
  advance(plan, t, scratch);
  const Context c = context(plan, scratch);
  roster_.moves = true;
  propose_members(c, writer_, configuration_of(c.group, next));
}

void Group::prioritize(const Plan& plan, Instant t, std::span<const int> priorities, raft::Output& scratch) {
  advance(plan, t, scratch);
  for (std::size_t m = 0; m < cores_.size(); ++m) cores_[m].set_priority(priorities[m], plan.groups[partition_.index()].top_priority);
}

MemberSet Group::within_reach() const {
  MemberSet reached;
  for (raft::Member m = 0; m < cores_.size() && writer_ != raft::nobody; ++m)
    if (has(roster_.ready, m) && around_.both_ways(writer_, m)) reached.insert(m);
  return reached;
}

MemberSet Group::in_service() const {
  return (within_reach() & around_.running() & configuration().members()) - (disks_.behind | waiting_for_disks());
}

// Of the voters that are not wanted, those that are away leave first and the leader last.
raft::Member Group::next_to_leave(const Context& c, const Configuration& present) const {
  const MemberSet voters = present.incoming, unwanted = voters - roster_.wanted.voters, serving = in_service();
  if (count(voters) <= std::max({1, c.plan.membership(c.group).least_voters, count(roster_.wanted.voters)})) return raft::nobody;
  for (const MemberSet some : {unwanted - serving, unwanted - only(writer_), unwanted}) {
    if (some == 0) continue;
    if ((some & serving) != 0 && (roster_.wanted.voters & disks_.behind) != 0) return raft::nobody;  // Its successor has yet to catch up.
    const MemberSet rest = voters - only(first_of(some));
    return quorum::has_quorum(serving, rest) && (serving & rest) - present.witnesses != 0 ? first_of(some) : raft::nobody;
  }
  return raft::nobody;
}

// The writer's next step; its own configuration if it can take none.
Configuration Group::next_configuration(const Context& c) const {
  using enum quorum::Change::Kind;
  const Lineup wanted = roster_.wanted;
  Configuration next = cores_[writer_].configuration();
  if (next.joint() || c.profile.membership == raft::Membership::fixed) return next;
  const auto changed = [&](quorum::Change::Kind kind, MemberSet who) { return with_voters_changed(next, kind, who, c.group, c.profile); };
  if (const raft::Member leaves = next_to_leave(c, next); leaves != raft::nobody)
    return changed(has(wanted.members, leaves) ? learner : remove, only(leaves));
  const MemberSet joining = (wanted.members & within_reach()) - next.members();
  if (c.plan.membership(c.group).joins_as_voter && !forced_.on && (joining & wanted.voters) != 0)
    return changed(voter, only(first_of(joining & wanted.voters)));
  if (const MemberSet learners = (wanted.members & next.learners) | joining; learners != next.learners) {
    next.learners = learners;
    return next;
  }
  const MemberSet due = wanted.voters & next.learners & within_reach() & around_.running();
  if (due != 0) return due - in_service() == 0 ? changed(voter, due) : next;
  next.witnesses = configuration_of(c.group, {next.members(), next.incoming}).witnesses;
  return next;
}

// `leader` has sent its heartbeats.
void Group::change_members(const Context& c, raft::Member leader) {
  const raft::Core& core = cores_[leader];
  if (has(core.configuration().witnesses, leader)) {
    if (core.committed_in_term() && core.transferee() == raft::nobody) step(c, leader, raft::HandOver{});
    return;
  }
  if (!roster_.moves) return;
  see_configuration();
  const Configuration present = core.configuration();
  if (leader != writer_ || present.joint() || core.log().changes().back().index > core.applied() || core.transferee() != raft::nobody) return;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (!has(roster_.wanted.members | present.members() | roster_.outside, m)) put_outside(c, m);
  const Configuration next = next_configuration(c);
  if (next == present) {
    roster_.moves = forced_.on || present != configuration_of(c.group, roster_.wanted);
    return;
  }
  // Zeebe up to 8.9 cannot hand over. Its leader steps down when it has been removed.
  if (!has(next.incoming, leader) && c.profile.rebalance != raft::Rebalance::step_down)
    return step(c, leader, raft::HandOver{first_of((in_service() & next.incoming) - next.witnesses)});
  propose_members(c, leader, next);
}

void Group::propose_members(const Context& c, raft::Member leader, const Configuration& next) {
  const MemberSet joining = MemberSet(next.members()) - cores_[leader].configuration().members();
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(joining - around_.alive, m)) take_in(c, m);
  step(c, leader, raft::Reconfigure{next});
  if ((joining & disks_.emptied) != 0) take_snapshot(c, leader);
}

// Starts the replica. It accepts messages from a leader, but is not yet in the configuration.
void Group::take_in(const Context& c, raft::Member member) {
  const bool has_data = has(roster_.intact, member);
  roster_.outside.erase(member);
  roster_.intact.erase(member);
  disks_.there.insert(member);
  if (!has_data) {
    disks_.waiting.insert(member);  // So what it held as an earlier member does not count as committed.
    return begin_empty(c, member);
  }
  disks_.failed = true;  // So leaders look whether it has caught up.
  disks_.behind.insert(member);
  around_.alive = around_.alive | only(member);
  restart(c, member);
}

void Group::put_outside(const Context& c, raft::Member member) {
  const MemberSet empty = without_data(c, around_) | around_.corrupt | around_.dark | disks_.waiting | disks_.emptied;
  if (c.plan.membership(c.group).keeps_data && !has(empty, member)) roster_.intact.insert(member);
  if (has(around_.alive, member)) crash(member);
  roster_.outside.insert(member);
  around_ = without_outsiders(std::move(around_));
  for (MemberSet* members : {&disks_.there, &disks_.waiting, &disks_.behind, &disks_.emptied, &disks_.contradict, &disks_.removal.who, &forced_.untold})
    members->erase(member);
}

// All data are gone, and with them every change of members. Those that were outside count as back without their data, or as yet to come back so.
void Group::begin_as_intended(const Context& c) {
  forced_ = Forced{};
  const MemberSet members = roster_.intended.members, entering = members & roster_.outside;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (!has(members | roster_.outside, m)) put_outside(c, m);
  roster_.configuration = configuration_of(c.group, roster_.intended);
  roster_.term = 0;
  roster_.moves = roster_.wanted != roster_.intended;
  roster_.outside -= entering;
  roster_.intact = {};
  disks_.there |= entering & roster_.ready;
  disks_.waiting |= entering & roster_.ready;
  disks_.contradict |= entering - roster_.ready;
  if (!ledger_.voters().empty()) ledger_.note_voters(now(), roster_.configuration.voters(), roster_.configuration.learners);
}

// What counts, as the newest leader has it; and whether a forced group has everybody again, for good.
void Group::see_configuration() {
  for (raft::Member m = 0; m < cores_.size(); ++m) {
    const raft::Core& core = cores_[m];
    // Terms start again after disks are lost, so a leader that can write is the newest even with a lower term.
    if (!has(around_.alive - forced_.untold, m) || !core.committed_in_term() || (core.term() < roster_.term && m != find_writer())) continue;
    roster_.term = core.term();
    const Configuration& present = roster_.configuration = core.configuration();
    forced_.untold = 0;
    const bool is_decided = core.log().changes().back().index <= core.commit() && !present.joint();
    if (!forced_.on || !is_decided || roster_.wanted.voters - present.incoming != 0 || (disks_.behind & present.incoming) != 0) continue;
    forced_.on = false;
    forced_.whole_at = now();
  }
  ledger_.note_voters(now(), roster_.configuration.voters(), roster_.configuration.learners);
}

// Whether the next heartbeats change no member, as long as the surroundings stay.
bool Group::settled_in(const Context& c) const {
  if (!roster_.moves || writer_ == raft::nobody) return true;
  const Configuration& present = cores_[writer_].configuration();
  const bool has_left = all_of(cores_.size()) - (roster_.wanted.members | present.members() | roster_.outside) != 0;
  return !has_left && next_configuration(c) == present && (forced_.on || present != configuration_of(c.group, roster_.wanted));
}

}  // namespace nines::world
