#include "sim/engine/cluster/group/observer.hpp"

namespace nines::world::parts {

void Observer::begin(Cores cores, raft::Member leader) {
  roles_.reserve(cores.size());
  for (const raft::Core& core : cores) roles_.push_back({core.role(), core.term()});
  if (leader == raft::nobody) return;
  last_leader_ = leader;
  last_term_ = cores[leader].term();
  serves_from_ = Instant{};
}

void Observer::note_cause(std::uint16_t cause) {
  cause_ = cause;
  ledger_.note_fault();
}

void Observer::note_leader(const Context& c, const Environment& environment, Cores cores, raft::Member leader, EventQueue& queue) {
  const Instant now = queue.now();
  if (leader != raft::nobody && (leader != last_leader_ || cores[leader].term() != last_term_)) {
    last_leader_ = leader;
    last_term_ = cores[leader].term();
    serves_from_ = now + c.profile.services_start;
    if (serves_from_ > now) queue.add_serve(serves_from_, leader);
  }
  writer_ = is_starting(leader, now) ? raft::nobody : leader;
  ledger_.note_writer(now, cause_, writer_, last_term_);
  ledger_.note_access(now, writer_, environment.clients);
}

void Observer::note_role(Instant now, raft::Member member, const raft::Core& core) {
  Noted& noted = roles_[member];
  if (core.role() == noted.role && core.term() == noted.term) return;
  ledger_.note_role({now, partition_, member, core.role(), core.term()}, noted.role, noted.term);
  // If it leads again, its services start again. Its term cannot tell, because terms repeat after all disks were lost.
  if (member == last_leader_ && core.role() != raft::Role::leader) last_term_ = 0;
  noted = {core.role(), core.term()};
}

void Observer::close(Instant horizon) {
  ledger_.close(horizon);
  writer_ = raft::nobody;
}

void Observer::add_to(Hash& hash) const {
  hash.add(ledger_.writable());
  hash.add(ledger_.data_losses().size());
  hash.add(last_leader_);
}

}  // namespace nines::world::parts
