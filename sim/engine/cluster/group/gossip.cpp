#include "sim/engine/cluster/group/gossip.hpp"

namespace nines::world::parts {
namespace {

bool has_path(const Environment& environment, std::size_t members, raft::Member from, raft::Member to) {
  if (!has(environment.alive, to)) return false;
  if (environment.both_ways(from, to)) return true;
  MemberSet reached = only(from);
  for (MemberSet before; before != reached;) {
    before = reached;
    for (raft::Member a = 0; a < members; ++a)
      for (raft::Member b = 0; has(reached, a) && b < members; ++b)
        if (has(environment.alive, b) && environment.both_ways(a, b)) reached.insert(b);
  }
  return has(reached, to);
}

bool has_lost_leader(const Environment& environment, Cores cores, raft::Member member) {
  const raft::Member leader = cores[member].leader();
  if (!has(environment.alive, member) || leader == raft::nobody || leader == member) return false;
  return !has_path(environment, cores.size(), member, leader);
}

// The first tick at or after `t`.
Instant next_tick(Instant t, Duration tick, Duration phase) {
  const Duration past = (t - Instant{} - phase) % tick;
  return t + (past > 0ns ? tick - past : -past);
}

}  // namespace

bool Gossip::is_pending(const Environment& environment, Cores cores, raft::Member member) const {
  if (notices_.empty() || notices_[member].about == raft::nobody) return false;
  return notices_[member].about == cores[member].leader() && has_lost_leader(environment, cores, member);
}

void Gossip::watch(const Context& c, const Environment& environment, const Draws& draws, Cores cores, raft::Member member, EventQueue& queue) {
  if (notices_.empty() || is_pending(environment, cores, member)) return;
  notices_[member] = {};
  const bool has_own_timer = c.profile.quiesce_after > 0ns && !cores[member].quiescent();
  if (has_own_timer || !has_lost_leader(environment, cores, member)) return;
  Instant at = queue.now() + c.profile.leader_gone_after;
  if (c.profile.tick > 0ns) at = next_tick(at, c.profile.tick, draws.tick_phase(c, member, queue.incarnation(member)));
  notices_[member] = {cores[member].leader(), at};
  queue.add_gossip(at, member);
}

bool Gossip::deliver(Pending event, const Environment& environment, Cores cores, EventQueue& queue) {
  const auto member = static_cast<raft::Member>(event.index());
  if (notices_[member].at != event.at()) return false;
  const bool is_true = is_pending(environment, cores, member);
  if (is_true && has(environment.paused, member)) {
    queue.hold_for_process(member, event);
    return false;
  }
  notices_[member] = {};
  return is_true;
}

void Gossip::skip(MemberSet members) {
  for (raft::Member m = 0; m < notices_.size(); ++m)
    if (has(members, m)) notices_[m] = {};
}

void Gossip::add_to(Hash& hash, const Environment& environment, Cores cores) const {
  for (raft::Member m = 0; m < notices_.size(); ++m) hash.add(is_pending(environment, cores, m) ? notices_[m].at : never);
}

}  // namespace nines::world::parts
