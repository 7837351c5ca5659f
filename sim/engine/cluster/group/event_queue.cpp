#include "sim/engine/cluster/group/event_queue.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>
#include <utility>

namespace nines::world::parts {
namespace {

// Events that no member sends use these in place of a sender. They order one member's events of one instant.
constexpr raft::Member alarm_first = 0, serve_second = 1, gossip_third = 2;
// A proposal comes after all messages of its instant: no member has this number.
constexpr raft::Member after_all_members = 15;

// The number of messages that wait for a write. Absent unless all of them are acknowledgements of appends.
std::optional<int> acknowledgements_of(const Mail& mail, const Mail::Write& write) {
  int found = 0;
  for (std::uint32_t waiting = write.waiting; waiting != Mail::none; waiting = mail.after(waiting), ++found)
    if (mail.brief(waiting).kind != raft::Kind::append_ack) return std::nullopt;
  return found;
}

bool covers(const Mail& mail, const Mail::Write& later, const Mail::Write& earlier) {
  if (later.epoch != earlier.epoch) return false;
  if (later.durable.term != earlier.durable.term || later.durable.vote != earlier.durable.vote) return false;
  const std::optional<int> acknowledgements = acknowledgements_of(mail, earlier);
  return acknowledgements && acknowledgements == acknowledgements_of(mail, later);
}

void add_to_hash(Hash& hash, const raft::Message& m, const raft::Profile& profile) {
  hash.add(static_cast<std::uint64_t>(m.kind) << 24 | std::uint64_t{m.from} << 16 | std::uint64_t{m.to} << 8);
  hash.add((m.reject ? 1U : 0U) | (m.pre ? 2U : 0U) | (m.transfer ? 4U : 0U));
  for (const std::uint64_t word : {std::uint64_t{m.term}, std::uint64_t{m.log_term}, std::uint64_t{m.entries_term}}) hash.add(word);
  for (const std::uint64_t word : {std::uint64_t{m.entries}, m.index, m.commit, m.slot, m.change.index}) hash.add(word);
  for (std::uint8_t i = 0; i < m.more_runs; ++i) hash.add(std::uint64_t{m.more[i].term} << 32 | m.more[i].count);
  // A leader numbers the appends that it pushes, but does not count skipped ones. Only differences matter to it.
  const bool is_append = m.kind == raft::Kind::append || m.kind == raft::Kind::append_ack;
  if (!is_append || profile.replication == raft::Replication::pull) hash.add(m.round);
}

void add_to_hash(Hash& hash, const Mail& mail, const Mail::Write& write, const raft::Profile& profile) {
  hash.add(write.epoch);
  hash.add(write.durable.term);
  hash.add(write.durable.vote);
  hash.add(write.durable.index);
  hash.add(write.durable.log_term);
  for (std::uint32_t waiting = write.waiting; waiting != Mail::none; waiting = mail.after(waiting)) add_to_hash(hash, mail.message(waiting), profile);
}

}  // namespace

EventQueue::EventQueue(PartitionId partition, std::size_t members) : processes_(members), partition_(partition) {
  constexpr std::size_t usual_events = 32;
  loop_.reserve(usual_events);
}

void EventQueue::add_message(Instant at, const raft::Message& message) {
  const std::uint32_t number = mail_.send(message, processes_[message.to].incarnation);
  if (message.kind != raft::Kind::snapshot) [[likely]]
    return push(at, sim::Class::arrival, message.to, message.from, Event::arrival, number);
  // A chunk has a connection of its own, so a heartbeat of the same sender may arrive in the same instant. The chunk
  // is ranked with the receiver's writes, and after them.
  const auto after_writes = static_cast<raft::Member>(message.from + 1);
  push(at, sim::Class::durable, message.to, after_writes, Event::arrival, number);
}

void EventQueue::add_blocked_write(raft::Member member, const raft::Durable& write) {
  const std::uint32_t number = mail_.write(write, member, incarnation(member), std::array<raft::Message, 0>{});
  hold_for_disk(Pending(now(), sim::make_rank(sim::Class::durable, partition_.value, member, 0), Event::durable, number));
}

void EventQueue::set_alarm(raft::Member member, Instant deadline) {
  deadline = std::max(deadline, now());
  if (processes_[member].alarm.set(deadline)) push(deadline, sim::Class::alarm, member, alarm_first, Event::alarm, member);
}

void EventQueue::add_proposal(Instant at) { push(at, sim::Class::arrival, after_all_members, after_all_members, Event::proposal, 0); }

void EventQueue::add_serve(Instant at, raft::Member member) { push(at, sim::Class::alarm, member, serve_second, Event::serve, 0); }

void EventQueue::add_gossip(Instant at, raft::Member member) { push(at, sim::Class::alarm, member, gossip_third, Event::gossip, member); }

void EventQueue::hold_for_process(raft::Member member, Pending event) {
  std::vector<Pending>& held = processes_[member].held;
  const auto is_repeated = [&](Pending earlier) {
    if (earlier.kind() != Event::arrival || mail_.epoch(earlier.index()) != mail_.epoch(event.index())) return false;
    const raft::Brief& first = mail_.brief(earlier.index());
    const raft::Brief& second = mail_.brief(event.index());
    return first.kind == second.kind && first.from == second.from && first.term == second.term && first.pre == second.pre;
  };
  if (event.kind() == Event::arrival) {
    const raft::Brief& message = mail_.brief(event.index());
    const bool is_periodic = message.kind == raft::Kind::heartbeat || (message.kind == raft::Kind::vote && message.pre);
    const auto repeated = is_periodic ? std::find_if(held.begin(), held.end(), is_repeated) : held.end();
    if (repeated != held.end()) {
      discard(*repeated);
      held.erase(repeated);
    }
  }
  held.push_back(event);
}

void EventQueue::hold_for_disk(Pending write) {
  const Mail::Write& latest = mail_.write(write.index());
  std::vector<Pending>& blocked = processes_[latest.writer].blocked;
  if (!blocked.empty() && covers(mail_, latest, mail_.write(blocked.back().index()))) {
    discard(blocked.back());
    blocked.pop_back();
  }
  blocked.push_back(write);
}

std::vector<Pending> EventQueue::release_process(raft::Member member) { return std::exchange(processes_[member].held, {}); }

std::vector<Pending> EventQueue::release_disk(raft::Member member) { return std::exchange(processes_[member].blocked, {}); }

void EventQueue::end_process(raft::Member member) {
  Process& process = processes_[member];
  ++process.incarnation;
  for (std::vector<Pending>* events : {&process.held, &process.blocked}) {
    for (const Pending event : *events) discard(event);
    events->clear();
  }
}

void EventQueue::discard(Pending event) {
  if (event.kind() == Event::arrival) mail_.discard(event.index());
  if (event.kind() != Event::durable) return;
  for (std::uint32_t waiting = mail_.write(event.index()).waiting; waiting != Mail::none;)
    mail_.discard(std::exchange(waiting, mail_.after(waiting)));
  mail_.forget_write(event.index());
}

void EventQueue::clear_except(MemberSet kept, MemberSet receivers) {
  bool holds_events = false;
  for (raft::Member m = 0; m < processes_.size(); ++m) {
    if (!has(kept, m)) cancel_alarm(m);
    holds_events = holds_events || !processes_[m].held.empty() || !processes_[m].blocked.empty();
  }
  if (kept == 0 && receivers == 0 && !holds_events) {
    loop_.clear();
    return mail_.clear();
  }
  const auto stays = [&](Pending event) {
    switch (event.kind()) {
      case Event::arrival: {
        const raft::Brief& message = mail_.brief(event.index());
        const bool is_chunk = message.kind == raft::Kind::snapshot && has(receivers, message.to);
        return is_chunk || has(kept, message.from) || has(kept, message.to);
      }
      case Event::durable: return has(kept, mail_.write(event.index()).writer);
      case Event::alarm:
      case Event::gossip: return has(kept, static_cast<raft::Member>(event.index()));
      case Event::proposal:
      case Event::serve: break;
    }
    return false;
  };
  loop_.remove_if([&](Pending event) {
    if (stays(event)) return false;
    discard(event);
    return true;
  });
}

void EventQueue::add_to(Hash& hash, const raft::Profile& profile) const {
  for (const Process& process : processes_) {
    hash.add(process.incarnation);
    hash.add(process.held.size());
    hash.add(process.blocked.size());
  }
  // Alarms and gossip may be outdated. The cores and Gossip add the deadlines that still count.
  std::vector<Pending> events;
  for (const Pending event : loop_.pending())
    if (event.kind() != Event::alarm && event.kind() != Event::gossip) events.push_back(event);
  // A message to an ended process may arrive in the same instant as one to its successor.
  const auto order = [&](Pending event) {
    const std::uint32_t receiver = event.kind() == Event::arrival ? mail_.epoch(event.index()) : 0;
    return std::tuple(event.at(), event.rank(), receiver, event.key());
  };
  std::sort(events.begin(), events.end(), [&](Pending a, Pending b) { return order(a) < order(b); });
  for (const Pending event : events) {
    hash.add(event.at());
    hash.add(event.rank());
    if (event.kind() == Event::durable) add_to_hash(hash, mail_, mail_.write(event.index()), profile);
    if (event.kind() != Event::arrival) continue;
    hash.add(mail_.epoch(event.index()));
    add_to_hash(hash, mail_.message(event.index()), profile);
  }
}

std::size_t EventQueue::bytes() const {
  constexpr std::size_t usual_payload = 100;
  return processes_.size() * sizeof(Process) + loop_.pending().size() * (sizeof(Pending) + usual_payload);
}

}  // namespace nines::world::parts
