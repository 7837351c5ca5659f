// Quiet time costs nothing: when a group is calm, and the jump over a calm stretch. After a jump the look-back window is run by the same core
// on the same keyed draws, and what the jump had to assume is forgotten within it.
#include <algorithm>
#include <utility>

#include "models/topology/delay.hpp"
#include "models/world/group.hpp"

namespace nines::world {

void Group::work_out_quiet(const Context& c) {
  const Pace pace = pace_of(c.plan, c.group, around_);
  quiet_ = quiet_at(pace, c.profile, c.group);
  quiet_.lasts = quiet_.lasts && pace.links_keep_up;
  rest_ = {};
  lossy_ = false;
  for (std::size_t channel = 0; channel < channels_.size(); ++channel)
    lossy_ = lossy_ || (channel / c.group.members != channel % c.group.members && loss_between(c, channel) > 0);
  if (around_.hung != 0) {
    // The answer to each heartbeat may bring on a whole batch, which has to arrive before the next heartbeat.
    for (const std::uint16_t link : c.group.links)
      quiet_.lasts = quiet_.lasts && c.plan.links[link].transmission(c.profile.append_batch_bytes) + 2 * quiet_.lag < c.profile.heartbeat;
    quiet_.window += 2 * c.profile.heartbeat;
  }
  if (around_.slow_disks.empty()) return;
  // Writes that outlast the time between proposals overlap, and their end is no function of time.
  if (c.group.arrival_interval > 0ns && pace.flush >= c.group.arrival_interval) quiet_.lasts = false;
  // A leader that flushes in series waits for a follower's write, the end of its own last one, and the next.
  quiet_.window += 4 * *std::max_element(around_.slow_disks.begin(), around_.slow_disks.end());
}

// Members that hear `leader`, while nothing passes from them to it.
MemberSet Group::unheard_by(raft::Member leader) const {
  MemberSet unheard;
  for (raft::Member m = 0; m < cores_.size(); ++m)
    if (m != leader && has(around_.running(), m) && has(around_.reaches[leader], m) && !has(around_.reaches[m], leader)) unheard.insert(m);
  return unheard;
}

// Followers of `leader` that answer it while their disks hang.
MemberSet Group::stuck_behind(raft::Member leader) const {
  MemberSet stuck;
  for (raft::Member m = 0; m < cores_.size() && around_.hung != 0; ++m)
    if (m != leader && has(around_.running() & around_.hung, m) && around_.both_ways(leader, m)) stuck.insert(m);
  return stuck;
}

Group::Receivers Group::receivers_of(const Context& c, raft::Member leader) const {
  Receivers receivers;
  if (disks_.snapshot_arrival.empty() || lossy_ || around_.hung != 0 || writer_ != leader) return receivers;
  if (c.profile.replication == raft::Replication::pull || c.profile.quiesce_after > 0ns) return receivers;
  for (raft::Member m = 0; m < cores_.size(); ++m) {
    const Instant arrival = disks_.snapshot_arrival[leader * cores_.size() + m];
    if (arrival <= now() || !has(around_.running(), m) || !around_.both_ways(leader, m)) continue;
    receivers.members.insert(m);
    receivers.until = std::min(receivers.until, arrival);
  }
  return receivers;
}

// Only if the members whose disks work are a quorum, and the leader does not wait for its own.
bool Group::sleeps_with_hung_disks(const Context& c, raft::Member leader, MemberSet live) const {
  const raft::Profile& profile = c.profile;
  if (lossy_ || forced_.on || writer_ != leader || profile.replication == raft::Replication::pull || !profile.flush.follower_before_ack) return false;
  if (has(around_.hung, leader) && (profile.hung_disk_stops_heartbeats || profile.flush.leader_before_commit)) return false;
  return profile.quiesce_after == 0ns && quorum::has_quorum(live - around_.hung, cores_[leader].configuration());
}

// The member that can write, or else the newest leader.
raft::Member Group::present_leader() const { return writer_ != raft::nobody ? writer_ : proposer(); }

// The leader of a calm group, or nobody. Members may stand apart and poll in vain, and others may hear the leader without being heard.
// A leader that never steps down may also be calm without a quorum: it appends what is proposed, and commits nothing.
raft::Member Group::calm_leader(const Context& c, MemberSet& apart) const {
  const raft::Member leader = present_leader();
  if (leader == raft::nobody) return raft::nobody;
  const MemberSet receivers = receivers_of(c, leader).members;
  if (!disks_settled(receivers) || !settled_in(c)) return raft::nobody;
  if (writer_ == raft::nobody ? c.profile.check_quorum.window > 0ns || forced_.on || lossy_ : !ledger_.writable()) return raft::nobody;
  const raft::Core& lead = cores_[leader];
  const bool loaded = c.group.arrival_interval > 0ns;
  const MemberSet unheard = unheard_by(leader), stuck = stuck_behind(leader) | receivers;
  if (unheard != 0 && lossy_) return raft::nobody;
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (!has(around_.alive, m) || m == leader) continue;
    if (awaits_news(m)) return raft::nobody;
    if (has(unheard, m)) {
      if (!cores_[m].listens_calmly(lead, now(), now() + quiet_.most_delay)) return raft::nobody;
      continue;
    }
    // Somebody who runs but cannot follow campaigns, and its messages may get in.
    if (has(around_.paused, m) || !around_.both_ways(leader, m)) {
      if (!has(around_.paused, m) && !stands_apart(c, m, leader)) return raft::nobody;
      apart.insert(m);
      continue;
    }
    // The first contact after now comes with the heartbeat that has just been sent, or with the next if this one waits for an append.
    const Instant next_contact = now() + quiet_.most_delay + (loaded && c.profile.heartbeat_only_when_idle ? c.profile.heartbeat + quiet_.lag : 0ns);
    const bool is_calm = has(receivers, m) ? cores_[m].receives_calmly(lead, next_contact)
                         : has(stuck, m)   ? cores_[m].waits_calmly(lead, now(), next_contact, loaded)
                                           : cores_[m].follows_calmly(lead, next_contact);
    if (!is_calm) return raft::nobody;
  }
  if (!links_settled(c, leader, apart)) return raft::nobody;
  const auto live = around_.alive - (apart | unheard | stuck);
  if (around_.hung != 0 && !sleeps_with_hung_disks(c, leader, live)) return raft::nobody;
  if (writer_ == raft::nobody && quorum::has_quorum(live, lead.configuration())) return raft::nobody;
  if (receivers != 0 && !quorum::has_quorum(live, lead.configuration())) return raft::nobody;
  if (!lead.leads_calmly(now(), live, loaded, receivers) || lead.may_fall_silent(loaded ? next_arrival_ - c.group.arrival_interval : never, live))
    return raft::nobody;
  // Whatever is sent to somebody who stands still waits there. Once taken for gone it is sent heartbeats only, which wait as one; the last may be late.
  if (lossy_ && around_.paused != 0) return raft::nobody;
  if (loaded && around_.paused != 0 && lead.gone_by(all_of(raft::max_members) - around_.paused) != long_ago) return raft::nobody;
  std::array<std::uint32_t, raft::max_members> on_the_way{};  // Appends to each member, and their answers.
  const bool pulls = c.profile.replication == raft::Replication::pull;
  MemberSet turns = only(leader);                                           // pull: of whom one fetch, or its answer, is under way.
  if (pulls && lead.deadline() - now() <= quiet_.lag) return raft::nobody;  // This one was late, and the next will find no fetch.
  // Is the append up to `slot` so late that its answer, yet to be sent, is not among those that are looked at for losses?
  const auto answer_is_overlooked = [&](raft::Index slot) {
    return lossy_ && slot <= lead.log().last_index() &&
           static_cast<std::int64_t>((lead.log().last_index() - slot) / c.group.arrival_entries) * c.group.arrival_interval > quiet_.lag;
  };
  for (const Pending event : loop_.pending()) {
    if (event.kind() == Event::alarm || event.kind() == Event::proposal || event.kind() == Event::gossip) continue;
    if (event.kind() == Event::serve) return raft::nobody;
    const std::uint32_t index = event.index();
    if (event.kind() == Event::durable) {
      const Mail::Write& write = mail_.write(index);
      if (!loaded || has(apart | unheard | receivers | around_.hung, write.writer)) return raft::nobody;
      for (std::uint32_t w = write.waiting; w != Mail::none; w = mail_.after(w)) {
        if (mail_.brief(w).entries > 0) ++on_the_way[write.writer];
        if (mail_.brief(w).kind == raft::Kind::append_ack && answer_is_overlooked(mail_.brief(w).slot)) return raft::nobody;
        if (mail_.brief(w).kind != raft::Kind::fetch) continue;
        if (has(turns, write.writer)) return raft::nobody;
        turns.insert(write.writer);
      }
      continue;
    }
    const raft::Brief& m = mail_.brief(index);
    if (m.kind == raft::Kind::snapshot && m.from == leader && has(receivers, m.to) && event.at() == disks_.snapshot_arrival[leader * cores_.size() + m.to])
      continue;
    // What was delayed by a degradation that is over still holds up its connection.
    if (event.at() > now() + quiet_.most_delay) return raft::nobody;
    if (has(apart, m.from) || has(apart, m.to)) {
      // What was under way when they were cut off has yet to arrive.
      if (!is_poll(m) && !(m.kind == raft::Kind::heartbeat && has(around_.paused, m.to))) return raft::nobody;
      continue;
    }
    // Over a far link such an answer is always on its way. It tells the leader only that the snapshot is still missing.
    if (m.kind == raft::Kind::heartbeat_ack && has(receivers, m.from) && m.to == leader && m.term == lead.term() && m.reject == c.profile.heartbeat_checks_log)
      continue;
    if (has(unheard | stuck, m.from) || (has(unheard | stuck, m.to) && m.kind != raft::Kind::heartbeat)) return raft::nobody;
    const bool routine = m.kind == raft::Kind::heartbeat || m.kind == raft::Kind::heartbeat_ack ||
                         (loaded && (m.kind == raft::Kind::append || m.kind == raft::Kind::append_ack)) ||
                         (pulls && ((m.kind == raft::Kind::append && (loaded || m.entries == 0)) || (loaded && m.kind == raft::Kind::fetch)));
    if (pulls && (m.kind == raft::Kind::append || m.kind == raft::Kind::fetch)) {
      const raft::Member follower = m.kind == raft::Kind::append ? m.to : m.from;
      if (m.round != cores_[follower].fetch_round() || has(turns, follower)) return raft::nobody;
      turns.insert(follower);
    }
    // And what waited behind it is answered later than what is looked at for losses.
    if (m.kind == raft::Kind::heartbeat && now() - lead.beat_time(m.slot) > quiet_.most_delay) return raft::nobody;
    if (m.kind == raft::Kind::append && answer_is_overlooked(m.slot)) return raft::nobody;
    if (m.kind == raft::Kind::append && m.entries > 0) ++on_the_way[m.to];
    if (m.kind == raft::Kind::append_ack && m.entries > 0) ++on_the_way[m.from];
    if (!routine || m.term != lead.term() || m.reject || (m.from != leader && m.to != leader) || !has(around_.alive, m.from)) return raft::nobody;
  }
  // What a fault swallowed is still counted as in flight, and its effect is yet to come.
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (m == leader || !has(live, m)) continue;
    if (pulls ? !has(turns, m) && !lead.progress(m).fetching : on_the_way[m] != lead.progress(m).in_flight) return raft::nobody;
  }
  return leader;
}

void Group::jump_before(const Context& c, Instant t) {
  if (lossy_ && now() < rest_.before && t == rest_.wanted && rest_.at <= now()) return;  // There is no other rest.
  MemberSet apart;
  const raft::Member leader = calm_leader(c, apart);
  if (leader != raft::nobody) jump_before(c, leader, apart, t);
}

void Group::jump_before(const Context& c, raft::Member leader, MemberSet apart, Instant t) {
  const Receivers receivers = receivers_of(c, leader);
  const Instant to = lossy_ ? rest_before(c, leader, t) : std::min(t, receivers.until) - quiet_.window;
  if (to - now() <= c.profile.heartbeat) return;
  // Under load a member that is not there must have been taken for gone by then: what it is sent before that is no function of time.
  if (c.group.arrival_interval > 0ns && cores_[leader].last_beat_by(to) <= cores_[leader].gone_by(around_.alive - (apart | unheard_by(leader))))
    return;
  jump(c, leader, apart, receivers.members, to);
}

void Group::jump(const Context& c, raft::Member leader, MemberSet apart, MemberSet receivers, Instant to) {
  raft::Core::Jump jump;
  jump.to = to;
  const MemberSet unheard = unheard_by(leader);
  const MemberSet stuck = stuck_behind(leader) | receivers;
  jump.live = around_.alive - (apart | unheard | stuck);
  jump.edge = edge_;
  // The last heartbeat arrived no sooner than it was sent; one that waited for an append had contact through that.
  jump.contact = cores_[leader].last_beat_by(to) - (c.group.arrival_interval > 0ns && c.profile.heartbeat_only_when_idle ? quiet_.lag : 0ns);
  const Duration interval = c.group.arrival_interval;
  if (interval > 0ns) {
    const std::uint64_t arrivals = next_arrival_ > to ? 0 : static_cast<std::uint64_t>((to - next_arrival_) / interval) + 1;
    jump.arrivals = (arrivals - static_cast<std::uint64_t>(std::exchange(missed_, 0))) * c.group.arrival_entries;
    jump.bytes_each = c.group.arrival_bytes;
    // Answers that are still on the way are made up for by the next proposals, so only where those come soon can they be left out.
    if (4 * interval < quiet_.window) jump.unacked = (static_cast<std::uint64_t>(quiet_.lag / interval) + 1) * c.group.arrival_entries;
    next_arrival_ += static_cast<std::int64_t>(arrivals) * interval;
    jump.last_arrival = next_arrival_ - interval;
  }
  forgetful_ = false;
  ++wakes_;
  calm_time_ += to - now();
  if (apart == 0 && around_.hung == 0 && receivers == 0) {
    loop_.clear();
    mail_.clear();
  } else {
    clear_queue_but_for(apart, receivers);
    skip_rounds(c, apart, leader, to);
  }
  loop_.set_now(to);
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (has(apart, m)) continue;
    if (!news_.empty()) news_[m] = News{};
    seats_[m].alarm.forget();
    seats_[m].last_flush = long_ago;
    for (raft::Member other = 0; other < c.group.members; ++other)
      if (!has(apart, other)) channels_[static_cast<std::size_t>(m) * c.group.members + other].last_arrival = long_ago;
  }
  cores_[leader].keep_hearing(stuck, jump);
  cores_[leader].jump_as_leader(jump);
  if (has(around_.hung, leader) && jump.arrivals > 0) {  // Its last write waits for the disk.
    const raft::Core& core = cores_[leader];
    const raft::Durable last{core.term(), core.voted_for(), core.log().last_index(), core.term()};
    const std::uint32_t write = mail_.write(last, leader, seats_[leader].epoch, std::array<raft::Message, 0>{});
    hold_write(Pending(now(), sim::make_rank(sim::Class::durable, partition_.value, leader, 0), Event::durable, write));
  }
  if (flushes_late(c) && disks_.leader == leader && jump.arrivals > 0)
    disks_.written.add({jump.last_arrival - static_cast<std::int64_t>(jump.arrivals / c.group.arrival_entries - 1) * interval, interval,
                        jump.arrivals / c.group.arrival_entries, cores_[leader].log().last_index(), c.group.arrival_entries},
                       now() - c.profile.flush.delay);
  arm(leader, cores_[leader].deadline());
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (m == leader || !has(jump.live | unheard | stuck, m)) continue;
    has(unheard | stuck, m) ? cores_[m].jump_as_listener(jump) : cores_[m].jump_as_follower(cores_[leader], jump);
    arm(m, cores_[m].deadline());
  }
  if (interval > 0ns) push(next_arrival_, sim::Class::arrival, 15, 15, Event::proposal, 0);
  if (apart != 0) catch_up(c, leader);
}

}  // namespace nines::world
