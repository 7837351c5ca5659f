// Faults that depend on the protocol or change over time: they wait for an event, move to other links, or affect every new leader.
#include <algorithm>
#include <utility>

#include "sim/commands/fuzz/arena.hpp"

namespace nines::fuzz {

namespace {

constexpr MemberSet everybody(raft::Member members) { return quorum::first_members(members); }

// Calls `act` for both directions between `member` and each of `others`.
template <class Act>
void between(raft::Member member, MemberSet others, Act act) {
  for (raft::Member m = 0; m < raft::max_members; ++m) {
    if (m == member || !has(others, m)) continue;
    act(member, m);
    act(m, member);
  }
}

}  // namespace

// Starts the faults that wait for an event that `member` has just caused: at once, or while the messages of that event are in transit.
void Arena::spring(raft::Member member) {
  std::erase_if(ambushes_, [&](const Ambush& ambush) {
    const Action& action = plan_.actions[ambush.action];
    if (coverage_.taken[static_cast<std::size_t>(action.awaits)] == ambush.taken) return false;
    const Words w = misc_.words({10, action.word});
    const Duration later = (w[0] & 1) != 0 ? 0ns : part_of(4 * plan_.wire.least + plan_.wire.spread, to_unit(w[1]));
    push(now() + 1ns + later, sim::Class::fault, 3, static_cast<raft::Member>(ambush.action & 15), Event::strike, ambush.action << 4 | member);
    return true;
  });
}

void Arena::strike(std::uint32_t action_and_member) {
  if (whole_) return;
  const std::uint32_t number = action_and_member >> 4, member = action_and_member & 15;
  const std::uint64_t word = plan_.actions[number].word;
  act_on(number, static_cast<raft::Member>(member), word - word % plan_.members + member);
}

void Arena::cut(Link& l) { ++(plan_.wire.cut == Cut::holds ? l.clogged : l.cut); }

void Arena::mend(raft::Member from, raft::Member to) {
  if (plan_.wire.cut == Cut::holds) return unclog(from, to);
  --link(from, to).cut;
}

// Selects the links of the next stage: a new random selection, or the previous one with one member moved to the other side.
void Arena::turn(Held& held) {
  const Action& action = plan_.actions[held.action];
  const Words w = misc_.words({9, action.word, held.stage});
  held.word = (w[0] & 1) != 0 ? w[1] : held.word ^ std::uint64_t{1} << (16 + w[2] % plan_.members);
  held.grip = take(faults()[action.kind].whom, held.word, {plan_.members, leader(), plan_.zone});
  if (story_ != nullptr) tell_action(held);
}

// Some of these faults enter their next stage just after an election, before the messages of the new leader arrive.
void Arena::turn_at_election() {
  if (whole_) return;
  for (std::uint32_t place = 0; place < holds_.size(); ++place) {
    Held& held = holds_[place];
    const Action& action = plan_.actions[held.action];
    if (held.due <= now() || faults()[action.kind].hold != Hold::cut_in_turns || (action.word >> 60 & 1) == 0) continue;
    const double soon = misc_.uniform({7, action.word, held.stage});
    held.due = std::min(held.due, now() + 1ns + part_of(4 * plan_.wire.least + plan_.wire.spread, soon));
    push(held.due, sim::Class::fault, 1, static_cast<raft::Member>(held.action & 15), Event::let_go, place);
  }
}

// FoundationDB's swizzle: each affected link is clogged in one of the first stages and released in one of the last.
void Arena::swizzle(const Held& held) {
  constexpr unsigned half = turns_of_swizzle / 2;
  std::uint64_t word = plan_.actions[held.action].word;
  for (raft::Member from = 0; from < plan_.members; ++from)
    for (raft::Member to = 0; to < plan_.members; ++to) {
      if (!has(held.grip.links[from], to)) continue;
      word = word * 0x9e3779b97f4a7c15ull + 1;
      if (held.stage == (word >> 40) % half) ++link(from, to).clogged;
      if (held.stage == half + (word >> 50) % half) unclog(from, to);
    }
}

// In a third of the larger groups, the disk of one member hangs for as long as leaders fall. Each leader may replace entries in this member's log, and
// the writes of all of them finish afterwards, one by one.
void Arena::stick_disk(Held& held) {
  const Words w = misc_.words({13, plan_.actions[held.action].word});
  if (plan_.members < 5 || w[0] % 3 != 0) return;
  held.stuck = static_cast<raft::Member>(w[1] % plan_.members);
  if (story_ != nullptr) tell("*   the disk of " + name_of(held.stuck) + " hangs meanwhile");
  hang(held.stuck, 1);
}

// The schedule of figure 8 in the Raft paper and of Ongaro's alternating leaders (raft-dev 2015-07-10), as in the tests of MIT's course 6.5840. Each
// new leader fails soon, usually while its first entries are in transit. If too few members remain, another failed member returns.
void Arena::fell_at_election(raft::Member leader) {
  if (whole_) return;
  for (std::uint32_t place = 0; place < holds_.size(); ++place) {
    Held& held = holds_[place];
    if (held.due <= now() || faults()[plan_.actions[held.action].kind].hold != Hold::fell_leaders) continue;
    const Words w = misc_.words({11, std::uint64_t{cores_[leader].term()} << 8 | leader, place});
    const Duration most = w[0] % 5 != 0 ? 6 * plan_.wire.least + 3 * plan_.wire.spread : plan_.profile.election_timeout / 2;
    push(now() + 1ns + part_of(most, to_unit(w[1])), sim::Class::fault, 4, leader, Event::fell, place << 4 | leader);
    if ((w[2] & 1) == 0 || held.grip.links[leader] != 0) continue;
    // The leader loses the links to these members at once.
    held.grip.links[leader] = (everybody(plan_.members) & static_cast<quorum::Members>(w[3])) - quorum::member(leader);
    between(leader, held.grip.links[leader], [&](raft::Member from, raft::Member to) { cut(link(from, to)); });
  }
}

void Arena::rise(Held& held, raft::Member member) {
  held.grip.members.erase(member);
  if (faults()[plan_.actions[held.action].kind].whom == Whom::leader) {
    if (--processes_[member].down == 0) restart(member);
  } else {
    between(member, everybody(plan_.members), [&](raft::Member from, raft::Member to) { mend(from, to); });
  }
  reach_again(held, member);
}

void Arena::reach_again(Held& held, raft::Member member) {
  between(member, std::exchange(held.grip.links[member], MemberSet{}), [&](raft::Member from, raft::Member to) { mend(from, to); });
}

void Arena::fell(std::uint32_t place_and_member) {
  Held& held = holds_[place_and_member >> 4];
  const auto member = static_cast<raft::Member>(place_and_member & 15);
  const Action& action = plan_.actions[held.action];
  if (whole_ || held.due <= now() || faults()[action.kind].hold != Hold::fell_leaders || has(held.grip.members, member) || processes_[member].lost)
    return;
  held.grip.members.insert(member);
  if (story_ != nullptr) tell("*   " + name_of(member) + " goes down");
  if (faults()[action.kind].whom == Whom::leader) {
    if (runs(member)) crash(member, Tail::torn, action.word >> 20);
    ++processes_[member].down;
  } else {
    between(member, everybody(plan_.members), [&](raft::Member from, raft::Member to) { cut(link(from, to)); });
  }
  std::uint64_t word = misc_.word({12, static_cast<std::uint64_t>(count_ns(now())), member});
  const auto others = [&] { return held.grip.members - quorum::member(member); };
  const MemberSet voters = cores_[member].configuration().voters();
  const MemberSet able = held.stuck == raft::nobody ? voters : voters - quorum::member(held.stuck);
  const auto too_few = [&] { return 2 * quorum::count(able - held.grip.members) <= quorum::count(voters); };
  while (others() != 0 && too_few()) {
    word = word * 0x9e3779b97f4a7c15ull + 1;
    const auto back = static_cast<raft::Member>((word >> 40) % plan_.members);
    if (!has(others(), back)) continue;
    if (story_ != nullptr) tell("*   " + name_of(back) + " comes back");
    rise(held, back);
  }
}

}  // namespace nines::fuzz
