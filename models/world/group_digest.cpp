// All that decides what a group does next, as one number; and how much memory the group takes.
#include <algorithm>
#include <tuple>
#include <vector>

#include "models/world/group.hpp"

namespace nines::world {

std::size_t Group::bytes() const {
  const std::size_t member = sizeof(raft::Core) + cores_.size() * (sizeof(raft::Progress) + sizeof(Channel)) + sizeof(Seat) + 256;  // With its log.
  return sizeof(*this) + cores_.size() * member + loop_.pending().size() * (sizeof(Pending) + 100) + outages().size() * sizeof(Outage);
}

std::uint64_t Group::digest() const {
  Hash hash;
  hash.add(around_.alive);
  hash.add(around_.paused);
  hash.add(draws_key_);
  for (std::size_t m = 0; m < cores_.size(); ++m) {
    hash.add(around_.reaches[m]);
    cores_[m].add_to(hash);
    hash.add(seats_[m].epoch);
    hash.add(seats_[m].last_flush > now() ? seats_[m].last_flush : long_ago);
    hash.add(seats_[m].held.size());
    if (awaits_news(static_cast<raft::Member>(m))) hash.add(news_[m].at);
  }
  for (const Channel& channel : channels_) hash.add(channel.last_arrival >= now() ? channel.last_arrival : long_ago);
  add_disks_to(hash);
  if (!nobody_takes_) hash.add(next_arrival_);
  hash.add(ledger_.writable());
  hash.add(serving_);
  std::vector<Pending> pending;
  for (const Pending event : loop_.pending()) pending.push_back(event);
  // A message of a connection that is gone may arrive in the same instant as one of the next connection.
  const auto order = [&](Pending event) {
    return std::tuple(event.at(), event.rank(), event.kind() == Event::arrival ? mail_.epoch(event.index()) : 0, event.key());
  };
  std::sort(pending.begin(), pending.end(), [&](Pending a, Pending b) { return order(a) < order(b); });
  const auto add_message = [&](const raft::Message& m) {
    hash.add(static_cast<std::uint64_t>(m.kind) << 24 | static_cast<std::uint64_t>(m.from) << 16 | static_cast<std::uint64_t>(m.to) << 8 |
             (m.reject ? 1u : 0u) | (m.pre ? 2u : 0u) | (m.transfer ? 4u : 0u));
    for (const std::uint64_t word :
         {std::uint64_t{m.term}, std::uint64_t{m.log_term}, std::uint64_t{m.entries_term}, std::uint64_t{m.entries}, m.index, m.commit, m.slot})
      hash.add(word);
    for (std::uint8_t i = 0; i < m.more_runs; ++i) hash.add(static_cast<std::uint64_t>(m.more[i].term) << 32 | m.more[i].count);
    hash.add(m.change.index);
    const bool is_counted = (m.kind == raft::Kind::append || m.kind == raft::Kind::append_ack) && cores_.front().profile().replication != raft::Replication::pull;
    if (!is_counted) hash.add(m.round);  // Appends that were jumped over have no number.
  };
  for (const Pending event : pending) {
    if (event.kind() == Event::alarm || event.kind() == Event::gossip) continue;  // The cores' deadlines say it; what is still news has been added.
    hash.add(event.at());
    hash.add(event.rank());
    const std::uint32_t index = event.index();
    if (event.kind() == Event::arrival) {
      hash.add(mail_.epoch(index));
      add_message(mail_.message(index));
    }
    if (event.kind() != Event::durable) continue;
    const Mail::Write& write = mail_.write(index);
    hash.add(write.epoch);
    hash.add(write.durable.term);
    hash.add(write.durable.vote);
    hash.add(write.durable.index);
    hash.add(write.durable.log_term);
    for (std::uint32_t w = write.waiting; w != Mail::none; w = mail_.after(w)) add_message(mail_.message(w));
  }
  return hash.value();
}

}  // namespace nines::world
