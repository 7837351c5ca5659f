#include "sim/engine/cluster/group/deferred_changes.hpp"

#include <algorithm>

namespace nines::world::parts {
namespace {

// How long the slowest link takes to transmit a full batch of entries.
Duration slowest_batch(const Context& c) {
  Duration slowest{0};
  for (const std::uint16_t link : c.group.links) slowest = std::max(slowest, c.plan.links[link].transmission(c.profile.append_batch_bytes));
  return slowest;
}

// How long the group needs to forget that a member was away for `absence`. Absent if no bound is known.
std::optional<Duration> time_to_forget(const Context& c, const Quiet& bounds, Duration absence) {
  const Duration without_load = 2 * (bounds.window + c.profile.heartbeat);
  if (!c.is_loaded()) return without_load;
  constexpr std::int64_t empty_entries_per_batch = 1'000'000;
  const std::int64_t entries_per_batch = c.group.arrival_bytes > 0 ? c.profile.append_batch_bytes / c.group.arrival_bytes : empty_entries_per_batch;
  const std::int64_t proposals_per_batch = std::max<std::int64_t>(1, entries_per_batch / c.group.arrival_entries);
  // Each round trip brings at least one batch. The member may never catch up, unless that is more than twice what is
  // proposed meanwhile. A heartbeat must not wait too long behind a batch either.
  const Duration interval = c.group.arrival_interval;
  const Duration batch = slowest_batch(c);
  const Duration round = 2 * (bounds.lag + batch);
  if (proposals_per_batch * interval <= 2 * round || batch + bounds.lag >= bounds.slack) return std::nullopt;
  const Duration until_gone = 2 * c.profile.election_timeout;
  const std::int64_t missing = (absence + 2 * without_load + until_gone) / interval + c.profile.append_window + 2;
  return without_load + until_gone + 2 * round * (missing / proposals_per_batch + 1);
}

bool changes_only_processes(const Environment& present, const Environment& next) {
  if (next.reaches != present.reaches || next.quality != present.quality || next.clients != present.clients) return false;
  return next.same_disks(present) && (next.lost | next.corrupt | next.dark) == 0;
}

}  // namespace

bool DeferredChanges::are_possible(const View& view, Instant t) {
  if (view.membership.is_changing()) return false;  // Any change may let a member join or leave.
  return !view.connections.remembers_cuts(t);       // A member that stops resets its stalled channels.
}

std::optional<Duration> DeferredChanges::absence_before(const Context& c, const View& view, const Quiet& bounds, raft::Member leader, Instant t,
                                                        const Environment& next) const {
  const Environment& present = latest(view.environment);
  const auto can_write = [&](const Environment& one) { return reaches_quorum(one, view.membership.configuration(), leader); };
  const auto only_if = [](bool is_safe, Duration absence) { return is_safe ? std::optional(absence) : std::nullopt; };
  const MemberSet stopped = MemberSet(present.alive) - next.alive;
  const MemberSet started = MemberSet(next.alive) - present.alive;
  if (!changes_only_processes(present, next)) return std::nullopt;
  // After a restart, a lost fetch is sent again much later. With delayed flushes, the state of a disk depends on its past.
  if ((c.followers_fetch() || c.delays_flushes()) && (stopped | started) != 0) return std::nullopt;
  // A member that hurries after its start may campaign before it hears the leader.
  if (started != 0 && c.profile.short_wait.after_start) return std::nullopt;

  const bool undoes_last = !empty() && next == (changes_.size() > 1 ? changes_[changes_.size() - 2].next : view.environment);
  if (undoes_last) {
    const Duration absence = t - changes_.back().at;
    if (present.paused != 0) {
      const bool reads_first = c.profile.after_pause == raft::AfterPause::messages_first && !c.followers_fetch() && can_write(present);
      return only_if(absence < bounds.slack || reads_first, absence);
    }
    // Until the leader considers a member gone, appends to it count as in flight, and may delay the first contact.
    const Duration until_gone = 2 * c.profile.election_timeout + bounds.lag + 2 * c.profile.heartbeat;
    return only_if(!c.is_loaded() || (c.profile.flush.follower_before_ack && absence > until_gone), absence);
  }

  // The effects of two changes must not overlap.
  if ((!empty() && t < forgotten_at_) || present.paused != 0) return std::nullopt;
  if (next.paused != 0) return only_if(next.alive == present.alive, 0ns);
  if (started == 0) return only_if(can_write(next), 0ns);
  // A member that was already down when the group fell asleep has missed an unknown part of the log.
  return only_if(stopped == 0 && !c.is_loaded() && started - view.environment.alive == 0, 0ns);
}

bool DeferredChanges::add(const Context& c, const View& view, const Quiet& bounds, raft::Member leader, Instant t, const Environment& next, std::uint16_t cause) {
  const std::optional<Duration> absence = absence_before(c, view, bounds, leader, t, next);
  const std::optional<Duration> to_forget = absence ? time_to_forget(c, bounds, *absence) : std::nullopt;
  if (!to_forget) return false;
  const quorum::Configuration& configuration = view.membership.configuration();
  const bool stays_writable = reaches_quorum(latest(view.environment), configuration, leader) && reaches_quorum(next, configuration, leader);
  // Storage will not know when the leader missed its proposals. That matters until all entries of that time are flushed.
  const bool misses_proposals = c.delays_flushes() && c.is_loaded() && has(latest(view.environment).paused, leader);
  changes_.push_back({t, cause, !stays_writable, next});
  forgotten_at_ = t + *to_forget + (misses_proposals ? c.profile.flush.delay + c.group.arrival_interval : 0ns);
  return true;
}

void DeferredChanges::clear_folded_in() {
  folded_in_ += changes_.size();
  changes_.clear();
}

}  // namespace nines::world::parts
