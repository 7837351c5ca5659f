// The group as seen from outside: who can write, since when nobody can, and why.
#include "models/world/group.hpp"

namespace nines::world {

// Where members write before they answer, a disk that hangs keeps its member from acknowledging anything.
MemberSet Group::waiting_for_disks() const {
  const raft::Flush& flush = cores_.front().profile().flush;
  return flush.follower_before_ack && flush.delay == 0ns ? around_.hung : Members{0};
}

// A running leader that has committed in its term and reaches, both ways, a quorum of running voters that would accept its term.
raft::Member Group::find_writer() const {
  const MemberSet running = around_.running(), stuck = waiting_for_disks();
  const auto able = running - (stuck | disks_.behind);  // A member that has yet to be sent what it lost acknowledges nothing either.
  const bool needs_its_disk = cores_.front().profile().flush.leader_before_commit || cores_.front().profile().hung_disk_stops_heartbeats;
  for (raft::Member m = 0; m < cores_.size(); ++m) {
    if (!has(running - roster_.configuration.witnesses, m) || !cores_[m].committed_in_term()) continue;
    if (has(stuck, m) && needs_its_disk) continue;
    MemberSet accepting;
    for (raft::Member voter = 0; voter < cores_.size(); ++voter)
      if (has(able, voter) && around_.both_ways(m, voter) && !stalled_between(m, voter) && cores_[voter].term() <= cores_[m].term())
        accepting.insert(voter);
    if (quorum::has_quorum(accepting, cores_[m].configuration())) return m;
  }
  return raft::nobody;
}

void Group::look(const Context& c) {
  if (nobody_takes_ && proposer() != raft::nobody) {
    nobody_takes_ = false;
    const Duration interval = c.group.arrival_interval;
    if (next_arrival_ < now()) next_arrival_ += (now() - next_arrival_ + interval - 1ns) / interval * interval;
    push(next_arrival_, sim::Class::arrival, 15, 15, Event::proposal, 0);
  }
  if (roster_.moves) see_configuration();
  note_quorum();
  raft::Member writer = find_writer();
  if (writer != raft::nobody) {
    const raft::Term term = cores_[writer].term();
    if (term != serving_term_ || writer != serving_) {
      serving_ = writer;
      serving_term_ = term;
      serves_at_ = now() + c.profile.services_start;
      if (serves_at_ > now()) push(serves_at_, sim::Class::alarm, writer, 1, Event::serve, 0);
    }
    if (now() < serves_at_) writer = raft::nobody;
  }
  writer_ = writer;
  ledger_.note_writer(now(), cause_, writer, serving_term_);
  ledger_.note_access(now(), writer, around_.clients);
}

void Group::note_quorum() {
  const auto reached = [&](MemberSet voters) {
    return has_all_seats_voting() ? quorum_among(around_, voters, cores_.size()) : quorum_among(around_, voters, roster_.configuration);
  };
  Ledger::Quorum quorum = Ledger::Quorum::complete;
  if (!reached(around_.alive)) {
    quorum = Ledger::Quorum::lost;
  } else if ((around_.paused | around_.hung) != 0 && !reached(around_.running() - waiting_for_disks())) {
    quorum = Ledger::Quorum::standstill;
  } else if (disks_.behind != 0 && !reached(around_.alive - disks_.behind)) {
    quorum = Ledger::Quorum::without_data;
  }
  ledger_.note_quorum(now(), cause_, quorum);
}

void Group::note_role(raft::Member member) {
  const raft::Core& core = cores_[member];
  Seat& seat = seats_[member];
  if (core.role() == seat.role && core.term() == seat.term) return;
  ledger_.note_role({now(), partition_, member, core.role(), core.term()}, seat.role, seat.term);
  // If it leads again, its services start again. The term cannot tell, because term numbers repeat after all disks were lost.
  if (member == serving_ && core.role() != raft::Role::leader) serving_term_ = 0;
  seat.role = core.role();
  seat.term = core.term();
}

void Group::close_books(Instant horizon) {
  ledger_.close(horizon);
  writer_ = raft::nobody;
}

}  // namespace nines::world
