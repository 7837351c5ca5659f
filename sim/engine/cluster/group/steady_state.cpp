#include "sim/engine/cluster/group/steady_state.hpp"

#include <algorithm>
#include <array>

#include "sim/engine/cluster/group/isolation.hpp"

namespace nines::world::parts {
namespace {

using raft::Kind;

// Sorts the live members by their links and disks. It does not check that they behave accordingly.
SteadyState classify(const Context& c, const View& view, raft::Member leader) {
  const Environment& environment = view.environment;
  const bool may_sleep_in_transfer = !view.connections.is_lossy() && environment.hung == 0 && view.observer.writer() == leader &&
                                     !c.followers_fetch() && c.profile.quiesce_after <= 0ns;
  SteadyState state{.leader = leader};
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (m == leader || !has(environment.alive, m)) continue;
    if (has(environment.paused, m) || !has(environment.reaches[leader], m)) {
      state.isolated.insert(m);
    } else if (!has(environment.reaches[m], leader)) {
      state.unheard.insert(m);
    } else if (has(environment.hung, m)) {
      state.lagging.insert(m);
    } else if (const Instant chunk = view.connections.chunk_arrival(leader, m); chunk > view.now() && may_sleep_in_transfer) {
      state.lagging.insert(m);
      state.receivers.insert(m);
      state.until = std::min(state.until, chunk);
    }
  }
  state.replicating = environment.alive - (state.isolated | state.unheard | state.lagging);
  return state;
}

// The members that cannot catch up during a jump: they wait for a chunk of a snapshot,
// or are cut off and have not acknowledged or kept what is committed.
MemberSet staying_behind(const View& view, const SteadyState& state) {
  MemberSet members = state.receivers;
  const raft::Core& leader = view.cores[state.leader];
  for (raft::Member m = 0; m < view.cores.size(); ++m)
    if (has(state.isolated, m) && std::min(leader.progress(m).match, view.cores[m].log().last_index()) < leader.commit()) members.insert(m);
  return members;
}

bool are_parts_settled(const Context& c, const View& view, const SteadyState& state) {
  if (!view.recovery.is_settled(view.environment, staying_behind(view, state)) || !view.storage.is_settled(view.now())) return false;
  const raft::Member writer = view.observer.writer();
  const bool may_change_members = writer != raft::nobody && view.membership.is_changing();
  if (may_change_members && !view.membership.is_settled(c, view.cores[writer].configuration(), view.health())) return false;
  return view.connections.is_settled(c, view.environment, state.isolated | only(state.leader), view.now());
}

bool are_followers_steady(const Context& c, const View& view, const Quiet& bounds, const SteadyState& state) {
  const Instant now = view.now();
  const raft::Core& leader = view.cores[state.leader];
  // The next contact is the heartbeat that has just been sent, or the one after it if heartbeats wait for appends.
  const bool heartbeats_wait = c.is_loaded() && c.profile.heartbeat_only_when_idle;
  const Instant contact = now + bounds.most_delay + (heartbeats_wait ? c.profile.heartbeat + bounds.lag : 0ns);
  const auto is_steady = [&](raft::Member m) {
    const raft::Core& core = view.cores[m];
    if (has(state.isolated, m)) return has(view.environment.paused, m) || is_isolated(c, view, m, state.leader);
    if (!has(leader.configuration().members(), m)) return false;  // A removed member may still run, but it gets no heartbeats.
    if (has(state.unheard, m)) return core.listens_calmly(leader, now, now + bounds.most_delay);
    if (has(state.receivers, m)) return core.receives_calmly(leader, contact);
    if (has(state.lagging, m)) return core.waits_calmly(leader, now, contact, c.is_loaded());
    return core.follows_calmly(leader, contact);
  };
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (m == state.leader || !has(view.environment.alive, m)) continue;
    if (view.gossip.is_pending(view.environment, view.cores, m) || !is_steady(m)) return false;
  }
  return true;
}

// A jump is exact beside hung disks only if the other members are a quorum, and the leader does not wait for its own.
bool is_steady_with_hung_disks(const Context& c, const View& view, const SteadyState& state) {
  const raft::Profile& profile = c.profile;
  if (view.connections.is_lossy() || view.membership.is_forced() || view.observer.writer() != state.leader) return false;
  if (c.followers_fetch() || !profile.flush.follower_before_ack || profile.quiesce_after != 0ns) return false;
  const bool leader_waits = profile.hung_disk_stops_heartbeats || profile.flush.leader_before_commit;
  if (leader_waits && has(view.environment.hung, state.leader)) return false;
  return quorum::has_quorum(state.replicating - view.environment.hung, view.cores[state.leader].configuration());
}

bool is_leader_steady(const Context& c, const View& view, const Quiet& bounds, const SteadyState& state) {
  const Environment& environment = view.environment;
  const raft::Core& leader = view.cores[state.leader];
  const bool can_commit = quorum::has_quorum(state.replicating, leader.configuration());
  if (view.observer.writer() == raft::nobody) {
    const bool may_step_down = c.profile.check_quorum.window > 0ns;
    if (can_commit || may_step_down || view.membership.is_forced() || view.connections.is_lossy()) return false;
  } else if (!view.observer.ledger().writable()) {
    return false;
  }
  if (environment.hung != 0 && !is_steady_with_hung_disks(c, view, state)) return false;
  if (state.receivers != 0 && !can_commit) return false;
  if (!leader.leads_calmly(view.now(), state.replicating, c.is_loaded(), state.receivers)) return false;
  const Instant last_proposal = c.is_loaded() ? view.load.next_proposal() - c.group.arrival_interval : never;
  if (leader.may_fall_silent(last_proposal, state.replicating)) return false;
  // Messages to a paused member are held. Once the leader considers it gone, it sends only heartbeats, of which the last
  // one is held. With lost packets, that one may be late.
  if (view.connections.is_lossy() && (environment.paused != 0 || state.unheard != 0)) return false;
  const bool appends_to_paused = c.is_loaded() && environment.paused != 0 && leader.gone_by(all_of(raft::max_members) - environment.paused) != long_ago;
  const bool misses_next_fetch = c.followers_fetch() && leader.deadline() - view.now() <= bounds.lag;
  return !appends_to_paused && !misses_next_fetch;
}

// Checks that the pending events are the usual exchange between the leader and its followers.
class TrafficCheck {
 public:
  TrafficCheck(const Context& c, const View& view, const Quiet& bounds, const SteadyState& state)
      : c_(c), view_(view), bounds_(bounds), state_(state), leader_(view.cores[state.leader]), fetching_(only(state.leader)) {}

  bool is_routine() {
    for (const Pending event : view_.queue.loop().pending()) {
      if (event.kind() == Event::serve) return false;
      if (event.kind() == Event::durable && !admit_write(view_.queue.mail().write(event.index()))) return false;
      if (event.kind() == Event::arrival && !admit_message(event.at(), view_.queue.mail().brief(event.index()))) return false;
    }
    // The leader still counts an append as in flight that a fault has dropped. The effect of that is yet to come.
    for (raft::Member m = 0; m < c_.group.members; ++m) {
      if (m == state_.leader || !has(state_.replicating, m)) continue;
      const raft::Progress& progress = leader_.progress(m);
      if (c_.followers_fetch() ? !has(fetching_, m) && !progress.fetching : in_flight_[m] != progress.in_flight) return false;
    }
    return true;
  }

 private:
  bool admit_write(const Mail::Write& write) {
    const MemberSet idle = state_.isolated | state_.unheard | state_.receivers | view_.environment.hung;
    if (!c_.is_loaded() || has(idle, write.writer)) return false;
    const Mail& mail = view_.queue.mail();
    for (std::uint32_t waiting = write.waiting; waiting != Mail::none; waiting = mail.after(waiting)) {
      const raft::Brief& answer = mail.brief(waiting);
      if (answer.entries > 0) ++in_flight_[write.writer];
      if (answer.kind == Kind::append_ack && is_missed_by_scan(answer.slot)) return false;
      if (answer.kind == Kind::fetch && !admit_fetch_of(write.writer)) return false;
    }
    return true;
  }

  bool admit_message(Instant arrival, const raft::Brief& m) {
    const raft::Member leader = state_.leader;
    const bool is_chunk = m.kind == Kind::snapshot && m.from == leader && has(state_.receivers, m.to);
    if (is_chunk && arrival == view_.connections.chunk_arrival(leader, m.to)) return true;
    // A message that an earlier fault has delayed still holds up its channel.
    if (arrival > view_.now() + bounds_.most_delay) return false;
    if (has(state_.isolated, m.from) || has(state_.isolated, m.to))
      return is_pre_vote(m) || (m.kind == Kind::heartbeat && has(view_.environment.paused, m.to));
    // Over a long link such an answer is always on its way. It tells the leader only that the snapshot is still missing.
    const bool is_receivers_answer = m.kind == Kind::heartbeat_ack && has(state_.receivers, m.from) && m.to == leader;
    if (is_receivers_answer && m.term == leader_.term() && m.reject == c_.profile.heartbeat_checks_log) return true;
    const MemberSet listeners = state_.unheard | state_.lagging;
    if (has(listeners, m.from) || (has(listeners, m.to) && m.kind != Kind::heartbeat)) return false;
    return admit_replication(m);
  }

  bool admit_replication(const raft::Brief& m) {
    if (!is_usual_kind(m) || m.term != leader_.term() || m.reject) return false;
    if ((m.from != state_.leader && m.to != state_.leader) || !has(view_.environment.alive, m.from)) return false;
    if (c_.followers_fetch() && (m.kind == Kind::append || m.kind == Kind::fetch)) {
      const raft::Member follower = m.kind == Kind::append ? m.to : m.from;
      if (m.round != view_.cores[follower].fetch_round() || !admit_fetch_of(follower)) return false;
    }
    // The answer to a message that is very late would come before the slots that the scan for lost packets begins with.
    if (m.kind == Kind::heartbeat && view_.now() - leader_.beat_time(m.slot) > bounds_.most_delay) return false;
    if (m.kind == Kind::append && is_missed_by_scan(m.slot)) return false;
    if (m.kind == Kind::append && m.entries > 0) ++in_flight_[m.to];
    if (m.kind == Kind::append_ack && m.entries > 0) ++in_flight_[m.from];
    return true;
  }

  bool is_usual_kind(const raft::Brief& m) const {
    switch (m.kind) {
      case Kind::heartbeat:
      case Kind::heartbeat_ack: return true;
      case Kind::append: return c_.is_loaded() || (c_.followers_fetch() && m.entries == 0);
      case Kind::append_ack: return c_.is_loaded();
      case Kind::fetch: return c_.is_loaded() && c_.followers_fetch();
      default: return false;
    }
  }

  // A follower has at most one fetch, or its answer, under way.
  bool admit_fetch_of(raft::Member follower) {
    const bool is_first = !has(fetching_, follower);
    fetching_.insert(follower);
    return is_first;
  }

  // Whether the append that ends at `index` is older than those that PacketLossScan reads.
  bool is_missed_by_scan(raft::Index index) const {
    const raft::Index last = leader_.log().last_index();
    if (!view_.connections.is_lossy() || index > last) return false;
    return static_cast<std::int64_t>((last - index) / c_.group.arrival_entries) * c_.group.arrival_interval > bounds_.lag;
  }

  const Context& c_;
  const View& view_;
  const Quiet& bounds_;
  const SteadyState& state_;
  const raft::Core& leader_;
  std::array<std::uint32_t, raft::max_members> in_flight_{};  // By follower: its appends and their answers.
  MemberSet fetching_;                                        // Followers that have a fetch or its answer under way.
};

}  // namespace

SteadyState find_steady_state(const Context& c, const View& view, const Quiet& bounds) {
  const raft::Member leader = view.present_leader();
  if (leader == raft::nobody) return {};
  const SteadyState state = classify(c, view, leader);
  const bool is_steady = are_parts_settled(c, view, state) && are_followers_steady(c, view, bounds, state) &&
                         is_leader_steady(c, view, bounds, state) && TrafficCheck(c, view, bounds, state).is_routine();
  return is_steady ? state : SteadyState{};
}

}  // namespace nines::world::parts
