#include "models/world/group.hpp"

#include <algorithm>
#include <utility>

#include "models/topology/delay.hpp"
#include "sim/base/check.hpp"

namespace nines::world {

namespace {

constexpr Duration least_apart = 1ns;  // Between two arrivals of one connection, or two flushes of one disk: order never depends on more than time.
constexpr std::uint16_t events_per_poll = 4096;

}  // namespace

Group::Group(const Plan& plan, const GroupPlan& group, const Streams& streams, Around around, std::uint16_t cause, raft::Output& scratch)
    : partition_(group.partition),
      ledger_(group.partition),
      streams_(streams),
      key_(group.key),
      draws_key_(group.key),
      around_(std::move(around)),
      seats_(group.members),
      cause_(cause) {
  const Context c = context(plan, scratch);
  const raft::Profile& profile = c.profile;
  until_poll_ = static_cast<std::uint16_t>(1 + key_ % events_per_poll);  // Staggered, so that many groups together poll as often as one.
  sleeps_ = plan.options.fidelity == Fidelity::sleep;
  channels_.resize(static_cast<std::size_t>(group.members) * group.members);
  if (profile.leader_gone_after > 0ns) news_.resize(group.members);
  loop_.reserve(32);
  roster_.intended = roster_.wanted = group.first;
  roster_.configuration = configuration_of(group, group.first);
  roster_.outside = all_of(group.members) - group.first.members;
  roster_.ready = around_.running();
  around_ = without_outsiders(std::move(around_));
  for (raft::Member member = 0; member < group.members; ++member) {
    raft::Identity identity;
    identity.self = member;
    identity.members = group.members;
    identity.priority = group.priorities[member];
    identity.target_priority = group.top_priority;
    identity.timeouts = stream_of(member, Purpose::election_timeout);
    identity.configuration = roster_.configuration;
    identity.stands_in = has(group.witnesses, member);
    cores_.emplace_back(profile, identity, tick_phase(c, member));
  }
  work_out_quiet(c);
  disks_.there = around_.running();
  if (around_.hung != 0) disks_.stuck.resize(group.members);
  for (raft::Member m = 0; m < group.members; ++m) cores_[m].hang_disk(has(around_.hung, m));
  if (flushes_late(c)) {
    disks_.flush_delay = profile.flush.delay;
    disks_.written.add({long_ago, 0ns, 1, 1, 0}, long_ago);
  }

  const auto better = [&](raft::Member a, raft::Member b) { return b == raft::nobody || group.priorities[a] > group.priorities[b]; };
  const auto best_but = [&](raft::Member lost, MemberSet among) {
    raft::Member best = raft::nobody;
    for (raft::Member m = 0; m < group.members; ++m)
      if (m != lost && has(among, m) && better(m, best)) best = m;
    return best;
  };
  // Who leads at the start: the first choice, and then as many losses of a random member as there were since the last rebalancing, of which each
  // lets the best of the others take over. Without rebalancing that is the stationary law of the leader map where members are alike.
  const Stream start = streams_.of(key_, Purpose::initial_state);
  const MemberSet everybody = group.first.voters - group.witnesses;
  const auto draw_member = [&](std::uint64_t index) {
    auto left = static_cast<int>(start.uniform({0, index}) * static_cast<double>(count(everybody)));
    raft::Member drawn = 0;
    while (!has(everybody, drawn) || left-- > 0) ++drawn;
    return drawn;
  };
  const auto is_lost = [&](std::uint64_t round) { return start.uniform({2, round}) < group.drift; };
  // A single partition is balanced whoever leads it.
  const bool is_balanced = plan.options.starts_balanced && plan.options.clusters[group.cluster].partitions.size() > 1;
  const bool has_first_choice = profile.priority_election || is_balanced || (profile.rebalance != raft::Rebalance::none && !is_lost(0));
  raft::Member leader = has_first_choice ? best_but(raft::nobody, everybody) : draw_member(0);
  if (profile.priority_election && count(everybody) > 1)
    for (std::uint64_t round = 1; round <= 16 && is_lost(round); ++round)
      if (draw_member(round) == leader) leader = best_but(leader, everybody);
  const auto can_lead = [&](raft::Member m) {
    MemberSet reached;
    for (raft::Member other = 0; other < group.members; ++other)
      if (has(around_.running(), other) && around_.both_ways(m, other)) reached.insert(other);
    return has(everybody & around_.running(), m) && quorum::has_quorum(reached, roster_.configuration);
  };
  if (!can_lead(leader)) {
    MemberSet able;
    for (raft::Member m = 0; m < group.members; ++m)
      if (can_lead(m)) able.insert(m);
    leader = able == 0 ? raft::nobody : best_but(raft::nobody, able);
  }
  const Instant since = Instant{} - Duration{static_cast<std::int64_t>(start.uniform({1, 0}) * static_cast<double>(profile.heartbeat.count()))};
  for (raft::Member m = 0; m < group.members; ++m) {
    if (m == leader) {
      cores_[m].begin_as_leader(since, 1);
    } else {
      cores_[m].begin_as_follower(Instant{}, 1, leader);
      if (leader == raft::nobody) {  // Nothing is committed yet, so a member that is down must not claim it either.
        scratch.clear();
        cores_[m].restart(Instant{}, tick_phase(c, m), scratch);
      }
    }
    if (has(around_.running(), m)) arm(m, cores_[m].deadline());
    seats_[m].role = cores_[m].role();
    seats_[m].term = cores_[m].term();
  }
  disks_.leader = leader;
  if (leader != raft::nobody) {
    serving_ = leader;
    serving_term_ = 1;
    serves_at_ = Instant{};
  }
  if (group.arrival_interval > 0ns) {
    next_arrival_ = Instant{group.arrival_phase};
    push(next_arrival_, sim::Class::arrival, 15, 15, Event::proposal, 0);
  }
  look(c);
}

Duration Group::tick_phase(const Context& c, raft::Member member) const {
  const Duration period = raft::clock_period(c.profile);
  if (period <= 0ns) return 0ns;
  // Each replica has ticks of its own. All replicas of a broker share one failure detector.
  const std::uint64_t key = c.profile.tick > 0ns ? key_ + member : stream_key("detector", c.plan.options.brokers[c.group.brokers[member].index()].name);
  const double u = streams_.of(key, Purpose::phase).uniform({0, seats_[member].epoch});
  return Duration{static_cast<std::int64_t>(u * static_cast<double>(period.count()))};
}

void Group::push(Instant at, sim::Class order, raft::Member receiver, raft::Member sender, Event event, std::uint32_t index) {
  loop_.add(Pending(at, sim::make_rank(order, partition_.value, receiver, sender), event, index));
}

void Group::advance(const Plan& plan, Instant t, raft::Output& scratch) {
  const Context c = context(plan, scratch);
  if (forgotten_by(t)) forget(c);
  tell(c);
  run_until(c, t);
}

void Group::follow(const Plan& plan, Instant t, raft::Output& scratch) {
  const Context c = context(plan, scratch);
  if (forgotten_by(t)) forget(c);
  tell(c);
  if (!sleeps_ || !find_calm(c, t)) run_until(c, t);
}

void Group::run_until(const Context& c, Instant t) {
  if (calm_by_ != raft::nobody) {
    const raft::Member leader = std::exchange(calm_by_, raft::nobody);
    jump_before(c, leader, MemberSet{}, t);
    SIM_CHECK(!forgetful_, "a group wakes before it has forgotten what it was not told");
  }
  while (run_to_pause(c, t))
    if (t - now() > quiet_.window + c.profile.heartbeat) jump_before(c, t);
}

// Runs until a leader's heartbeats have just gone out, the moment to look for calm; at most to `t`, which is told by false.
bool Group::run_to_pause(const Context& c, Instant t) {
  const auto handle = [&](Pending event) {
    execute(c, event);
    if (std::exchange(beat_, false) && sleeps_ && quiet_.lasts) return false;
    if (std::exchange(in_vain_, false) && sleeps_) jump_in_vain(c, t);
    return true;
  };
  if (!loop_.run_before(t, handle)) return true;
  // Nothing is left to come where a silent leader's followers are silent too.
  if (sleeps_ && t > now() && loop_.empty() && writer_ != raft::nobody && cores_[writer_].quiescent()) calm_time_ += t - now();
  loop_.set_now(std::max(now(), t));
  return false;
}

Group::Next Group::next() const {
  if (loop_.empty()) return {};
  const Pending event = loop_.next();
  const std::uint32_t index = event.index();
  Next next{event.at(), event.kind(), raft::nobody, {}};
  switch (next.event) {
    case Event::arrival:
      next.message = mail_.message(index);
      next.member = next.message->to;
      break;
    case Event::durable: next.member = mail_.write(index).writer; break;
    case Event::alarm:
    case Event::gossip: next.member = static_cast<raft::Member>(index); break;
    case Event::serve: next.member = serving_; break;
    case Event::proposal: break;
  }
  return next;
}

void Group::advance_by_one(const Plan& plan, raft::Output& scratch) {
  SIM_CHECK(untold_.empty() && !forgetful_, "who looks at every event looks at no sleeper");
  calm_by_ = raft::nobody;
  if (loop_.empty()) return;
  execute(context(plan, scratch), loop_.take());
  beat_ = in_vain_ = false;
}

// What comes waits until its receiver moves on. Of what somebody says again and again, heartbeats and polls, the last one says everything.
void Group::hold(Pending event) {
  const raft::Brief& message = mail_.brief(event.index());
  std::vector<Pending>& held = seats_[message.to].held;
  if (message.kind == raft::Kind::heartbeat || (message.kind == raft::Kind::vote && message.pre)) {
    const auto said = std::find_if(held.begin(), held.end(), [&](Pending before) {
      if (before.kind() != Event::arrival) return false;
      const raft::Brief& other = mail_.brief(before.index());
      return other.kind == message.kind && other.from == message.from && other.term == message.term && other.pre == message.pre &&
             mail_.epoch(before.index()) == mail_.epoch(event.index());
    });
    if (said != held.end()) {
      mail_.discard(said->index());
      held.erase(said);
    }
  }
  held.push_back(event);
}

void Group::execute(const Context& c, Pending event) {
  if (--until_poll_ == 0) [[unlikely]] {
    until_poll_ = events_per_poll;
    c.plan.throw_if_stopped();
  }
  const std::uint32_t index = event.index();
  switch (event.kind()) {
    case Event::arrival:
      if (has(around_.paused, mail_.brief(index).to)) return hold(event);
      return arrive(c, index);
    case Event::durable:
      if (has(around_.paused, mail_.write(index).writer)) return seats_[mail_.write(index).writer].held.push_back(event);
      if (has(around_.hung, mail_.write(index).writer)) return hold_write(event);
      return became_durable(c, index);
    case Event::alarm: return alarm(c, static_cast<raft::Member>(index), event.at());
    case Event::proposal: return propose(c);
    case Event::serve: return look(c);
    case Event::gossip: return hear_gossip(c, event);
  }
}

void Group::arrive(const Context& c, std::uint32_t message) {
  const raft::Member to = mail_.brief(message).to;
  const auto is_lost = [&] { return !has(around_.alive, to) || mail_.epoch(message) != seats_[to].epoch; };
  if (disks_.failed && !is_lost()) refuse_contradiction(c, message);  // It may end the receiver's process.
  if (is_lost()) return mail_.discard(message);
  // A copy: its place is taken again by what the step sends.
  const raft::Message received = mail_.message(message);
  mail_.discard(message);
  note_step(to, 0);  // A message is the first kind of input.
  const Office before{cores_[to].role() == raft::Role::leader, cores_[to].committed_in_term()};
  cores_[to].step(now(), received, c.out);
  carry_out(c, to);
  if (watches_disks(c)) look_at_disks(c, to, before);
}

void Group::became_durable(const Context& c, std::uint32_t write) {
  const Mail::Write done = mail_.write(write);
  mail_.forget_write(write);
  const bool lost = !has(around_.alive, done.writer) || done.epoch != seats_[done.writer].epoch;
  for (std::uint32_t waiting = done.waiting; waiting != Mail::none;) {
    const raft::Message message = mail_.message(waiting);
    const std::uint32_t next = mail_.after(waiting);
    mail_.discard(waiting);
    if (!lost) send(c, message);
    waiting = next;
  }
  if (!lost) step(c, done.writer, done.durable);
}

void Group::alarm(const Context& c, raft::Member member, Instant at) {
  if (!seats_[member].alarm.comes(at)) return;
  if (!has(around_.running(), member)) return;
  const Instant deadline = cores_[member].deadline();
  if (deadline > now()) return arm(member, deadline);
  step(c, member, raft::TimedOut{});
}

void Group::arm(raft::Member member, Instant deadline) {
  deadline = std::max(deadline, now());  // What was due while the process stood still is due now.
  if (seats_[member].alarm.set(deadline)) push(deadline, sim::Class::alarm, member, 0, Event::alarm, member);
}

raft::Member Group::proposer() const {
  const MemberSet able = MemberSet(around_.running()) - roster_.configuration.witnesses;
  raft::Member best = raft::nobody;
  for (raft::Member m = 0; m < cores_.size(); ++m)
    if (has(able, m) && cores_[m].committed_in_term() && (best == raft::nobody || cores_[m].term() > cores_[best].term())) best = m;
  return best;
}

void Group::propose(const Context& c) {
  next_arrival_ += c.group.arrival_interval;
  const raft::Member leader = proposer();
  nobody_takes_ = leader == raft::nobody;  // Nor will anybody before look() finds one.
  if (nobody_takes_) return;
  push(next_arrival_, sim::Class::arrival, 15, 15, Event::proposal, 0);
  if (leader == serving_ && now() < serves_at_) return;
  step(c, leader, raft::Propose{c.group.arrival_entries, c.group.arrival_bytes});
}

void Group::note_step(raft::Member member, std::size_t kind) {
  ++events_;
  trace_.add(static_cast<std::uint64_t>(count_ns(now())) ^ (static_cast<std::uint64_t>(member) << 4 | kind) << 56);
}

void Group::step(const Context& c, raft::Member member, const raft::Input& input) {
  note_step(member, input.index());
  const Office before{cores_[member].role() == raft::Role::leader, cores_[member].committed_in_term()};
  cores_[member].step(now(), input, c.out);
  if (std::holds_alternative<raft::TimedOut>(input)) {
    if (cores_[member].role() != raft::Role::leader) in_vain_ = true;
    if (cores_[member].role() == raft::Role::leader && member == present_leader()) beat_ = true;
  }
  carry_out(c, member);
  if (watches_disks(c)) look_at_disks(c, member, before);
  if (!std::holds_alternative<raft::TimedOut>(input)) return;
  if (cores_[member].role() == raft::Role::leader) change_members(c, member);
  if (disks_.waiting != 0) let_newcomers_in(c, member);
}

void Group::carry_out(const Context& c, raft::Member member) {
  raft::Output& out = c.out;
  for (const raft::Message& message : out.now) send(c, message);
  if (out.persist) {
    const raft::Core& core = cores_[member];
    const Quantiles& law = c.plan.flushes[c.group.flushes[member]];
    Duration flush = law.least();
    if (!law.is_fixed())
      flush = law.at(stream_of(member, Purpose::disk_flush).uniform({core.term(), out.persist_to, static_cast<std::uint32_t>(core.role())}));
    flush += slowed(member);
    // Nobody waits for entries whose flush is delayed; a term and a vote are written at once.
    if (flushes_late(c) && core.durable_term() == core.term() && core.durable_vote() == core.voted_for()) flush = 0ns;
    const raft::Durable durable{core.term(), core.voted_for(), out.persist_to, core.log().term_at(out.persist_to)};
    const std::uint32_t write = mail_.write(durable, member, seats_[member].epoch, out.once_durable);
    seats_[member].last_flush = std::max(now() + flush, seats_[member].last_flush + least_apart);
    push(seats_[member].last_flush, sim::Class::durable, member, 0, Event::durable, write);
  }
  arm(member, out.deadline);
  const raft::Index apply_to = out.apply_to;
  if (out.changed) {
    // Who has given a leader up is not told of its loss later, when it leads again.
    if (!news_.empty() && news_[member].of != cores_[member].leader()) news_[member] = News{};
    if (cores_[member].role() == raft::Role::leader && seats_[member].role != raft::Role::leader) open_streams(c, member);
    note_role(member);
    look(c);
  }
  if (apply_to != 0) step(c, member, raft::Applied{apply_to});
  // The last words of a leader that is gone already may come late.
  if (cores_[member].quiescent() && !news_.empty()) expect_news(c, member);
}

void Group::send(const Context& c, const raft::Message& message) {
  if (!has(around_.alive, message.to)) return;
  const std::size_t channel = static_cast<std::size_t>(message.from) * c.group.members + message.to;
  if (!has(around_.reaches[message.from], message.to)) return note_unsent(c, channel, message.kind);
  const Link& link = c.plan.link(c.group, message.from, message.to);
  Duration delay = link.delay.least();
  if (!link.delay.is_fixed()) delay = link.delay.at_bits(delay_draw(channel, message.kind, message.term, message.slot));
  if (lossy_)
    if (const double loss = loss_between(c, channel); loss > 0)
      delay += std::min(reconnect_after, topology::resend_delay(loss, resend_timeout, loss_draw(c, channel, message.kind, message.term, message.slot)));
  if (!around_.quality.empty()) delay += around_.quality[channel].extra_delay;
  if (message.kind == raft::Kind::snapshot) return send_snapshot(c, message, channel, delay);
  // One after the other: what is still being put on the link holds up the next.
  const Duration takes = message.kind == raft::Kind::append && message.bytes > 0 ? link.transmission(message.entries * message.bytes) : 0ns;
  const Instant arrival = std::max(now() + delay + takes, channels_[channel].last_arrival + std::max(least_apart, takes));
  channels_[channel].last_arrival = arrival;
  push(arrival, sim::Class::arrival, message.to, message.from, Event::arrival, mail_.send(message, seats_[message.to].epoch));
}

void Group::discard_write(std::uint32_t write) {
  for (std::uint32_t waiting = mail_.write(write).waiting; waiting != Mail::none;) {
    const std::uint32_t next = mail_.after(waiting);
    mail_.discard(waiting);
    waiting = next;
  }
  mail_.forget_write(write);
}

void Group::crash(raft::Member member) {
  ++seats_[member].epoch;
  note_committed(member);
  for (const Pending event : seats_[member].held) {
    if (event.kind() == Event::gossip) continue;
    const std::uint32_t index = event.index();
    if (event.kind() == Event::arrival)
      mail_.discard(index);
    else
      discard_write(index);
  }
  seats_[member].held.clear();
  forget_writes(member);
  seats_[member].last_flush = long_ago;
  // Its connections are gone; the next ones do not wait for what the old ones were still resending.
  for (std::size_t from = 0; from < cores_.size(); ++from) {
    channels_[from * cores_.size() + member].last_arrival = long_ago;
    if (!stalls_.empty())
      for (Stall* stall : {&stalls_[from * cores_.size() + member], &stalls_[member * cores_.size() + from]}) {
        stall->unsent = stall->entry_unsent = never, stall->until = long_ago;
        if (cores_[member].profile().link_heartbeat > 0ns) stall->cut = long_ago;
      }
    if (!disks_.snapshot_arrival.empty()) disks_.snapshot_arrival[from * cores_.size() + member] = long_ago;
  }
}

void Group::restart(const Context& c, raft::Member member) {
  cores_[member].restart(now(), tick_phase(c, member), c.out);
  arm(member, c.out.deadline);
  note_role(member);
}

void Group::resume(const Context& c, raft::Member member) {
  cores_[member].resume(now(), now() - seats_[member].paused_since, c.out);
  const auto timer = [&] {
    if (cores_[member].deadline() <= now()) step(c, member, raft::TimedOut{});
  };
  if (c.profile.after_pause == raft::AfterPause::timers_first) timer();
  const std::vector<Pending> held = std::move(seats_[member].held);
  seats_[member].held.clear();
  for (const Pending event : held) execute(c, event);
  if (c.profile.after_pause == raft::AfterPause::messages_first) timer();
  arm(member, cores_[member].deadline());
}

void Group::change(const Plan& plan, Instant t, const Around& given, std::uint16_t cause, raft::Output& scratch) {
  const Context c = context(plan, scratch);
  if (roster_.moves) advance(plan, t, scratch);  // Who is outside may change until then.
  const MemberSet was_ready = std::exchange(roster_.ready, given.running());
  roster_.intact -= MemberSet(given.lost) | given.corrupt | given.dark;
  const std::optional<Around> inside = roster_.outside == 0 ? std::nullopt : std::optional(without_outsiders(given));
  const Around& next = inside ? *inside : given;
  if (inside && has_around(next) && (!roster_.moves || was_ready == given.running())) return;
  if (sleeps_ && absorb(c, t, next, cause)) return;
  tell(c);
  run_until(c, t);
  surround(c, t, next, cause);
}

void Group::surround(const Context& c, Instant t, const Around& given, std::uint16_t cause) {
  note_cause(cause);
  const Around before = std::exchange(around_, given);
  const Around& next = around_;
  rest_ = {};
  if (before.reaches != next.reaches) links_changed(c, before);
  if (before.hung != next.hung)
    for (raft::Member m = 0; m < c.group.members; ++m) cores_[m].hang_disk(has(next.hung, m));
  if (before.quality != next.quality || before.slow_disks != next.slow_disks || before.hung != next.hung) work_out_quiet(c);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(before.alive, m) || has(next.alive, m)) continue;
    if (has(next.closed, m)) close_connections(c, m);
    crash(m);
  }
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (!has(before.paused, m) && has(next.paused, m)) seats_[m].paused_since = t;
  disks_changed(c, before, given.running());
  // Who comes back has forgotten that it led: it restarts before anybody looks who can write.
  const MemberSet without = without_data(c, before);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (has(before.alive, m) || !has(next.alive, m)) continue;
    if (has(without, m)) {
      come_back_without(c, m);
      continue;
    }
    if (has(before.corrupt, m)) read_what_is_left(c, m);
    if (repeats_slots(m)) renew_draws();
    restart(c, m);
    if (forced_.on && has(forced_.untold, m)) tell_forced(c, m);
    if (has(disks_.behind, m)) admit_what_is_lost(c, m);
  }
  if (disks_.waiting != 0) restore_a_lost_majority(c);
  look(c);
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(next.alive, m) && has(before.paused, m) && !has(next.paused, m)) resume(c, m);
  if (before.hung != 0) unhang(c, MemberSet(before.hung) - next.hung);
  // With members behind, only the second look notes that the outage which the first has opened lacks a quorum.
  if ((before.paused | before.hung) != 0 || disks_.behind != 0) look(c);
  write_to_hung_disks(c, MemberSet(next.hung) - before.hung);
  if (disks_.waiting != 0 || roster_.moves) ask_the_silent(c);
  for (raft::Member m = 0; m < news_.size(); ++m) expect_news(c, m);
}

void Group::hand_over(const Plan& plan, Instant t, raft::Member member, std::uint16_t cause, raft::Output& scratch, raft::Member to) {
  const Context c = context(plan, scratch);
  if (forgotten_by(t)) forget(c);
  if (sleeps_ && untold_.empty() && find_calm(c, t) && member != calm_by_) {
    note_cause(cause);
    return;  // A follower has nothing to hand over.
  }
  tell(c);
  run_until(c, t);
  note_cause(cause);
  if (has(around_.running(), member)) step(c, member, raft::HandOver{to});
}

raft::Index Group::propose(const Plan& plan, Instant t, raft::Member member, std::int64_t bytes, raft::Output& scratch) {
  const Context c = context(plan, scratch);
  run_until(c, t);
  if (!has(around_.running(), member) || cores_[member].role() != raft::Role::leader) return 0;
  const raft::Index before = cores_[member].log().last_index();
  step(c, member, raft::Propose{1, bytes});
  const raft::Index after = cores_[member].log().last_index();
  return after > before ? after : 0;
}

}  // namespace nines::world
