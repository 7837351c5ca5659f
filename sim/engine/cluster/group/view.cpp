#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {

raft::Member View::leader_with_quorum() const {
  const MemberSet running = environment.running();
  const MemberSet blocked = blocked_by_disks();
  const MemberSet acknowledging = running - (blocked | recovery.behind());
  const bool needs_own_disk = profile().flush.leader_before_commit || profile().hung_disk_stops_heartbeats;
  const MemberSet candidates = running - membership.configuration().witnesses - (needs_own_disk ? blocked : MemberSet{});
  for (raft::Member leader = 0; leader < cores.size(); ++leader) {
    if (!has(candidates, leader) || !cores[leader].committed_in_term()) continue;
    MemberSet accepting;
    for (raft::Member m = 0; m < cores.size(); ++m) {
      if (!has(acknowledging, m) || cores[m].term() > cores[leader].term()) continue;
      if (environment.both_ways(leader, m) && !connections.is_stalled(leader, m, now())) accepting.insert(m);
    }
    if (quorum::has_quorum(accepting, cores[leader].configuration())) return leader;
  }
  return raft::nobody;
}

raft::Member View::newest_leader() const {
  const MemberSet candidates = MemberSet(environment.running()) - membership.configuration().witnesses;
  raft::Member newest = raft::nobody;
  for (raft::Member m = 0; m < cores.size(); ++m) {
    if (!has(candidates, m) || !cores[m].committed_in_term()) continue;
    if (newest == raft::nobody || cores[m].term() > cores[newest].term()) newest = m;
  }
  return newest;
}

bool View::has_highest_term(raft::Member member) const {
  for (raft::Member m = 0; m < cores.size(); ++m)
    if (has(environment.alive, m) && cores[m].term() > cores[member].term()) return false;
  return true;
}

bool View::is_preferred(const GroupPlan& group, raft::Member member) const {
  return cores[member].priority() == group.top_priority && has(membership.wanted().voters, member);
}

Ledger::Quorum View::quorum() const {
  const quorum::Configuration& configuration = membership.configuration();
  const bool all_vote = configuration == quorum::Configuration{.incoming = all_of(cores.size())};
  const auto is_quorum = [&](MemberSet members) {
    return all_vote ? quorum_among(environment, members, cores.size()) : quorum_among(environment, members, configuration);
  };
  if (!is_quorum(environment.alive)) return Ledger::Quorum::lost;
  const bool some_stall = (environment.paused | environment.hung) != 0;
  if (some_stall && !is_quorum(environment.running() - blocked_by_disks())) return Ledger::Quorum::standstill;
  if (recovery.behind() != 0 && !is_quorum(environment.alive - recovery.behind())) return Ledger::Quorum::without_data;
  return Ledger::Quorum::complete;
}

MemberSet View::blocked_by_disks() const {
  const raft::Flush& flush = profile().flush;
  return flush.follower_before_ack && flush.delay == 0ns ? environment.hung : Members{0};
}

Health View::health() const {
  Health health{.writer = observer.writer(), .running = environment.running(), .behind = recovery.behind()};
  for (raft::Member m = 0; m < cores.size() && health.writer != raft::nobody; ++m)
    if (has(membership.ready(), m) && environment.both_ways(health.writer, m)) health.within_reach.insert(m);
  const MemberSet connected = health.within_reach & health.running & membership.configuration().members();
  health.in_service = connected - (health.behind | blocked_by_disks());
  return health;
}

MemberSet View::with_valid_log() const { return all_of(cores.size()) - (recovery.waiting() | recovery.invalid() | membership.outside()); }

MemberSet View::voters_with_data() const {
  const MemberSet empty = recovery.without_data(profile(), environment) | recovery.emptied();
  return (membership.configuration().voters() & with_valid_log()) - empty;
}

MemberSet View::unstarted() const {
  MemberSet members;
  for (raft::Member m = 0; m < cores.size() && !profile().match_may_fall; ++m)
    if (has(recovery.emptied(), m) && cores[m].term() == 0) members.insert(m);
  return members;
}

raft::Member View::best_log_of(MemberSet candidates) const {
  raft::Member best = raft::nobody;
  for (raft::Member m = 0; m < cores.size(); ++m) {
    if (!has(candidates, m)) continue;
    const raft::Log& log = cores[m].log();
    if (best == raft::nobody || cores[best].log().up_to_date(log.last_index(), log.last_term())) best = m;
  }
  return best;
}

bool View::is_sent_slots_again(raft::Member member) const {
  if (has(recovery.behind(), member)) return true;
  const raft::Member writer = observer.writer();
  if (writer == raft::nobody || cores[writer].role() != raft::Role::leader) return false;
  return cores[writer].progress(member).pending_snapshot != 0;
}

void follow_configuration(const View& view, Membership& membership, Observer& observer) {
  const auto leader_with_quorum = [&] { return view.leader_with_quorum(); };
  membership.follow_leaders(view.cores, view.environment.alive, view.recovery.behind(), view.now(), leader_with_quorum);
  observer.ledger().note_voters(view.now(), membership.configuration().voters(), membership.configuration().learners);
}

bool reaches_quorum(const Environment& environment, const quorum::Configuration& configuration, raft::Member leader) {
  if (!has(environment.running(), leader)) return false;
  MemberSet reached = (MemberSet(environment.running()) & environment.reaches[leader]) | only(leader);
  for (raft::Member m = 0; Members{reached} >> m != 0; ++m)
    if (m != leader && !has(environment.reaches[m], leader)) reached.erase(m);
  return quorum::has_quorum(reached, configuration);
}

}  // namespace nines::world::parts
