#include "sim/engine/cluster/group/connections.hpp"

#include <algorithm>
#include <optional>

#include "models/topology/delay.hpp"

namespace nines::world::parts {
namespace {

// The first time after `healed` at which TCP resends something that was first lost at `lost`.
Instant next_resend(Instant lost, Instant healed) {
  constexpr Duration longest_timeout = 120s;  // Linux, TCP_RTO_MAX.
  Duration waited = resend_timeout;
  while (lost + waited < healed) waited += std::min(waited + resend_timeout, longest_timeout);
  return lost + waited;
}

Slot block_of(const raft::Message& message, std::uint64_t slot) {
  return {message.term, slot / slots_per_draw, static_cast<std::uint32_t>(message.kind)};
}

}  // namespace

double packet_loss(const Context& c, const Environment& environment, std::size_t channel) {
  const double of_link = c.plan.links[c.group.links[channel]].loss;
  return environment.quality.empty() ? of_link : 1 - (1 - of_link) * (1 - environment.quality[channel].loss);
}

Duration delay_by_loss(double loss, std::uint32_t bits) {
  if (loss <= 0) return 0ns;
  const double uniform = (static_cast<double>(bits) + 0.5) / 65536.0;
  return std::min(reconnect_after, topology::resend_delay(loss, resend_timeout, uniform));
}

void Connections::send(const Context& c, const Environment& environment, const Draws& draws, const raft::Message& message, EventQueue& queue) {
  if (!has(environment.alive, message.to)) return;
  if (!has(environment.reaches[message.from], message.to)) return note_dropped(c.profile, message, queue.now());
  const Duration delay = delay_of(c, environment, draws, message);
  if (message.kind == raft::Kind::snapshot) return send_chunk(c, message, delay, queue);
  const bool has_payload = message.kind == raft::Kind::append && message.bytes > 0;
  const Link& link = c.plan.link(c.group, message.from, message.to);
  const Duration transmission = has_payload ? link.transmission(message.entries * message.bytes) : 0ns;
  Instant& last = channels_[index(message.from, message.to)].last_arrival;
  last = std::max(queue.now() + delay + transmission, last + std::max(least_gap, transmission));
  queue.add_message(last, message);
}

void Connections::close(const Context& c, const Environment& environment, const Draws& draws, const raft::Core& core, EventQueue& queue) {
  for (raft::Member to = 0; to < members_; ++to)
    if (const std::optional<raft::Message> closing = core.closing(to)) send(c, environment, draws, *closing, queue);
}

inline Duration Connections::delay_of(const Context& c, const Environment& environment, const Draws& draws, const raft::Message& message) {
  const std::size_t channel = index(message.from, message.to);
  const Quantiles& law = c.plan.link(c.group, message.from, message.to).delay;
  Duration delay = law.is_fixed() ? law.least() : law.at_bits(delay_bits(draws, message));
  if (!environment.quality.empty()) delay += environment.quality[channel].extra_delay;
  const double loss = is_lossy_ ? packet_loss(c, environment, channel) : 0;
  if (loss <= 0) return delay;
  const std::uint64_t slot = loss_slot(message.kind, message.slot, c.group.arrival_entries);
  return delay + delay_by_loss(loss, bits_of_slot(draws.losses(channel).words(block_of(message, slot)), slot));
}

inline std::uint32_t Connections::delay_bits(const Draws& draws, const raft::Message& message) {
  const std::size_t channel = index(message.from, message.to);
  const Slot block = block_of(message, message.slot);
  if (message.kind != raft::Kind::heartbeat && message.kind != raft::Kind::heartbeat_ack)
    return bits_of_slot(draws.delays(channel).words(block), message.slot);
  if (cached_key_ != draws.key()) [[unlikely]] {
    for (Channel& each : channels_) each.cached = {};
    cached_key_ = draws.key();
  }
  DelayDraw& cached = channels_[channel].cached;
  if (cached.block != block.index || cached.term != message.term || cached.kind != message.kind)
    cached = {block.index, message.term, message.kind, draws.delays(channel).words(block)};
  return bits_of_slot(cached.words, message.slot);
}

void Connections::send_chunk(const Context& c, const raft::Message& message, Duration delay, EventQueue& queue) {
  if (chunk_arrivals_.empty()) chunk_arrivals_.assign(channels_.size(), long_ago);
  Instant& arrival = chunk_arrivals_[index(message.from, message.to)];
  if (arrival > queue.now()) return;  // The leader repeats a chunk that is still being transmitted.
  const Link& link = c.plan.link(c.group, message.from, message.to);
  const double round_trip_s = 2 * seconds(link.delay.at(0.5));
  const double bytes_per_s = c.cluster().start.costs.transfer_rate(round_trip_s, link.bytes_per_s);
  arrival = queue.now() + delay + from_seconds(static_cast<double>(message.bytes) / bytes_per_s);
  queue.add_message(arrival, message);
}

void Connections::note_dropped(const raft::Profile& profile, const raft::Message& message, Instant now) {
  if (stalls_.empty()) return;
  Stall& stall = stalls_[index(message.from, message.to)];
  const bool has_own_connection = profile.link_heartbeat > 0ns && message.kind == raft::Kind::append;
  Instant& first = has_own_connection ? stall.first_entry_loss : stall.first_loss;
  first = std::min(first, now);
}

void Connections::note_quality(const Context& c, const Environment& environment) {
  is_lossy_ = false;
  for (raft::Member from = 0; from < members_; ++from)
    for (raft::Member to = 0; to < members_; ++to) is_lossy_ = is_lossy_ || (from != to && packet_loss(c, environment, index(from, to)) > 0);
}

Instant Connections::resent_at(const Context& c, const Draws& draws, std::size_t channel, raft::Role sender, Instant now) const {
  const Stall& stall = stalls_[channel];
  const Duration period = c.profile.link_heartbeat;
  if (period <= 0ns) return stall.first_loss == never ? never : next_resend(stall.first_loss, now);
  // Both connections were set up together, so they lose their first link heartbeats at the same instant.
  const Duration since_last = (stall.cut - Instant{} + period - draws.link_heartbeat_phase(channel, period)) % period;
  const Instant heartbeat = stall.cut + (period - since_last);
  const Instant message = std::min(stall.first_loss, heartbeat);
  const Instant entry = std::min(stall.first_entry_loss, heartbeat);
  if (message >= now) return never;
  if (sender != raft::Role::leader) return next_resend(message, now);
  return entry >= now ? never : std::min(next_resend(message, now), next_resend(entry, now));
}

void Connections::note_cuts(const Context& c, const Environment& before, const Environment& after, const Draws& draws, Cores cores, Duration window,
                            EventQueue& queue) {
  const Instant now = queue.now();
  stalls_.resize(channels_.size());
  for (raft::Member from = 0; from < members_; ++from) {
    for (raft::Member to = 0; to < members_; ++to) {
      const bool passes = has(after.reaches[from], to);
      if (from == to || passes == has(before.reaches[from], to)) continue;
      const std::size_t channel = index(from, to);
      Stall& stall = stalls_[channel];
      if (!passes) {
        if (stall.until <= now) stall = {.cut = now};  // Otherwise the timer of the earlier cut is still running.
        continue;
      }
      const Instant given_up = stall.cut + c.profile.reconnect_after;
      const Instant resent = given_up <= now ? never : resent_at(c, draws, channel, cores[from].role(), now);
      if (resent == never) continue;
      stall.until = std::min(resent, given_up);
      Instant& last = channels_[channel].last_arrival;
      last = std::max(last, stall.until + c.plan.link(c.group, from, to).delay.least());
      queue.add_serve(stall.until, to);
      stalls_forgotten_at_ = std::max(stalls_forgotten_at_, stall.until + window);
    }
  }
  cuts_forgotten_at_ = now + c.profile.reconnect_after + window;
}

void Connections::note_crash(const raft::Profile& profile, raft::Member member) {
  for (raft::Member other = 0; other < members_; ++other) {
    channels_[index(other, member)].last_arrival = long_ago;
    if (!chunk_arrivals_.empty()) chunk_arrivals_[index(other, member)] = long_ago;
    if (stalls_.empty()) continue;
    for (Stall* stall : {&stalls_[index(other, member)], &stalls_[index(member, other)]})
      *stall = {.cut = profile.link_heartbeat > 0ns ? long_ago : stall->cut};
  }
}

void Connections::note_new_leader(const raft::Profile& profile, const Environment& environment, raft::Member leader) {
  // With link heartbeats, both connections exist from the beginning.
  if (stalls_.empty() || profile.link_heartbeat > 0ns) return;
  for (raft::Member to = 0; to < members_; ++to)
    if (!has(environment.reaches[leader], to)) stalls_[index(leader, to)].first_loss = never;
}

bool Connections::is_settled(const Context& c, const Environment& environment, MemberSet senders, Instant now) const {
  if (!remembers_cuts(now)) return true;
  if (now < stalls_forgotten_at_) return false;
  senders -= environment.paused;
  const auto has_yet_to_lose = [&](raft::Member from, raft::Member to) {
    const Stall& stall = stalls_[index(from, to)];
    if (c.profile.link_heartbeat > 0ns) return now <= stall.cut + c.profile.link_heartbeat;
    const bool answers = has(senders, to) && has(environment.reaches[to], from);
    return (has(senders, from) || answers) && stall.first_loss == never;
  };
  for (raft::Member from = 0; from < members_; ++from) {
    if (!has(environment.running(), from)) continue;
    const MemberSet cut_off = MemberSet(environment.alive) - environment.reaches[from] - only(from);
    for (raft::Member to = 0; to < members_; ++to)
      if (has(cut_off, to) && has_yet_to_lose(from, to)) return false;
  }
  return true;
}

void Connections::skip(MemberSet members) {
  for (raft::Member from = 0; from < members_; ++from)
    for (raft::Member to = 0; to < members_; ++to)
      if (has(members, from) && has(members, to)) channels_[index(from, to)].last_arrival = long_ago;
}

// An arrival in the past holds up nothing.
void Connections::add_to(Hash& hash, Instant now) const {
  for (const Channel& channel : channels_) hash.add(channel.last_arrival >= now ? channel.last_arrival : long_ago);
  for (const Instant arrival : chunk_arrivals_) hash.add(arrival >= now ? arrival : long_ago);
}

}  // namespace nines::world::parts
