// One Raft group in its surroundings: the only code that knows both the core and the schedule. A group lags behind the world and is brought
// up to date when something around it changes; calm stretches are jumped over (group_calm.cpp), changes that no rule can feel wait untold
// (group_absorb.cpp), who hears that its leader is gone is in group_gossip.cpp, how connections survive cuts in group_links.cpp, how leadership goes back to
// the first choice in rebalancing.cpp, how disks fail in group_disk.cpp, how members are removed by force in group_forced.cpp,
// how they come and go in group_members.cpp, what clients see in group_view.cpp, why no random draw repeats in group_draws.cpp.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "models/raft/core.hpp"
#include "models/world/around.hpp"
#include "models/world/ledger.hpp"
#include "models/world/mail.hpp"
#include "models/world/plan.hpp"
#include "models/world/quiet.hpp"
#include "models/world/record.hpp"
#include "models/world/written.hpp"
#include "sim/base/hash.hpp"
#include "sim/kernel/loop.hpp"

namespace nines::world {

class Group {
 public:
  enum class Event : std::uint8_t { arrival, durable, alarm, proposal, serve, gossip };

  // The group's life starts at Instant{} in the stationary state: a leader in office, where the surroundings allow one.
  Group(const Plan& plan, const GroupPlan& group, const Streams& streams, Around around, std::uint16_t cause, raft::Output& scratch);

  // Runs everything before `t`. Jumps over calm stretches when the fidelity is sleep.
  void advance(const Plan& plan, Instant t, raft::Output& scratch);
  // The same as far as anybody outside can notice: while nothing happens the group may stay behind, which is cheaper.
  void follow(const Plan& plan, Instant t, raft::Output& scratch);
  // At `t`, faults first: the surroundings are now `next`, through the fault mode `cause`. Brings the group to `t` itself, unless the change
  // can wait until advance().
  void change(const Plan& plan, Instant t, const Around& next, std::uint16_t cause, raft::Output& scratch);
  // A member is about to stop in good order: it hands over to `to`, or to whom it likes.
  void hand_over(const Plan& plan, Instant t, raft::Member member, std::uint16_t cause, raft::Output& scratch, raft::Member to = raft::nobody);
  // Leadership goes back to the member of first choice, as the profile has it.
  void rebalance(const Plan& plan, Instant t, raft::Output& scratch);
  bool is_balanced(const Plan& plan) const;  // It rests under that member, so rebalance() would do nothing.
  // It is calm and serves all clients, so follow() and close_books() would note nothing.
  bool rests() const { return calm_by_ != raft::nobody && untold_.empty() && ledger_.writable() && around_.clients.empty(); }
  // A client's request reaches `member` at `t`: the index of its entry, or 0 where it is not taken (this member does not lead, or hands over).
  raft::Index propose(const Plan& plan, Instant t, raft::Member member, std::int64_t bytes, raft::Output& scratch);
  // An operator removes all voters but `kept` by force, at `t`, faults first: whoever of these runs, or will, counts with them alone. Those removed
  // must stop in the same instant and lose their disks; when they run again they are let in, and the group is whole once they hold everything.
  // Nothing happens where none of `kept` votes.
  void force(const Plan& plan, Instant t, MemberSet kept, std::uint16_t cause, raft::Output& scratch);
  // All its members have come back empty at `t`: they hold what they held `since_backup` before the loss. What was committed in that time is lost, and
  // counted, for `cause`.
  void restore_backup(const Plan& plan, Instant t, Duration since_backup, std::uint16_t cause, raft::Output& scratch);
  // Is it not yet whole after force()? As of now().
  bool forced() const { return forced_.on; }
  Instant whole_at() const { return forced_.whole_at; }  // When it last became whole again; never if it never did.
  // From `t` on, the leader changes the members step by step until they match `wanted`.
  void want(const Plan& plan, Instant t, Lineup wanted, raft::Output& scratch);
  // The leader proposes `next` at `t`, without the checks that want() makes. It differs from the present members in one seat, and somebody can write.
  // A member that joins starts at once, so change() must follow.
  void reconfigure(const Plan& plan, Instant t, Lineup next, raft::Output& scratch);
  // What people mean the members to be, while all are well. It changes nothing by itself, but a group that begins anew begins so.
  void intend(Lineup intended) { roster_.intended = intended; }
  void prioritize(const Plan& plan, Instant t, std::span<const int> priorities, raft::Output& scratch);  // One for each member.
  Lineup wanted() const { return roster_.wanted; }
  Lineup intended() const { return roster_.intended; }
  bool changes_members() const { return roster_.moves; }  // They are not yet as wanted, as of now().
  // Who votes, as its newest leader counts.
  quorum::Configuration configuration() const { return roster_.configuration; }
  // After advance(), while somebody can write: whose process runs and is connected with the leader, and who of these is a member that has caught up.
  MemberSet within_reach() const;
  MemberSet in_service() const;
  MemberSet voters_with_data() const;  // After advance(). They need not run.
  // Makes the future of this copy independent of other copies: each `branch` has its own timeouts, delays and flush times.
  void branch_off(std::uint64_t branch);
  // Drops what has been noted, but not what is open.
  void forget_books() { ledger_.forget(); }
  // Closes what is open at the horizon, up to which the group has lived.
  void close_books(Instant horizon);
  void finish(const Plan& plan, Instant horizon, raft::Output& scratch) {
    advance(plan, horizon, scratch);
    close_books(horizon);
  }

  // One event at a time and never a jump, for checkers and traces that look after each: what comes next, and doing it.
  struct Next {
    Instant at = never;  // never: nothing does.
    Event event = Event::alarm;
    raft::Member member = raft::nobody;    // Whom it happens to; nobody for a proposal.
    std::optional<raft::Message> message;  // What arrives.
  };
  Next next() const;
  void advance_by_one(const Plan& plan, raft::Output& scratch);

  // Everything that can change what happens next, after advance(t): equal for every fidelity.
  std::uint64_t digest() const;
  std::size_t bytes() const;  // Of memory, about.

  using Tenure = world::Tenure;
  const std::vector<Outage>& outages() const { return ledger_.outages(); }
  const std::vector<Tenure>& tenures() const { return ledger_.tenures(); }
  const std::vector<QuorumLoss>& quorum_losses() const { return ledger_.quorum_losses(); }
  const std::vector<Voters>& voters() const { return ledger_.voters(); }
  const std::vector<DataLoss>& data_losses() const { return ledger_.data_losses(); }
  std::uint64_t majorities_lost() const { return disks_.majorities_lost; }
  // How often the disks of a whole quorum were empty at once. Half of the disks are not enough: the other half holds every acknowledged write.
  std::uint64_t quorums_emptied() const { return disks_.quorums_emptied; }
  const std::vector<AccessLoss>& access_losses() const { return ledger_.access_losses(); }
  std::vector<RoleChange>& keep_roles(bool keep) { return ledger_.keep_roles(keep); }
  const std::vector<RoleChange>& roles() const { return ledger_.roles(); }
  const raft::Core& core(raft::Member member) const { return cores_[member]; }
  // Was it told of these surroundings last? Who waits to be let in counts as running there.
  bool surrounded_by(const Around& next) const;
  const Around& around() const { return untold_.empty() ? around_ : untold_.back().next; }
  bool writable() const { return ledger_.writable(); }
  raft::Member writer() const { return writer_; }  // The member that can write, or nobody.
  Instant now() const { return loop_.now(); }
  std::uint64_t events() const { return events_; }
  std::uint64_t wakes() const { return wakes_; }
  std::uint64_t absorbed() const { return absorbed_; }
  Duration calm_time() const { return calm_time_; }
  std::uint64_t history() const { return ledger_.history(); }
  std::uint64_t trace() const { return trace_.value(); }
  Duration look_back() const { return quiet_.window; }

  // For the test that the window forgets: which of the possible states a jump assumes.
  void jump_to_edge(raft::Core::Edge edge) { edge_ = edge; }

 private:
  using Pending = sim::Pending<Event>;  // Its index: a message's, a write's or a member's number.

  struct Context {
    const Plan& plan;
    const GroupPlan& group;
    const raft::Profile& profile;
    raft::Output& out;
  };
  Context context(const Plan& plan, raft::Output& scratch) const {
    const GroupPlan& group = plan.groups[partition_.index()];
    return {plan, group, plan.profile(group), scratch};
  }

  void note_cause(std::uint16_t cause) {
    cause_ = cause;
    ledger_.note_fault();
  }

  // group.cpp
  void run_until(const Context& c, Instant t);
  bool run_to_pause(const Context& c, Instant t);
  void surround(const Context& c, Instant t, const Around& next, std::uint16_t cause);
  void execute(const Context& c, Pending event);
  void hold(Pending event);
  void arrive(const Context& c, std::uint32_t message);
  void became_durable(const Context& c, std::uint32_t write);
  void alarm(const Context& c, raft::Member member, Instant at);
  void propose(const Context& c);
  void step(const Context& c, raft::Member member, const raft::Input& input);
  void note_step(raft::Member member, std::size_t kind);
  void carry_out(const Context& c, raft::Member member);
  void send(const Context& c, const raft::Message& message);
  void arm(raft::Member member, Instant deadline);
  void push(Instant at, sim::Class order, raft::Member receiver, raft::Member sender, Event event, std::uint32_t index);
  void crash(raft::Member member);
  void restart(const Context& c, raft::Member member);
  void resume(const Context& c, raft::Member member);
  void discard_write(std::uint32_t write);
  Duration tick_phase(const Context& c, raft::Member member) const;
  raft::Member proposer() const;

  // rebalancing.cpp
  bool is_first_choice(const GroupPlan& group, raft::Member member) const;

  // group_gossip.cpp
  bool parted(raft::Member member, raft::Member other) const;
  bool lost_its_leader(raft::Member member) const;
  bool awaits_news(raft::Member member) const;
  void expect_news(const Context& c, raft::Member member);
  void hear_gossip(const Context& c, Pending event);

  // group_draws.cpp
  // The stream of a member or a channel, for draws that are keyed by terms, attempts or log indices.
  Stream stream_of(std::size_t element, Purpose purpose) const { return streams_.of(draws_key_ + element, purpose); }
  void renew_draws();
  bool repeats_slots(raft::Member member) const;

  // group_loss.cpp
  double loss_between(const Context& c, std::size_t channel) const;
  double loss_draw(const Context& c, std::size_t channel, raft::Kind kind, raft::Term term, std::uint64_t slot) const;
  std::uint32_t delay_draw(std::size_t channel, raft::Kind kind, raft::Term term, std::uint64_t slot);
  struct Traffic;
  std::vector<Traffic> lossy_traffic(const Context& c, raft::Member leader) const;
  Instant first_too_late(const Context& c, const std::vector<Traffic>& traffic, Instant before) const;
  Instant last_rest(const Context& c, const std::vector<Traffic>& traffic, Instant before) const;
  Instant rest_before(const Context& c, raft::Member leader, Instant t);
  raft::Member leader_despite_losses(const Context& c, Instant t);

  // group_calm.cpp
  void work_out_quiet(const Context& c);
  raft::Member present_leader() const;
  raft::Member calm_leader(const Context& c, MemberSet& apart) const;
  MemberSet stuck_behind(raft::Member leader) const;
  struct Receivers {  // To whom a chunk of a leader's snapshot is on its way, and when the first arrives.
    MemberSet members;
    Instant until = never;
  };
  Receivers receivers_of(const Context& c, raft::Member leader) const;
  bool sleeps_with_hung_disks(const Context& c, raft::Member leader, MemberSet live) const;
  MemberSet unheard_by(raft::Member leader) const;
  void jump_before(const Context& c, Instant t);
  void jump_before(const Context& c, raft::Member leader, MemberSet apart, Instant t);
  void jump(const Context& c, raft::Member leader, MemberSet apart, MemberSet receivers, Instant to);

  // group_apart.cpp
  static bool is_poll(const raft::Brief& m) { return m.pre && (m.kind == raft::Kind::vote || m.kind == raft::Kind::vote_reply); }
  bool stands_apart(const Context& c, raft::Member member, raft::Member leader) const;
  struct Votes {
    MemberSet granted, refused;
  };
  Votes votes_so_far(const Context& c, raft::Member member, raft::Member leader) const;
  bool leads_in_vain(raft::Member member) const;
  bool campaigns_in_vain(const Context& c, raft::Member member, raft::Member leader) const;
  bool refuses(const Context& c, raft::Member voter, raft::Member member, raft::Member leader) const;
  Duration round_of(const Context& c, raft::Member member, raft::Member leader) const;
  void skip_rounds(const Context& c, MemberSet apart, raft::Member leader, Instant to);
  void jump_in_vain(const Context& c, Instant t);
  void catch_up(const Context& c, raft::Member leader);
  void clear_queue_but_for(MemberSet kept, MemberSet receivers);

  // group_absorb.cpp
  bool find_calm(const Context& c, Instant t);
  bool serves(const Around& around) const;
  Duration settled_after(const Context& c, Duration lasted) const;
  Instant forgotten_after(const Context& c, Instant t, const Around& next) const;
  bool absorb(const Context& c, Instant t, const Around& next, std::uint16_t cause);
  bool forgotten_by(Instant t) const;
  void forget(const Context& c);
  void tell(const Context& c);

  // group_disk.cpp
  Duration slowed(raft::Member member) const { return around_.slow_disks.empty() ? 0ns : around_.slow_disks[member]; }
  bool disks_settled(MemberSet receivers) const;
  bool flushes_late(const Context& c) const { return c.profile.flush.delay > 0ns; }
  MemberSet without_data(const Context& c, const Around& around) const;
  void disks_changed(const Context& c, const Around& before, MemberSet running);
  void send_snapshot(const Context& c, const raft::Message& message, std::size_t channel, Duration delay);
  void hold_write(Pending event);
  void unhang(const Context& c, MemberSet members);
  void write_to_hung_disks(const Context& c, MemberSet members);
  void forget_writes(raft::Member member);
  void take_snapshot(const Context& c, raft::Member leader);
  void empty(const Context& c, raft::Member member);
  void lose_unflushed(const Context& c, raft::Member member);
  void note_written(const Context& c, raft::Member leader);
  void note_committed(raft::Member member);
  void come_back_without(const Context& c, raft::Member member);
  void read_what_is_left(const Context& c, raft::Member member);
  void admit_what_is_lost(const Context& c, raft::Member member);
  void begin_empty(const Context& c, raft::Member member);
  void restore_a_lost_majority(const Context& c);
  void let_newcomers_in(const Context& c, raft::Member leader);
  void ask_the_silent(const Context& c);
  struct Office {
    bool led = false;
    bool committed = false;
  };
  bool watches_disks(const Context& c) const { return disks_.failed || flushes_late(c); }
  void look_at_disks(const Context& c, raft::Member stepped, Office before);
  void look_for_loss(const Context& c, raft::Member leader);
  void refuse_contradiction(const Context& c, std::uint32_t number);
  bool contradicts(const raft::Message& message) const;
  void count_loss(std::uint64_t entries);
  void add_disks_to(Hash& hash) const;

  // group_forced.cpp
  void tell_forced(const Context& c, raft::Member member);
  bool is_removed(raft::Member member) const { return forced_.on && !quorum::contains(roster_.configuration.voters(), member); }

  // group_members.cpp
  static quorum::Configuration configuration_of(const GroupPlan& group, Lineup lineup);
  Around without_outsiders(Around around) const;
  bool has_around(const Around& next) const;
  bool has_all_seats_voting() const { return roster_.configuration == quorum::Configuration{.incoming = all_of(cores_.size())}; }
  raft::Member next_to_leave(const Context& c, const quorum::Configuration& present) const;
  quorum::Configuration next_configuration(const Context& c) const;
  void change_members(const Context& c, raft::Member leader);
  void propose_members(const Context& c, raft::Member leader, const quorum::Configuration& next);
  void take_in(const Context& c, raft::Member member);
  void put_outside(const Context& c, raft::Member member);
  void begin_as_intended(const Context& c);
  void see_configuration();
  bool settled_in(const Context& c) const;

  // group_links.cpp
  void links_changed(const Context& c, const Around& before);
  void close_connections(const Context& c, raft::Member member);
  void note_unsent(const Context& c, std::size_t channel, raft::Kind kind);
  Instant resent_at(const Context& c, std::size_t channel) const;
  void open_streams(const Context& c, raft::Member leader);
  bool stalled_between(raft::Member a, raft::Member b) const;
  bool links_settled(const Context& c, raft::Member leader, MemberSet apart) const;

  // group_view.cpp
  void look(const Context& c);
  MemberSet waiting_for_disks() const;
  raft::Member find_writer() const;
  void note_quorum();
  void note_role(raft::Member member);

  PartitionId partition_;
  Ledger ledger_;
  Streams streams_;
  std::uint64_t key_ = 0;
  std::uint64_t draws_key_ = 0;  // Begins as key_, and changes with each renew_draws().
  std::vector<raft::Core> cores_;
  Around around_;

  sim::Loop<Event> loop_;
  Mail mail_;
  // What a member's process has besides its core.
  struct Seat {
    sim::Deadline alarm;
    Instant paused_since{};
    Instant last_flush = long_ago;
    std::uint32_t epoch = 0;                 // Its life.
    raft::Role role = raft::Role::follower;  // The last one noted, and its term.
    raft::Term term = 0;
    std::vector<Pending> held;  // What came while it stood still.
  };
  std::vector<Seat> seats_;
  // One direction between two members. One draw serves 16 slots: the last one is kept, of heartbeats or their answers. It holds nothing that
  // could not be drawn again.
  struct Channel {
    Instant last_arrival = long_ago;  // A connection delivers in order.
    std::uint64_t block = ~std::uint64_t{0};
    raft::Term term = 0;
    raft::Kind kind = raft::Kind::heartbeat;
    Words words{};
  };
  std::vector<Channel> channels_;  // from * members + to
  // One direction between two members, whose link was cut. TCP sends what was lost again when its timer fires, and nothing that follows arrives before that.
  struct Stall {
    Instant cut = long_ago;  // When the link was cut; before the beginning where nobody saw it.
    Instant unsent = never;  // When the first message was lost on it.
    Instant until = long_ago;
    Instant entry_unsent = never;  // link_heartbeat: the same for the connection of entries.
  };
  std::vector<Stall> stalls_;             // As channels_. Empty until a link is cut.
  Instant resent_by_ = long_ago;          // What was lost in cuts that have healed.
  Instant cuts_forgotten_at_ = long_ago;  // When no connection remembers one.
  // Per member, where leader_gone_after says that there is gossip: of whose loss it will hear, and when.
  struct News {
    raft::Member of = raft::nobody;
    Instant at = never;
  };
  std::vector<News> news_;
  Instant next_arrival_ = never;
  bool nobody_takes_ = false;  // Nobody leads, so proposals are lost, and none is queued until somebody does.

  // Disks: what has become of them, and who is without its data.
  struct Removal {  // The entry by which members were removed that have lost their disks.
    raft::Member by = raft::nobody;
    raft::Term term = 0;
    raft::Index index = 0;
    MemberSet who;
  };
  struct Disks {
    Removal removal;
    bool failed = false;  // Ever, in a way by which something may have been lost.
    bool wiped = false;   // All disks were empty at once, and no leader has committed since.
    MemberSet there;      // Whose machines run, also those that wait to be let in.
    MemberSet waiting_paused;
    MemberSet waiting;          // They are back without their data, and are not part of the group until a leader lets them in.
    MemberSet behind;           // They belong to it, and do not hold yet what is committed.
    MemberSet emptied;          // Of these: who has lost everything, and is sent a snapshot.
    MemberSet contradict;       // They do not run, and hold what has been decided otherwise since: to be emptied.
    raft::Index committed = 0;  // The highest entry ever known to be committed, apart from what the cores know.
    raft::Term committed_term = 0;
    raft::Member leader = raft::nobody;       // Who was elected last: terms begin anew where everybody has forgotten them.
    std::vector<std::vector<Pending>> stuck;  // Per member: writes of a disk that hangs. Empty until one does.
    std::vector<Instant> snapshot_arrival;    // As Channel::last_arrival, for the connections of snapshots. Empty until one is sent.
    Written written;                          // flush.delay: how far the newest leader's log got, and when.
    Duration flush_delay{0};
    Instant settled_at = long_ago;  // What slow disks had held up is done.
    std::uint64_t majorities_lost = 0;
    std::uint64_t quorums_emptied = 0;
  } disks_;

  // After force(), until everybody is back.
  struct Forced {
    bool on = false;
    Instant whole_at = never;
    MemberSet untold;  // They did not run when it was forced.
  } forced_;

  struct Roster {
    quorum::Configuration configuration;  // What counts, as the newest leader has it.
    raft::Term term = 0;                  // That leader's.
    Lineup intended, wanted;
    bool moves = false;  // The members may not be as wanted.
    MemberSet outside;   // Their processes take no part, whether their brokers run or not. They are not alive in `around_`.
    MemberSet intact;    // Of these: who still has the data with which it left.
    MemberSet ready;     // Whose brokers run and do not stand still.
  } roster_;

  // Calm.
  bool sleeps_ = false;   // By fidelity.
  bool beat_ = false;     // A leader's heartbeats have just gone out: the moment to look for calm.
  bool in_vain_ = false;  // Somebody has waited for a leader in vain: perhaps it will again and again.
  Instant in_vain_until_ = long_ago;
  Quiet quiet_;  // In the present surroundings.
  bool lossy_ = false;
  struct Rest {  // The last one before `wanted`, or before the first exchange that is too late.
    Instant wanted = long_ago, before = long_ago, at = long_ago;
    Instant timely = long_ago;  // No exchange from now() to here is too late.
  } rest_;
  raft::Core::Edge edge_ = raft::Core::Edge::latest;

  // Changes that wait, since the calm that began at now().
  struct Untold {
    Instant at;
    std::uint16_t cause = no_mode;
    bool felt = false;  // By clients.
    Around next;
  };
  std::vector<Untold> untold_;
  raft::Member calm_by_ = raft::nobody;  // Who leads the calm at now(), when one was found.
  Instant forgotten_at_ = long_ago;      // When nothing is left of what is untold, if all of it has been undone.
  std::int64_t missed_ = 0;              // Proposals that will not come, since their leader stood still.
  bool forgetful_ = false;               // What was on its way at now() is no longer true: to be jumped over.

  // The view from outside.
  raft::Member writer_ = raft::nobody;
  raft::Term serving_term_ = 0;  // The newest term whose leader has committed and started its services.
  raft::Member serving_ = raft::nobody;
  Instant serves_at_ = never;
  std::uint16_t cause_ = no_mode;
  std::uint16_t until_poll_ = 1;  // Events until Plan::stopped is polled.

  std::uint64_t events_ = 0;
  std::uint64_t wakes_ = 0;
  std::uint64_t absorbed_ = 0;
  Duration calm_time_{0};
  Hash trace_;
};

}  // namespace nines::world
