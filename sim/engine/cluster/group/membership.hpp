// The members of a group. It answers: who votes, and what is the next change?
#pragma once

#include <functional>

#include "models/base/hash.hpp"
#include "sim/engine/cluster/group/context.hpp"

namespace nines::world::parts {

// What a change of members needs to know of the rest of the group. See View::health().
struct Health {
  raft::Member writer = raft::nobody;  // The leader that can write.
  MemberSet within_reach{};            // Their brokers run and are connected with the writer. They may be outside.
  MemberSet running{};                 // Their replicas run.
  MemberSet behind{};                  // See Recovery::behind().
  MemberSet in_service{};              // Members that are within reach, run, have caught up and can write to disk.
};

// Membership moves the configuration towards the members that people's procedures want. The leader takes one step with
// each heartbeat, while it can write (Raft thesis 4):
//
// * A new member joins as a learner, and votes when it has caught up. Some products let it vote at once.
// * A voter leaves only when its successor votes, and only if the remaining voters are a working quorum.
// * Products with joint configurations use one for each change of voters.
//
// A group has a core for each broker that may ever join it. A core that is not in the configuration is *outside*. The group treats
// it as down, so a spare costs nothing to simulate, and a removed member sends no messages.
//
// Without a quorum, people can *force* a configuration on the surviving voters. The removed ones must stay down and
// return empty (Camunda, "Dual-region operational procedure"). They then join again by ordinary steps.
class Membership {
 public:
  Membership(const GroupPlan& group, MemberSet running);

  // The configuration that counts: that of the newest leader, or a forced one.
  const quorum::Configuration& configuration() const { return configuration_; }
  MemberSet outside() const { return outside_; }
  // The former voters that were removed, and still have the data with which they left.
  MemberSet removed_with_data() const { return with_data_ & intended_.voters; }
  // The members whose brokers are up and not paused, whether they are outside or not.
  MemberSet ready() const { return ready_; }
  // What the leader works towards.
  Lineup wanted() const { return wanted_; }
  // What people plan for a healthy cluster. A group that has lost all data begins with these members.
  Lineup intended() const { return intended_; }
  // False only if the configuration is known to be as wanted.
  bool is_changing() const { return is_changing_; }

  void want(Lineup wanted);
  void intend(Lineup intended) { intended_ = intended; }
  // Notes which brokers run, and which removed members lose the data that they had kept.
  void note_environment(const Environment& environment);
  Environment without_outsiders(Environment environment) const;

  // --- Ordinary changes ---

  // Adopts the configuration of the newest leader among `alive`. `leader_with_quorum` is called only if terms have begun anew.
  void follow_leaders(Cores cores, MemberSet alive, MemberSet behind, Instant now, const std::function<raft::Member()>& leader_with_quorum);
  // All voters have lost their disks, so terms begin anew.
  void forget_terms() { term_ = 0; }
  // A leader's configuration differs from configuration(), or is going to, although nothing else is wanted.
  void expect_change() { is_changing_ = true; }
  // Those that are not wanted and no longer in the leader's configuration, but are not outside yet.
  MemberSet removed(const GroupPlan& group, const quorum::Configuration& present) const;
  // The configuration that the writer proposes next. It equals `present` if no step is possible now.
  quorum::Configuration next_step(const Context& c, const quorum::Configuration& present, const Health& health) const;
  // No step was possible from `present`. That ends the change if the members are as wanted.
  void note_no_step(const GroupPlan& group, const quorum::Configuration& present);
  // Lets the member take part again. Returns whether it still has the data with which it left.
  bool bring_inside(raft::Member member);
  // `with_data` is empty, or contains the member if it keeps its log while it is outside.
  void put_outside(raft::Member member, MemberSet with_data);
  // Committed entries were lost, so the logs of removed members may contradict the group's. They will join empty.
  void discard_outside_data() { with_data_ = {}; }

  // --- Forced changes ---

  // Makes `survivors` the only voters. Each must be told so by take_forced(), now or when it starts.
  void force(const GroupPlan& group, MemberSet survivors);
  // Whether a forced group still lacks some of its wanted voters.
  bool is_forced() const { return is_forced_; }
  // When the last forced change ended. never during one, and before the first.
  Instant whole_at() const { return whole_at_; }
  // Whether people have removed this member by force, so that it must join as a new one.
  bool is_forced_out(raft::Member member) const { return is_forced_ && !has(configuration_.voters(), member); }
  // The survivors that do not know the forced configuration yet.
  MemberSet uninformed() const { return uninformed_; }
  // The input that tells a survivor's core the forced configuration.
  raft::ForceConfiguration take_forced(raft::Member survivor);
  // All data are gone, and with them every change of members. Begins with the intended members, and returns those of
  // them that were outside. All others must have been put outside.
  MemberSet reset(const GroupPlan& group);

  // Whether further heartbeats of the writer change nothing while the environment stays. `present` is its configuration.
  bool is_settled(const Context& c, const quorum::Configuration& present, const Health& health) const;
  void add_to(Hash& hash) const;

 private:
  // The voter that leaves next, or nobody.
  raft::Member next_to_leave(const Context& c, const quorum::Configuration& present, const Health& health) const;

  quorum::Configuration configuration_;
  raft::Term term_ = 0;  // Of the leader that configuration_ is from. 0 if terms may have begun anew since.
  Lineup intended_, wanted_;
  MemberSet ready_;
  MemberSet outside_;     // None of them is alive in the group's environment.
  MemberSet with_data_;   // A subset of outside_.
  MemberSet uninformed_;  // Empty unless is_forced_.
  bool is_changing_ = false;
  bool is_forced_ = false;
  Instant whole_at_ = never;
};

// A witness that is left alone with the data has to lead, so it is a witness no longer.
quorum::Configuration configuration_of(const GroupPlan& group, Lineup lineup);

// The member with the lowest number, or nobody.
raft::Member first_of(MemberSet members);

}  // namespace nines::world::parts
