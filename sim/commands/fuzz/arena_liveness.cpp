// The liveness phase: all faults end. The group must then elect a leader, commit an entry and reach equal logs.
#include "sim/commands/fuzz/arena.hpp"

namespace nines::fuzz {

// Ends all faults. The members of Plan::core run with correct disks and clocks and exchange messages without loss. All other members stop for good.
void Arena::heal() {
  if (story_ != nullptr) tell("*   all faults between the core members are healed, and the other members stop permanently");
  // Members that are in no current configuration are stopped too, because they would only disturb elections.
  MemberSet wanted;
  for (const raft::Core& core : cores_) wanted = wanted | core.configuration().members() | core.log().changes().back().configuration.members();
  for (raft::Member m = 0; m < plan_.members; ++m) {
    Process& p = processes_[m];
    if (!has(plan_.core, m) || !has(wanted, m)) {
      if (runs(m)) crash(m, Tail::lost, 0);
      p.down = 1;
      p.lost = true;
    }
    p.doom = Doom::none;
    p.slow_disk = 0ns;
    if (p.hung_disk != 0) hang(m, -p.hung_disk);
    set_clock(m, 0, 0ns);
  }
  for (raft::Member from = 0; from < plan_.members; ++from)
    for (raft::Member to = 0; to < plan_.members; ++to) {
      Link& l = link(from, to);
      l.cut = 0;
      l.loss = l.duplicates = 0;
      l.slow = 0ns;
      if (l.clogged != 0) {
        l.clogged = 1;
        unclog(from, to);
      }
    }
  whole_ = true;
  for (raft::Member m = 0; m < plan_.members && !finding_; ++m) {
    Process& p = processes_[m];
    if (p.lost) continue;
    if (p.down != 0) {
      p.down = 0;
      restart(m);
    } else if (p.paused != 0) {
      p.paused = 0;
      resume(m);
    }
  }
  push(now() + 1ns, sim::Class::alarm, 15, 15, Event::probe, 0);
}

// Whether the newest leader's configuration contains this member. True if there is no leader.
bool Arena::counts(raft::Member member) const {
  const raft::Member l = leader();
  return l == raft::nobody || has(cores_[l].configuration().members(), member);
}

// Whether the rules themselves can prevent an election forever, although all members run and are connected. Such a run is no finding. There are four
// cases:
// 1. The newest log belongs to a witness, which cannot lead. It stored entries that the leader's disk then lost. If witnesses stand
//    in, this applies only while nobody asks for its vote: the leader has removed itself, and its successor has not learned that it is a voter.
// 2. The newest log belongs to a removed leader. It has applied its own removal, but the members that need its vote have not. This is possible only
//    if configurations take effect when they are applied.
// 3. A removed member does not know of its removal and requests votes repeatedly, earlier than the members that could win (Raft paper 6: disruptive
//    servers). Without pre-votes, each request raises the term. A lease does not help: a member without contact to the leader accepts the request,
//    and then answers the leader with the higher term.
// 4. Like etcd without pre-votes, the profile does not answer candidates of an older term. A voter with an older configuration requests votes only
//    from the members of that configuration, and its term rises as fast as that of the candidate that could win. This candidate needs its vote, but
//    never receives an answer or a request from it. An answer does not help if candidates try again sooner than followers time out.
bool Arena::held_up_by_rules() {
  const auto older = [&](raft::Member a, raft::Member b) {
    const raft::Log &x = cores_[a].log(), &y = cores_[b].log();
    return x.last_term() != y.last_term() ? x.last_term() < y.last_term() : x.last_index() < y.last_index();
  };
  const auto stands_in = [&](raft::Member witness) {
    for (raft::Member m = 0; m < plan_.members && plan_.witnesses_stand_in; ++m) {
      const raft::Configuration& c = cores_[m].configuration();
      const bool campaigns = runs(m) && has(c.voters(), m) && !has(c.witnesses, m) && !means_predecessor(m, m);
      if (campaigns && has(c.voters(), witness) && !means_predecessor(m, witness)) return true;
    }
    return false;
  };
  const auto barred = [&](raft::Member m) {
    const raft::Configuration& c = cores_[m].configuration();
    const bool removed = !has(c.voters(), m) && plan_.profile.configuration_counts == raft::ConfigurationCounts::applied;
    return removed || (has(c.witnesses, m) && !stands_in(m));
  };
  raft::Member newest = raft::nobody;
  for (raft::Member m = 0; m < plan_.members; ++m)
    if (runs(m) && (newest == raft::nobody || older(newest, m))) newest = m;
  for (raft::Member m = 0; m < plan_.members && newest != raft::nobody && plan_.profile.pre_vote == raft::PreVote::off; ++m)
    if (runs(m) && has(cores_[m].configuration().voters(), m) && !has(cores_[newest].configuration().voters(), m)) return true;
  if (leader() != raft::nobody) return false;
  // Whether `m` requests votes only from members that could not win.
  const auto unheard = [&](raft::Member m) {
    for (raft::Member x = 0; x < plan_.members; ++x)
      if (runs(x) && !barred(x) && !older(x, newest) && has(cores_[x].configuration().voters(), x) && has(cores_[m].configuration().voters(), x))
        return false;
    return true;
  };
  const bool candidates_are_faster = plan_.profile.vote_timeout_max > 0ns && plan_.profile.vote_timeout_max <= plan_.profile.election_timeout;
  const bool can_be_outrun = plan_.profile.pre_vote == raft::PreVote::off && (!plan_.profile.answers_stale_votes || candidates_are_faster);
  for (raft::Member m = 0; m < plan_.members && newest != raft::nobody && can_be_outrun; ++m) {
    const raft::Configuration &old = cores_[m].configuration(), &now = cores_[newest].configuration();
    if (runs(m) && old != now && has(old.voters(), m) && has(now.voters(), m) && unheard(m)) return true;
  }
  for (raft::Member m = 0; m < plan_.members; ++m) {
    if (!runs(m) || !barred(m)) continue;
    bool newer = true;
    for (raft::Member other = 0; other < plan_.members; ++other) {
      const bool may_lead = runs(other) && !barred(other) && has(cores_[other].configuration().voters(), other);
      newer = newer && (!may_lead || older(other, m));
    }
    if (newer) return true;
  }
  return false;
}

bool Arena::converged() const {
  if (probe_index_ == 0) return false;
  for (raft::Member m = 0; m < plan_.members; ++m) {
    if (processes_[m].lost || !counts(m)) continue;
    if (cores_[m].commit() < probe_index_ || cores_[m].log().last_index() < probe_index_ || leads_as_witness(m)) return false;
  }
  return true;
}

// Proposes one entry in each leader's term until one of them is committed everywhere.
void Arena::probe() {
  if (converged()) {
    has_converged_ = true;
    coverage_.took(Turn::converged);
    if (story_ != nullptr) tell("*   all members have committed entry " + std::to_string(probe_index_));
    return;
  }
  const raft::Member l = leader();
  if (l != raft::nobody && (probe_index_ == 0 || cores_[l].term() != probe_term_)) {
    const raft::Index last = cores_[l].log().last_index();
    step(l, raft::Propose{1, 0});
    if (cores_[l].log().last_index() > last) {
      probe_index_ = cores_[l].log().last_index();
      probe_term_ = cores_[l].term();
    }
  }
  // The members of a quiescent group do not detect the loss of their leader, so the test makes them start an election.
  for (raft::Member m = 0; l == raft::nobody && m < plan_.members; ++m)
    if (runs(m) && cores_[m].quiescent()) step(m, raft::Campaign{});
  push(now() + plan_.profile.election_timeout / 8, sim::Class::alarm, 15, 15, Event::probe, 0);
}

}  // namespace nines::fuzz
