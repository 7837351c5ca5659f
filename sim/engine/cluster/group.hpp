// One Raft group, which is one partition: its replicas, and the event loop that runs them. Start with README.md, which
// follows a failover through this class and its parts.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "models/raft/core.hpp"
#include "models/world/around.hpp"
#include "models/world/ledger.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"
#include "sim/engine/cluster/group/data_loss_detector.hpp"
#include "sim/engine/cluster/group/deferred_changes.hpp"
#include "sim/engine/cluster/group/fast_forward.hpp"
#include "sim/engine/cluster/group/view.hpp"

namespace nines::world {

// Group is the only code that steps a Raft core. It takes an event from the queue, gives it to a core, and passes the
// core's output to the parts. The parts hold the state and make the decisions. Group's private functions put
// them in order wherever a core must be stepped in between, as when a member starts on an empty disk.
//
// Each group has its own clock, which may lag far behind the world's. It moves only when a call needs it at a later
// instant. A group is a value: a copy continues identically.
//
// In all functions, `plan` is the plan that the group was made with, `cause` is the fault mode to which outages are
// attributed, and `scratch` is memory for the output of cores. A change at `t` comes before all events of that instant.
class Group {
 public:
  using Event = parts::Event;
  using Tenure = world::Tenure;

  // Begins at Instant{} in the long-run state: with a leader, if the environment `around` allows one.
  Group(const Plan& plan, const GroupPlan& group, const Streams& streams, Around around, std::uint16_t cause, raft::Output& scratch);

  // --- Time ---

  // Brings the group to `t`. With `fidelity: sleep` it skips the time in which it is steady.
  void advance(const Plan& plan, Instant t, raft::Output& scratch);
  // Brings only the history of outages to `t`. A steady group stays asleep at an earlier instant, which is cheaper.
  void follow(const Plan& plan, Instant t, raft::Output& scratch);
  // Whether it is asleep and serves all clients, so that follow() and close_books() would note nothing.
  bool rests() const { return fast_forward_.is_asleep() && deferred_.empty() && writable() && environment_.clients.empty(); }
  Instant now() const { return queue_.now(); }

  // These two run one event at a time and never skip, for checkers and traces. The group must not have deferred changes.
  struct Next {
    Instant at = never;  // never: no event is pending.
    Event event = Event::alarm;
    raft::Member member = raft::nobody;    // The member that it concerns. nobody for a proposal.
    std::optional<raft::Message> message;  // Of an arrival.
  };
  Next next() const;
  void advance_by_one(const Plan& plan, raft::Output& scratch);

  // --- Faults ---

  // The environment is `next` from `t` on. This brings the group to `t`, unless the change can be deferred.
  void change(const Plan& plan, Instant t, const Around& next, std::uint16_t cause, raft::Output& scratch);
  // Whether `next` is the last environment that change() was given, so that another call would do nothing.
  bool surrounded_by(const Around& next) const;
  // The last environment. Members that are outside the group, or wait to be admitted, count as down.
  const Around& around() const { return deferred_.latest(environment_); }

  // --- What people and clients do ---

  // `member` is about to be stopped. If it leads, it hands over to `to`, or to the follower of its choice.
  void hand_over(const Plan& plan, Instant t, raft::Member member, std::uint16_t cause, raft::Output& scratch, raft::Member to = raft::nobody);
  // Moves leadership back to the preferred member, in the way that the profile says.
  void rebalance(const Plan& plan, Instant t, raft::Output& scratch);
  // Whether rests() holds and that member leads, so that rebalance() would do nothing.
  bool is_balanced(const Plan& plan) const;
  // Removes all voters except `kept` by force. Those must stop in the same instant and lose their disks. When they run
  // again, they are added as new members. Nothing happens if none of `kept` votes.
  void force(const Plan& plan, Instant t, MemberSet kept, std::uint16_t cause, raft::Output& scratch);
  // All members have come back empty, and get the log as it was `since_backup` before the loss. The entries of that
  // time are counted as lost.
  void restore_backup(const Plan& plan, Instant t, Duration since_backup, std::uint16_t cause, raft::Output& scratch);
  // From `t` on, the leader changes the members step by step until they match `wanted`.
  void want(const Plan& plan, Instant t, Lineup wanted, raft::Output& scratch);
  // The writer proposes `next` at `t`, without the checks that want() makes. There must be a writer, and `next` differs
  // from the present members in one member. One that joins starts at once, so change() must follow.
  void reconfigure(const Plan& plan, Instant t, Lineup next, raft::Output& scratch);
  // Sets the members with which the group begins again if it loses all data. It changes nothing before that.
  void intend(Lineup intended) { membership_.intend(intended); }
  // `priorities` has one entry for each member.
  void prioritize(const Plan& plan, Instant t, std::span<const int> priorities, raft::Output& scratch);

  // --- The state as of now() ---

  const raft::Core& core(raft::Member member) const { return cores_[member]; }
  bool writable() const { return observer_.ledger().writable(); }
  // The leader that serves clients, or nobody.
  raft::Member writer() const { return observer_.writer(); }
  // Whether some wanted voter is still missing after force(), and when the last one was back. never if there is none.
  bool forced() const { return membership_.is_forced(); }
  Instant whole_at() const { return membership_.whole_at(); }
  Lineup wanted() const { return membership_.wanted(); }
  Lineup intended() const { return membership_.intended(); }
  // Whether the members may not be as wanted yet.
  bool changes_members() const { return membership_.is_changing(); }
  // The voters and learners, as the newest leader counts them.
  quorum::Configuration configuration() const { return membership_.configuration(); }
  // See parts::Health. Both are empty while there is no writer.
  MemberSet within_reach() const;
  MemberSet in_service() const;
  // The voters that hold more than an empty log, whether they run or not.
  MemberSet voters_with_data() const;
  MemberSet removed_with_data() const { return membership_.removed_with_data(); }

  // --- History ---

  const std::vector<Outage>& outages() const { return observer_.ledger().outages(); }
  const std::vector<Tenure>& tenures() const { return observer_.ledger().tenures(); }
  const std::vector<QuorumLoss>& quorum_losses() const { return observer_.ledger().quorum_losses(); }
  const std::vector<Voters>& voters() const { return observer_.ledger().voters(); }
  const std::vector<DataLoss>& data_losses() const { return observer_.ledger().data_losses(); }
  const std::vector<AccessLoss>& access_losses() const { return observer_.ledger().access_losses(); }
  const std::vector<RoleChange>& roles() const { return observer_.ledger().roles(); }
  std::vector<RoleChange>& keep_roles(bool keep) { return observer_.ledger().keep_roles(keep); }
  // See parts::DataLossDetector.
  std::uint64_t majorities_lost() const { return losses_.majorities_lost(); }
  std::uint64_t quorums_emptied() const { return losses_.quorums_emptied(); }
  // Drops the history so far, but not the outages that are still open.
  void forget_books() { observer_.ledger().forget(); }
  // Ends the open outages at `horizon`. The history must have been brought there.
  void close_books(Instant horizon) { observer_.close(horizon); }
  void finish(const Plan& plan, Instant horizon, raft::Output& scratch) {
    advance(plan, horizon, scratch);
    close_books(horizon);
  }

  // --- Copies, fingerprints and statistics ---

  // Makes the future of this copy independent of other copies: each `branch` has its own timeouts, delays and flush times.
  void branch_off(std::uint64_t branch) { draws_.branch_off(branch, cores_); }
  // A hash of all that can change what happens next. After advance(), it is equal for every fidelity.
  std::uint64_t digest() const;
  // The fingerprint of roles and outages, which is equal for every fidelity, and that of all steps, which is not.
  std::uint64_t history() const { return observer_.ledger().history(); }
  std::uint64_t trace() const { return observer_.trace(); }
  // An estimate of its memory.
  std::size_t bytes() const;
  // The numbers of steps, of jumps and of deferred changes that were folded in, and the time that was skipped.
  std::uint64_t events() const { return observer_.steps(); }
  std::uint64_t wakes() const { return fast_forward_.jumps(); }
  std::uint64_t absorbed() const { return deferred_.folded_in(); }
  Duration calm_time() const { return fast_forward_.skipped(); }
  // The window that is simulated after a jump.
  Duration look_back() const { return fast_forward_.bounds().window; }

 private:
  friend struct GroupProbe;  // In tests/support.
  using Context = parts::Context;
  using Pending = parts::Pending;
  // What a member was before a step.
  struct Office {
    bool led = false;
    bool had_committed = false;
  };

  parts::View view() const {
    return {environment_, cores_, draws_, queue_, connections_, gossip_, load_, storage_, recovery_, membership_, observer_};
  }

  // --- The event loop: group.cpp ---

  // Executes events until the leader has sent heartbeats after which the group may be steady. Returns false if it has
  // reached `t` before that.
  bool run_to_heartbeat(const Context& c, Instant t);
  void execute(const Context& c, Pending event);
  void deliver(const Context& c, std::uint32_t message);
  // Gives one input to a core, and carries out its output.
  void step(const Context& c, raft::Member member, const raft::Input& input);
  // Sends the messages of `c.out`, begins its write, sets its alarm, and reports what has changed.
  void carry_out(const Context& c, raft::Member member);
  // Finds out who can write now, and tells the observer.
  void observe(const Context& c);

  // --- Changes of the environment: group_faults.cpp ---

  // The group is at `t`, and makes `next` its environment.
  void apply(const Context& c, Instant t, const Around& next, std::uint16_t cause);
  // Some field of Around::same_disks() has changed. apply() calls this after the crashes and before the starts.
  void apply_to_disks(const Context& c, const Around& before);
  void crash(const Context& c, raft::Member member);
  // The member's broker is back. It restarts with what its disk has kept.
  void start(const Context& c, raft::Member member, const Around& before);
  // Starts a new process on the member's disk, or on an empty one.
  void restart(const Context& c, raft::Member member, raft::Disk disk = raft::Disk::intact);
  // Executes what waited for processes and disks that run again, and lets leaders notice disks that begin to hang.
  void resume(const Context& c, const Around& before);

  // --- Lost data: group_recovery.cpp ---

  // The member's broker is back, but its data are gone. It starts empty, waits to be admitted, or stays outside.
  void start_without_data(const Context& c, raft::Member member);
  // The member takes part from now on, with an empty disk. Leaders send it a snapshot.
  void start_empty(const Context& c, raft::Member member);
  // The member's log contradicts the group's. It is emptied now, or when the member starts.
  void wipe(const Context& c, raft::Member member);
  // The next step of `leader` towards admitting the waiting members.
  void admit_waiting(const Context& c, raft::Member leader);
  // Starts a group again whose waiting members no leader can admit, because a quorum has lost its data.
  void recover_majority(const Context& c);
  // Sends a snapshot to the members that `leader` reaches again after a cut link, if they have missed too much.
  void reach_cut_off(const Context& c, raft::Member leader);
  // After each step of a leader: looks for lost entries, and for followers that have caught up.
  void check_leader(const Context& c, raft::Member leader, Office before);
  // Whether check_leader() can find anything.
  bool checks_leaders(const Context& c) const { return recovery_.has_seen_loss() || recovery_.cut_off() != 0 || c.delays_flushes(); }
  void count_loss(std::uint64_t entries);

  // --- Changes of members: group_members.cpp ---

  // The next step of `leader` towards the wanted members.
  void change_members(const Context& c, raft::Member leader);
  // Starts the replicas that join, and lets `leader` propose the configuration `next`.
  void propose_members(const Context& c, raft::Member leader, const quorum::Configuration& next);
  // Heartbeats trigger change_members() and admit_waiting(). A quiescent leader has none, so this calls both now.
  void prompt_quiescent_leaders(const Context& c);
  // Ends the member's process, and puts it outside the group.
  void expel(const Context& c, raft::Member member);
  // All data are gone, so the group begins again with the intended members.
  void reset_members(const Context& c);

  // --- Skipping time: group_sleep.cpp ---

  // Brings the group to `t`, with jumps where they are possible. No change may be deferred before `t`.
  void run_until(const Context& c, Instant t);
  // Runs until the group is asleep, at most to `t`. Returns whether it is.
  bool run_until_asleep(const Context& c, Instant t);
  // Jumps from `state` to one window before `t`, if that is possible.
  void jump(const Context& c, const parts::SteadyState& state, Instant t);
  // See parts::DeferredChanges. The first does nothing unless the group has forgotten the changes by `t`.
  void fold_in_deferred(const Context& c, Instant t);
  void replay_deferred(const Context& c);

  PartitionId partition_;
  std::uint16_t events_until_poll_;  // Of Plan::stopped.
  // As of now(), without deferred changes. Members that are outside or waiting are not alive in it.
  Around environment_;
  std::vector<raft::Core> cores_;      // By member. The core of a member that is down keeps its last state.
  std::vector<Instant> paused_since_;  // By member. Empty until one is paused.
  parts::Draws draws_;
  parts::EventQueue queue_;
  parts::Connections connections_;
  parts::Gossip gossip_;
  parts::Load load_;
  parts::Membership membership_;
  parts::Recovery recovery_;
  parts::Storage storage_;
  parts::DataLossDetector losses_;
  parts::FastForward fast_forward_;
  parts::DeferredChanges deferred_;
  parts::Observer observer_;
};

}  // namespace nines::world
