// Disks that fail: lost with their machine, unreadable at the end, slow, hung, or behind what was acknowledged. What a member has lost it is
// sent again; what a quorum has lost is lost, and counted. A group with such a fault about stays awake, except while a chunk of a snapshot
// is on its way.
//
// How a member comes back without its data is the profile's rule. Where a refusal may take back what was once acknowledged (Zeebe) it comes
// back under its old name, votes at once, and may vote a second time. Everywhere else it is a newcomer (etcd, op-guide/runtime-configuration:
// the old member is removed and a new one added; Raft thesis 4): a leader must first have committed that without it, so it waits here until a
// leader knows that a majority of the others holds everything that is committed. Removal and addition come together, when the new machine is
// ready. Where the data of a quorum is gone nobody can let it in, and the procedures of people take over. If the world has none, or no replica is
// left, the group begins again from the best disk that there is, as soon as a majority of machines runs.
#include <algorithm>
#include <utility>

#include "models/world/group.hpp"

namespace nines::world {
namespace {

// The members that were added empty and have not heard from any other. They have forgotten nothing, so they need no replacement.
MemberSet unstarted_among(MemberSet emptied, std::span<const raft::Core> cores) {
  MemberSet unstarted;
  for (raft::Member m = 0; m < cores.size(); ++m)
    if (has(emptied, m) && cores[m].term() == 0 && !cores[m].profile().match_may_fall) unstarted.insert(m);
  return unstarted;
}

}  // namespace

// --- Slow and hung disks ---

bool Group::disks_settled(MemberSet receivers) const {
  return disks_.waiting == 0 && (disks_.behind & around_.alive) - receivers == 0 && now() >= disks_.settled_at;
}

// A write waits until the disk answers again. It replaces the one before if that only brings acknowledgements, because its own cover them.
void Group::hold_write(Pending event) {
  const auto acknowledgements = [&](const Mail::Write& write) {  // -1 if other messages wait too.
    int found = 0;
    for (std::uint32_t w = write.waiting; w != Mail::none && found >= 0; w = mail_.after(w))
      found = mail_.brief(w).kind == raft::Kind::append_ack ? found + 1 : -1;
    return found;
  };
  const Mail::Write& write = mail_.write(event.index());
  std::vector<Pending>& stuck = disks_.stuck[write.writer];
  if (!stuck.empty()) {
    const Mail::Write& before = mail_.write(stuck.back().index());
    const bool is_alike = before.epoch == write.epoch && before.durable.term == write.durable.term && before.durable.vote == write.durable.vote;
    if (is_alike && acknowledgements(before) >= 0 && acknowledgements(before) == acknowledgements(write)) {
      discard_write(stuck.back().index());
      stuck.pop_back();
    }
  }
  stuck.push_back(event);
}

void Group::unhang(const Context& c, MemberSet members) {
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(members, m)) continue;
    const std::vector<Pending> done = std::move(disks_.stuck[m]);
    disks_.stuck[m].clear();
    for (const Pending event : done) execute(c, event);
  }
}

// A leader finds out that its disk hangs when it writes. Where the load brings no write within a heartbeat, a client's command does: an outage counts from the
// fault, and must not last longer for a lack of load.
void Group::write_to_hung_disks(const Context& c, MemberSet members) {
  if (c.group.arrival_interval > 0ns && c.group.arrival_interval <= c.profile.heartbeat) return;
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(members & around_.running(), m) && cores_[m].role() == raft::Role::leader) step(c, m, raft::Propose{1, 0});
}

// What waits for the disk of a process is gone with it.
void Group::forget_writes(raft::Member member) {
  if (disks_.stuck.empty()) return;
  for (const Pending event : disks_.stuck[member]) discard_write(event.index());
  disks_.stuck[member].clear();
}

// --- Flushes that nobody waits for ---

void Group::note_written(const Context& c, raft::Member leader) {
  const raft::Index last = cores_[leader].log().last_index(), before = disks_.written.last();
  if (last != before)
    disks_.written.add({now(), 0ns, 1, last, last > before ? static_cast<std::uint32_t>(last - before) : 0}, now() - c.profile.flush.delay);
}

// The machine is gone, and with it what had been written and not flushed.
void Group::lose_unflushed(const Context& c, raft::Member member) {
  disks_.failed = true;
  disks_.behind.insert(member);
  note_committed(member);
  cores_[member].lose_after(disks_.written.by(now() - c.profile.flush.delay));
}

// --- Members without their data ---

bool Group::surrounded_by(const Around& next) const { return roster_.outside == 0 && has_around(next); }

bool Group::has_around(const Around& next) const {
  if (disks_.waiting == 0 || !untold_.empty()) return next == around();
  Around told = around_;
  told.alive = told.alive | disks_.waiting;
  told.paused = told.paused | (disks_.waiting_paused & disks_.waiting);
  return next == told;
}

MemberSet Group::without_data(const Context& c, const Around& around) const {
  return around.lost | disks_.contradict | (c.profile.match_may_fall ? Members{0} : around.corrupt);
}

// `running`: whose machines run and do not stand still.
void Group::disks_changed(const Context& c, const Around& before, MemberSet running) {
  const MemberSet paused = around_.paused;
  disks_.there = running;
  if (disks_.waiting != 0) {
    const auto gone_again = disks_.waiting - around_.alive;
    disks_.contradict |= gone_again;
    disks_.waiting -= gone_again;
    around_.alive = around_.alive - disks_.waiting;
    around_.paused = around_.paused - disks_.waiting;
  }
  disks_.waiting_paused = paused;
  if (before.same_disks(around_)) return;
  if (around_.hung != 0 && disks_.stuck.empty()) disks_.stuck.resize(c.group.members);
  // Writes that were held up end later than those after them would alone, and what waited for them is answered within one more window.
  disks_.settled_at = std::max(disks_.settled_at, now() + quiet_.window);
  for (const Seat& seat : seats_) disks_.settled_at = std::max(disks_.settled_at, seat.last_flush + quiet_.window);
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(around_.dark, m) && !has(before.dark, m)) lose_unflushed(c, m);
  const MemberSet voters = configuration().voters();
  const MemberSet emptied = disks_.emptied - (unstarted_among(disks_.emptied, cores_) - before.alive);
  const auto gone = [&](const Around& around) { return voters & (without_data(c, around) | disks_.waiting | emptied | roster_.outside); };
  const MemberSet were_gone = gone(before), are_gone = gone(around_);
  if (quorum::has_quorum(voters - were_gone, voters) && !quorum::has_quorum(voters - are_gone, voters)) ++disks_.majorities_lost;
  if (!quorum::has_quorum(were_gone, voters) && quorum::has_quorum(are_gone, voters)) ++disks_.quorums_emptied;
  // A group that began without a quorum has acknowledged nothing yet.
  if (are_gone == voters && serving_ != raft::nobody) disks_.wiped = true;
}

void Group::come_back_without(const Context& c, raft::Member member) {
  disks_.failed = true;
  if (has(unstarted_among(disks_.emptied, cores_), member) && !is_removed(member)) return begin_empty(c, member);
  const bool is_alone = configuration().members() == only(member);  // It founds a new cluster.
  if (!c.plan.membership(c.group).replaces_empty && !is_removed(member) && !is_alone) {
    disks_.contradict.insert(member);
    return put_outside(c, member);
  }
  if (c.profile.match_may_fall && !is_removed(member)) {
    begin_empty(c, member);
    if (roster_.configuration.voters() - disks_.emptied == 0) roster_.term = 0;  // Nobody is left who knows the terms so far.
    return;
  }
  disks_.contradict.erase(member);
  disks_.waiting.insert(member);
  around_.alive = around_.alive - only(member);
  around_.paused = around_.paused - only(member);
}

// The log can be read up to some place after its last snapshot, any one as likely as another.
void Group::read_what_is_left(const Context& c, raft::Member member) {
  disks_.failed = true;
  disks_.behind.insert(member);
  const raft::Snapshots& snapshots = c.profile.snapshots;
  const raft::Index durable = cores_[member].durable(), snapshot = cores_[member].snapshot().index;
  raft::Index tail = durable - std::min(snapshot, durable);
  if (snapshots.entries > 0) tail = std::min(tail, snapshots.entries);
  if (snapshots.entries == 0 && snapshots.period > 0ns && c.group.arrival_interval > 0ns)
    tail = std::min<raft::Index>(tail, static_cast<std::uint64_t>(snapshots.period / c.group.arrival_interval) * c.group.arrival_entries);
  const double kept = streams_.of(key_ + member, Purpose::bit_rot).uniform({0, seats_[member].epoch});
  cores_[member].lose_after(durable - tail + static_cast<raft::Index>(kept * static_cast<double>(tail)));
}

// It is back without the end of its log. Where heartbeats do not look at logs, a new connection has to: else the leader learns it with the
// next entry only.
void Group::admit_what_is_lost(const Context& c, raft::Member member) {
  if (c.profile.heartbeat_checks_log) return;
  for (raft::Member leader = 0; leader < c.group.members; ++leader)
    if (has(around_.alive, leader)) cores_[leader].readmit(now(), member);
}

// It belongs to the group from now on, and knows nothing.
void Group::begin_empty(const Context& c, raft::Member member) {
  note_committed(member);
  disks_.failed = true;
  disks_.waiting.erase(member);
  disks_.contradict.erase(member);
  disks_.removal.who.erase(member);  // If it loses its disk again, it must be removed again.
  disks_.behind.insert(member);
  disks_.emptied.insert(member);
  around_.alive = around_.alive | only(member);
  renew_draws();
  cores_[member].restart(now(), tick_phase(c, member), c.out, raft::Disk::empty);
  // The others' configuration says who decides, not the one that it began with long ago.
  if (cores_[member].configuration() != roster_.configuration) cores_[member].begin_with_snapshot(0, 0, roster_.configuration);
  arm(member, c.out.deadline);
  note_role(member);
  // A newcomer has a new member ID, so late messages from the old member must not count for it.
  if (!c.profile.match_may_fall) mail_.lose_all_from(member);
  for (raft::Member leader = 0; leader < c.group.members; ++leader) {
    if (!has(around_.alive, leader) || cores_[leader].role() != raft::Role::leader) continue;
    if (!c.profile.match_may_fall) cores_[leader].readmit(now(), member);
    if (has(around_.running(), leader)) take_snapshot(c, leader);
  }
}

// What an empty member lacks has long been dropped from real logs, so it is sent a snapshot.
void Group::take_snapshot(const Context& c, raft::Member leader) {
  step(c, leader, raft::TakeSnapshot{c.plan.options.clusters[c.group.cluster].state_bytes});
}

// A chunk that is still being sent is not sent again beside itself.
void Group::send_snapshot(const Context& c, const raft::Message& message, std::size_t channel, Duration delay) {
  if (disks_.snapshot_arrival.empty()) disks_.snapshot_arrival.assign(channels_.size(), long_ago);
  Instant& last = disks_.snapshot_arrival[channel];
  if (last > now()) return;
  const Link& link = c.plan.link(c.group, message.from, message.to);
  const double rate = c.plan.options.clusters[c.group.cluster].start.costs.transfer_rate(2 * seconds(link.delay.at(0.5)), link.bytes_per_s);
  last = now() + delay + from_seconds(static_cast<double>(message.bytes) / rate);
  // It may arrive together with a heartbeat: after it.
  push(last, sim::Class::durable, message.to, static_cast<raft::Member>(message.from + 1), Event::arrival, mail_.send(message, seats_[message.to].epoch));
}

// The old members are removed by an entry of the log: whoever has acknowledged it votes for nobody who lacks it, whatever the old ones had
// promised. Asked for at a heartbeat, and looked at with the next ones.
void Group::let_newcomers_in(const Context& c, raft::Member leader) {
  Removal& removal = disks_.removal;
  const raft::Core& core = cores_[leader];
  const auto who = disks_.waiting & configuration().members();
  if (core.role() != raft::Role::leader || who == 0) return;
  if (removal.by != leader || removal.term != core.term() || who - removal.who != 0) {
    const raft::Index last = core.log().last_index();
    step(c, leader, raft::Propose{1, 0});
    if (core.log().last_index() > last) removal = Removal{leader, core.term(), core.log().last_index(), who};
    return;
  }
  if (core.commit() < removal.index) return;
  removal = Removal{};
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(who, m) && has(disks_.there, m) && around_.both_ways(leader, m)) begin_empty(c, m);
  look(c);
}

// A leader that has fallen silent looks at nothing until somebody asks it for something.
void Group::ask_the_silent(const Context& c) {
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(around_.running(), m) && cores_[m].role() == raft::Role::leader && cores_[m].quiescent()) {
      change_members(c, m);
      let_newcomers_in(c, m);
    }
}

// A forced group whose voters lose their quorum's disks is forced again, or begins anew if no voter has data.
void Group::restore_a_lost_majority(const Context& c) {
  if (forced_.on) {
    const MemberSet left = voters_with_data();
    if (c.profile.match_may_fall || quorum::has_quorum(left, roster_.configuration)) return;
    if (left != 0) {
      if ((disks_.waiting & roster_.configuration.voters()) == 0) return;  // People act when a lost voter is back.
      disks_.removal = Removal{};
      forced_ = {.on = true, .untold = left};
      roster_.configuration = configuration_of(c.group, {left, left});
      roster_.term = 0;
      for (raft::Member m = 0; m < c.group.members; ++m)
        if (has(left & around_.alive, m)) tell_forced(c, m);
      return;
    }
    if (!quorum::has_quorum(roster_.ready, roster_.intended.voters)) return;
    begin_as_intended(c);
    for (raft::Member m = 0; m < c.group.members; ++m)
      if (!has(disks_.waiting, m)) empty(c, m);
  }
  const auto whole = configuration().voters() - (without_data(c, around_) | disks_.waiting | roster_.outside);
  if (quorum::has_quorum(whole, configuration()) || !quorum::has_quorum(disks_.there, configuration())) return;
  raft::Member best = raft::nobody;
  const auto survivors = whole - disks_.emptied;
  if (survivors != 0 && (survivors & around_.running()) == 0) return;  // Whoever still holds data is waited for.
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (has(survivors & around_.running(), m) &&
        (best == raft::nobody || cores_[best].log().up_to_date(cores_[m].log().last_index(), cores_[m].log().last_term())))
      best = m;
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(disks_.waiting, m) || !has(disks_.there, m)) continue;
    begin_empty(c, m);
    if (best == raft::nobody) continue;
    cores_[m].restore_from(cores_[best]);
    disks_.emptied.erase(m);
    disks_.behind.erase(m);
    cores_[m].restart(now(), tick_phase(c, m), c.out);
    arm(m, c.out.deadline);
    note_role(m);
  }
}

// Terms begin anew as on an empty disk; the log begins with the backup. Entries come evenly, so that the time since then says how many there were: more
// than there were, where the group was down for a part of it; fewer in a group that has kept its data and went on until all were stopped.
void Group::restore_backup(const Plan& plan, Instant t, Duration since_backup, std::uint16_t cause, raft::Output& scratch) {
  const Context c = context(plan, scratch);
  if (forgotten_by(t)) forget(c);
  tell(c);
  run_until(c, t);
  note_cause(cause);
  const Duration interval = c.group.arrival_interval;
  const raft::Index since = interval > 0ns ? static_cast<raft::Index>(since_backup / interval) * c.group.arrival_entries : 0;
  const raft::Index lost = std::min(disks_.committed, std::max<raft::Index>(1, since));  // Without load a leader's own entry.
  count_loss(lost);
  disks_.wiped = false;
  begin_as_intended(c);
  disks_.committed -= lost;
  disks_.committed_term = 0;
  disks_.removal = Removal{};
  renew_draws();
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (has(roster_.outside, m)) continue;
    if (has(disks_.waiting, m)) begin_empty(c, m);
    disks_.emptied.erase(m);
    disks_.behind.erase(m);
    cores_[m].begin_with_snapshot(disks_.committed, 0, configuration());
    cores_[m].restart(now(), tick_phase(c, m), c.out);
    arm(m, c.out.deadline);
    note_role(m);
  }
  look(c);
}

// A leader has taken a step, and what it was before that.
void Group::look_at_disks(const Context& c, raft::Member stepped, Office before) {
  const raft::Core& core = cores_[stepped];
  if (core.role() != raft::Role::leader) return;
  if (!before.led) disks_.leader = stepped;
  if (flushes_late(c) && disks_.leader == stepped) note_written(c, stepped);
  if (!disks_.failed) return;
  // A leader that others have left behind may hear late that it has committed, and lacks what came after it by right.
  const bool newest = std::all_of(cores_.begin(), cores_.end(), [&](const raft::Core& other) {
    return other.term() <= core.term() || !has(around_.alive, static_cast<raft::Member>(&other - cores_.data()));
  });
  if (!before.committed && core.committed_in_term() && newest) {
    look_for_loss(c, stepped);
    if (core.configuration() != roster_.configuration) roster_.moves = true;  // Changes of members can be among what is lost.
  }
  if (!before.led) {
    // A new leader proposes the removal again, because term numbers repeat after all disks were lost.
    if (disks_.removal.by == stepped) disks_.removal = Removal{};
    disks_.behind.erase(stepped);
    disks_.emptied.erase(stepped);
    if (disks_.emptied != 0) take_snapshot(c, stepped);
    look(c);
  }
  if ((disks_.behind & around_.alive) != 0 && core.committed_in_term()) {
    const MemberSet were = disks_.behind;
    for (raft::Member m = 0; m < c.group.members; ++m) {
      if (m == stepped || !has(were, m) || core.progress(m).pending_snapshot != 0 || core.progress(m).match < core.commit()) continue;
      if (cores_[m].durable() < core.commit()) continue;  // The leader knows of what it held before.
      disks_.behind.erase(m);
      disks_.emptied.erase(m);
    }
    if (were != disks_.behind) look(c);
  }
}

// --- What was committed and is lost ---

void Group::note_committed(raft::Member member) {
  if (has(disks_.waiting | disks_.contradict | roster_.outside, member) || cores_[member].commit() <= disks_.committed) return;
  disks_.committed = cores_[member].commit();
  disks_.committed_term = cores_[member].log().term_at(disks_.committed);
}

void Group::count_loss(std::uint64_t entries) {
  if (entries == 0) return;
  ledger_.note_data_loss(now(), cause_, entries);
  roster_.intact = {};
}

// Its process ends where it stands: what it holds has been decided otherwise (etcd log.go, maybeAppend: panics), and its operator empties its disk.
void Group::empty(const Context& c, raft::Member member) {
  if (has(roster_.outside, member)) return;
  if (!has(around_.alive, member)) {
    disks_.contradict.insert(member);
    return;
  }
  crash(member);
  begin_empty(c, member);
}

// Does a leader that commits for the first time hold everything that ever was? Whoever holds what it lacks cannot follow it.
void Group::look_for_loss(const Context& c, raft::Member leader) {
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (m != leader) note_committed(m);
  const raft::Log& log = cores_[leader].log();
  const raft::Index committed = disks_.committed;
  const bool was_wiped = std::exchange(disks_.wiped, false);
  if (committed <= log.base() || log.matches(committed, disks_.committed_term)) {
    // Without load, a log that began anew can have the same indices and terms as the lost one.
    if (was_wiped && c.group.arrival_interval == 0ns) count_loss(1);
    return;
  }
  raft::Index held = std::max(log.base(), log.last_not_above(committed, disks_.committed_term));
  if (held == committed) --held;  // It holds another entry there.
  count_loss(committed - held);
  for (raft::Member m = 0; m < c.group.members; ++m)
    if (m != leader && !has(disks_.waiting, m) && (cores_[m].commit() > held || cores_[m].log().base() > held)) empty(c, m);
  disks_.committed = held;
  disks_.committed_term = log.term_at(held);
}

// Does this message name another entry than its receiver knows to be committed? The two would exchange refusals without end.
bool Group::contradicts(const raft::Message& message) const {
  const raft::Log& log = cores_[message.to].log();
  const raft::Index commit = cores_[message.to].commit();
  raft::Index before = message.index;
  const auto replaces = [&](raft::Term term, std::uint64_t entries) {
    const raft::Index end = before + entries, from = std::max(before, log.base());
    if (entries > 0 && before < log.base()) {  // Of a snapshot only the last term is known: no earlier entry has a later one.
      const raft::Term last = log.term_at(log.base());
      if (end >= log.base() ? term != last : term > last) return true;
    }
    before = end;
    if (end <= log.base()) return false;
    const std::uint64_t same = log.held(from + 1, end - from, term);
    return same < end - from && from + same < commit;
  };
  if (message.kind != raft::Kind::append) return false;
  if (message.index >= log.base() && message.index <= commit && !log.matches(message.index, message.log_term)) return true;
  if (replaces(message.entries_term, message.entries)) return true;
  for (std::uint8_t i = 0; i < message.more_runs; ++i)
    if (replaces(message.more[i].term, message.more[i].count)) return true;
  return false;
}

// What a voter forgot may have elected a second leader in a term, or one that lacks what others took for committed.
void Group::refuse_contradiction(const Context& c, std::uint32_t number) {
  using raft::Kind;
  const raft::Kind kind = mail_.brief(number).kind;
  if (kind != Kind::heartbeat && kind != Kind::append && kind != Kind::snapshot) return;
  const raft::Message message = mail_.message(number);
  const raft::Core& receiver = cores_[message.to];
  if (message.term < receiver.term()) return;
  const bool second_leader = receiver.role() == raft::Role::leader && receiver.term() == message.term;
  if (!second_leader && !contradicts(message)) return;
  if (second_leader) {
    note_committed(message.to);
    raft::Index kept = receiver.commit();
    while (kept > 0 && receiver.log().term_at(kept) == receiver.term()) --kept;
    count_loss(receiver.commit() - kept);
  }
  empty(c, message.to);
  look(c);
}

void Group::add_disks_to(Hash& hash) const {
  if (disks_.failed) {
    hash.add(static_cast<std::uint64_t>(disks_.waiting) << 32 | static_cast<std::uint64_t>(disks_.behind) << 16 | disks_.contradict);
    hash.add(ledger_.data_losses().size());
  }
  if (roster_.moves || !has_all_seats_voting()) {
    const quorum::Configuration& present = roster_.configuration;
    hash.add(static_cast<std::uint64_t>(present.incoming) << 32 | static_cast<std::uint64_t>(present.outgoing) << 16 | present.learners);
    hash.add(static_cast<std::uint64_t>(roster_.outside) << 32 | static_cast<std::uint64_t>(roster_.intact) << 16 | forced_.untold);
    hash.add(roster_.moves);
  }
  for (const auto& stuck : disks_.stuck) hash.add(stuck.size());
  for (const Instant arrival : disks_.snapshot_arrival) hash.add(arrival >= now() ? arrival : long_ago);
  if (!disks_.written.empty()) hash.add(disks_.written.by(now() - disks_.flush_delay));
}

}  // namespace nines::world
