// The event loop of a group: from an event to a step of a core, and from the core's output to new events.
#include "sim/engine/cluster/group.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "models/base/check.hpp"
#include "sim/engine/cluster/group/first_leader.hpp"
#include "sim/engine/cluster/group/isolation.hpp"

namespace nines::world {
namespace {

constexpr std::uint16_t events_per_poll = 4096;
constexpr std::size_t received_input = 0;  // The index of raft::Received in raft::Input.

raft::Core new_core(const parts::Context& c, const parts::Draws& draws, const quorum::Configuration& configuration, raft::Member member) {
  const raft::Identity identity{.self = member,
                                .members = c.group.members,
                                .priority = c.group.priorities[member],
                                .target_priority = c.group.top_priority,
                                .timeouts = draws.timeouts(member),
                                .configuration = configuration,
                                .stands_in = has(c.group.witnesses, member)};
  return {c.profile, identity, draws.tick_phase(c, member, 0)};
}

}  // namespace

Group::Group(const Plan& plan, const GroupPlan& group, const Streams& streams, Around around, std::uint16_t cause, raft::Output& scratch)
    : partition_(group.partition),
      // Staggered, so that many groups together poll as often as one.
      events_until_poll_(static_cast<std::uint16_t>(1 + group.key % events_per_poll)),
      environment_(std::move(around)),
      draws_(streams, group.key),
      queue_(group.partition, group.members),
      connections_(group.members),
      gossip_(plan.profile(group), group.members),
      membership_(group, environment_.running()),
      recovery_(environment_.running() - membership_.outside()),
      storage_(plan.profile(group), group.members),
      fast_forward_(plan.options.fidelity),
      observer_(group.partition, cause) {
  const Context c(plan, partition_, scratch);
  environment_ = membership_.without_outsiders(std::move(environment_));
  if (environment_.paused != 0) paused_since_.resize(group.members);
  connections_.note_quality(c, environment_);
  fast_forward_.update_bounds(c, environment_);
  const parts::FirstLeader leader = parts::first_leader(c, environment_, configuration(), draws_);
  cores_.reserve(group.members);
  for (raft::Member m = 0; m < group.members; ++m) {
    raft::Core& core = cores_.emplace_back(new_core(c, draws_, configuration(), m));
    core.hang_disk(has(environment_.hung, m));
    if (m == leader.member)
      core.begin_as_leader(leader.since, 1);
    else
      core.begin_as_follower(Instant{}, 1, leader.member);
    if (leader.member == raft::nobody) {  // Nothing is committed yet, so a member that is down must not claim that either.
      scratch.clear();
      core.restart(Instant{}, draws_.tick_phase(c, m, 0), scratch);
    }
    if (has(environment_.running(), m)) queue_.set_alarm(m, core.deadline());
  }
  storage_.note_elected(leader.member);
  observer_.begin(cores_, leader.member);
  load_.begin(c, queue_);
  observe(c);
}

bool Group::run_to_heartbeat(const Context& c, Instant t) {
  const auto handle = [&](Pending event) {
    execute(c, event);
    if (fast_forward_.take_heartbeats() && fast_forward_.is_on() && fast_forward_.bounds().lasts) return false;
    if (!fast_forward_.take_timeout() || !fast_forward_.is_on()) return true;
    if (c.profile.pre_vote == raft::PreVote::off)
      parts::skip_campaigns(c, view(), fast_forward_.bounds(), environment_.running(), t, cores_, queue_);
    else if (fast_forward_.plan_skipped_rounds(c, view(), t))
      parts::skip_rounds(c, view(), fast_forward_.bounds(), environment_.running(), raft::nobody, t, cores_, queue_);
    return true;
  };
  if (!queue_.run_before(t, handle)) return true;
  const bool is_idle = queue_.loop().empty() && writer() != raft::nobody && cores_[writer()].quiescent();
  if (is_idle && fast_forward_.is_on() && t > now()) fast_forward_.note_idle(t - now());
  queue_.set_now(std::max(now(), t));
  return false;
}

void Group::execute(const Context& c, Pending event) {
  if (--events_until_poll_ == 0) [[unlikely]] {
    events_until_poll_ = events_per_poll;
    c.plan.throw_if_stopped();
  }
  const std::uint32_t index = event.index();
  switch (event.kind()) {
    case Event::arrival: {
      const raft::Member receiver = queue_.mail().brief(index).to;
      if (has(environment_.paused, receiver)) return queue_.hold_for_process(receiver, event);
      return deliver(c, index);
    }
    case Event::durable: {
      const raft::Member member = queue_.mail().write(index).writer;
      if (has(environment_.paused, member)) return queue_.hold_for_process(member, event);
      if (has(environment_.hung, member)) return queue_.hold_for_disk(event);
      const auto send = [&](const raft::Message& message) { connections_.send(c, environment_, draws_, message, queue_); };
      if (const std::optional<raft::Durable> write = queue_.finish_write(index, environment_, send)) step(c, member, *write);
      return;
    }
    case Event::alarm: {
      const auto member = static_cast<raft::Member>(index);
      if (!queue_.accept_alarm(member, event.at()) || !has(environment_.running(), member)) return;
      // A deadline that moves to a later instant leaves its alarm in the queue, which saves an event for each heartbeat.
      if (cores_[member].deadline() > now()) return queue_.set_alarm(member, cores_[member].deadline());
      return step(c, member, raft::TimedOut{});
    }
    case Event::proposal: {
      const raft::Member leader = view().newest_leader();
      load_.note_proposal(c, leader, queue_);
      if (leader == raft::nobody || observer_.is_starting(leader, now())) return;
      return step(c, leader, raft::Propose{c.group.arrival_entries, c.group.arrival_bytes});
    }
    case Event::serve: return observe(c);
    case Event::gossip:
      if (gossip_.deliver(event, environment_, cores_, queue_)) step(c, static_cast<raft::Member>(index), raft::Campaign{});
      return;
  }
}

void Group::deliver(const Context& c, std::uint32_t message) {
  if (queue_.is_lost(message, environment_)) return queue_.discard_message(message);
  const raft::Message received = queue_.mail().message(message);
  queue_.discard_message(message);
  raft::Core& core = cores_[received.to];
  if (recovery_.has_seen_loss()) {
    if (const std::optional<std::uint64_t> lost = parts::conflict_with(core, received)) {
      count_loss(*lost);
      wipe(c, received.to);
      return observe(c);
    }
  }
  // This is step() without the copy of the message into a raft::Input.
  observer_.note_step(now(), received.to, received_input);
  const Office before{core.role() == raft::Role::leader, core.committed_in_term()};
  core.step(now(), received, c.out);
  carry_out(c, received.to);
  if (checks_leaders(c)) check_leader(c, received.to, before);
}

void Group::step(const Context& c, raft::Member member, const raft::Input& input) {
  raft::Core& core = cores_[member];
  const bool is_timeout = std::holds_alternative<raft::TimedOut>(input);
  observer_.note_step(now(), member, input.index());
  const Office before{core.role() == raft::Role::leader, core.committed_in_term()};
  core.step(now(), input, c.out);
  if (is_timeout && core.role() != raft::Role::leader) fast_forward_.note_timeout();
  if (is_timeout && core.role() == raft::Role::leader && member == view().present_leader()) fast_forward_.note_heartbeats();
  carry_out(c, member);
  if (checks_leaders(c)) check_leader(c, member, before);
  if (!is_timeout || core.role() != raft::Role::leader) return;
  change_members(c, member);
  if (recovery_.waiting() != 0) admit_waiting(c, member);
}

void Group::carry_out(const Context& c, raft::Member member) {
  const raft::Core& core = cores_[member];
  for (const raft::Message& message : c.out.now) connections_.send(c, environment_, draws_, message, queue_);
  if (c.out.persist) storage_.write(c, environment_, draws_, cores_, member, queue_);
  queue_.set_alarm(member, c.out.deadline);
  const raft::Index apply_to = c.out.apply_to;
  if (c.out.changed) {
    gossip_.note_leader(member, core.leader());
    if (core.role() == raft::Role::leader && observer_.noted_role(member) != raft::Role::leader)
      connections_.note_new_leader(c.profile, environment_, member);
    observer_.note_role(now(), member, core);
    observe(c);
  }
  if (apply_to != 0) step(c, member, raft::Applied{apply_to});
  // The message that lets a follower quiesce may come from a leader that is already gone.
  if (core.quiescent()) gossip_.watch(c, environment_, draws_, cores_, member, queue_);
}

void Group::observe(const Context& c) {
  const parts::View all = view();
  if (load_.is_suspended() && all.newest_leader() != raft::nobody) load_.resume(c, queue_);
  if (membership_.is_changing()) parts::follow_configuration(all, membership_, observer_);
  observer_.note_quorum(now(), all.quorum());
  observer_.note_leader(c, environment_, cores_, all.leader_with_quorum(), queue_);
}

Group::Next Group::next() const {
  if (queue_.loop().empty()) return {};
  const Pending event = queue_.loop().next();
  Next next{event.at(), event.kind(), raft::nobody, {}};
  switch (next.event) {
    case Event::arrival:
      next.message = queue_.mail().message(event.index());
      next.member = next.message->to;
      break;
    case Event::durable: next.member = queue_.mail().write(event.index()).writer; break;
    case Event::alarm:
    case Event::gossip: next.member = static_cast<raft::Member>(event.index()); break;
    case Event::serve: next.member = observer_.last_leader(); break;
    case Event::proposal: break;
  }
  return next;
}

void Group::advance_by_one(const Plan& plan, raft::Output& scratch) {
  SIM_CHECK(deferred_.empty() && !fast_forward_.requires_jump(), "single steps need a group without deferred changes");
  fast_forward_.wake(environment_);
  if (queue_.loop().empty()) return;
  execute(Context(plan, partition_, scratch), queue_.take());
  fast_forward_.take_heartbeats();
  fast_forward_.take_timeout();
}

std::uint64_t Group::digest() const {
  Hash hash;
  hash.add(environment_.alive);
  hash.add(environment_.paused);
  for (raft::Member m = 0; m < cores_.size(); ++m) {
    hash.add(environment_.reaches[m]);
    cores_[m].add_to(hash);
  }
  const raft::Profile& profile = view().profile();
  hash.add(draws_.key());
  queue_.add_to(hash, profile);
  connections_.add_to(hash, now());
  gossip_.add_to(hash, environment_, cores_);
  load_.add_to(hash);
  storage_.add_to(hash, profile, now());
  recovery_.add_to(hash);
  membership_.add_to(hash);
  observer_.add_to(hash);
  return hash.value();
}

std::size_t Group::bytes() const {
  constexpr std::size_t usual_log = 256;
  const std::size_t core = sizeof(raft::Core) + cores_.size() * sizeof(raft::Progress) + usual_log;
  return sizeof(*this) + cores_.size() * core + queue_.bytes() + connections_.bytes() + storage_.bytes() + observer_.bytes();
}

}  // namespace nines::world
