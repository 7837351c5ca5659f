#include "sim/engine/cluster/in_sync/sessions.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace nines::world::in_sync {

Instant next_tick(Instant origin, Duration step, Instant t) { return origin + (t - origin + step - 1ns) / step * step; }

Sessions::Sessions(const Layout& layout, const Streams& streams) : layout_(&layout), streams_(streams), brokers_(layout.brokers.size()) {
  // The first controller was elected at some time before the run.
  const Duration period = std::max(layout.rules.balances_every, layout.rules.session);
  elected_at_ -= from_seconds(seconds(period) * streams_.of(layout.keys.front(), Purpose::initial_state).uniform({}));
}

double Sessions::phase(std::uint32_t broker, Instant at) const {
  return streams_.of(layout_->keys[broker], Purpose::phase).uniform({.index = static_cast<std::uint64_t>(count_ns(at))});
}

Replicas Sessions::replicas_on(std::span<const std::uint32_t> brokers) const {
  // Shifting the word moves the only member of all four sets at once. No set overflows into its neighbour.
  std::uint64_t sets = 0;
  for (std::size_t member = 0; member < brokers.size(); ++member) sets |= std::bit_cast<std::uint64_t>(brokers_[brokers[member]].alone) << member;
  return std::bit_cast<Replicas>(sets);
}

void Sessions::set_condition(std::uint32_t broker, const Condition& condition) {
  Session& session = brokers_[broker];
  const bool stops = session.condition.runs && !condition.runs;
  const bool starts = !session.condition.runs && condition.runs;
  if ((stops && !session.is_stopping) || condition.has_lost_disk || condition.has_damaged_log) session.has_crashed = true;
  if (starts) {
    session.is_registered = false;
    session.is_stopping = false;
  }
  session.condition = condition;
}

bool Sessions::announce_stop(Instant now, std::uint32_t broker) {
  Session& session = brokers_[broker];
  if (!session.condition.runs || session.condition.is_paused) return false;
  session.is_stopping = true;
  if (session.is_fenced || !is_heard(broker)) return false;
  decide(broker);
  // It sends one more heartbeat. A new process tries to register at the same interval.
  const InSyncRules& rules = layout_->rules;
  session.registers_from = now + rules.session + from_seconds(seconds(rules.heartbeat) * (1 + phase(broker, now)));
  return true;
}

void Sessions::set_controller(Instant now, std::optional<BrokerId> controller, bool is_new) {
  controller_ = controller;
  if (!controller || !is_new) return;
  elected_at_ = now;
  for (Session& session : brokers_) {
    if (!session.is_fenced) session.expires = now + layout_->rules.session;
    session.registers_from = now;
  }
}

void Sessions::reset() {
  for (Session& session : brokers_) session = {.condition = session.condition, .is_registered = false, .is_fenced = true};
}

void Sessions::review(Instant now, std::uint32_t broker, const Environment& environment) {
  const InSyncRules& rules = layout_->rules;
  Session& session = brokers_[broker];
  const bool is_cut_off = controller_ && environment.are_connected && !environment.are_connected(layout_->brokers[broker], *controller_);
  const bool reaches = session.condition.runs && !session.condition.is_paused && !is_cut_off;
  session.sends_heartbeats = reaches && session.is_registered;
  const auto first_if = [](bool holds) { return holds ? only(0) : MemberSet{}; };
  session.alone = {.running = first_if(session.condition.runs),
                   .stalled = first_if(session.condition.is_paused || session.condition.disk_hangs),
                   .registered = first_if(session.is_registered),
                   .unfenced = first_if(!session.is_fenced)};
  if (session.is_fenced) {
    if (!controller_ || !reaches || session.is_stopping)
      session.due = never;
    else if (session.due == never)
      session.due = std::max(now, session.registers_from) + rules.admission;
    return;
  }
  // A new process cannot register while the session of the old one lasts, so a quick restart does not shorten the wait.
  if (session.sends_heartbeats) {
    if (controller_) session.expires = never;
  } else if (session.expires == never) {
    const Instant last_heartbeat = now - from_seconds(seconds(rules.heartbeat) * phase(broker, now));
    session.expires = last_heartbeat + rules.session;
  }
  session.due = controller_ && session.expires != never ? next_tick(elected_at_, rules.session_check(), std::max(now, session.expires)) : never;
}

Sessions::Decision Sessions::decide(std::uint32_t broker) {
  Session& session = brokers_[broker];
  session.due = never;
  session.expires = never;
  session.is_fenced = !session.is_fenced;
  if (session.is_fenced) return Decision::fenced;
  session.is_registered = true;
  return std::exchange(session.has_crashed, false) ? Decision::admitted_after_crash : Decision::admitted;
}

}  // namespace nines::world::in_sync
