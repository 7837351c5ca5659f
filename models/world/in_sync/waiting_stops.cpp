#include "models/world/in_sync/waiting_stops.hpp"

#include <algorithm>

#include "models/failure/timeline.hpp"

namespace nines::world::in_sync {

failure::Change WaitingStops::Stop::change(failure::Stage stage, Instant at) const {
  const failure::Element element{failure::Scope::broker, broker, 0};
  return {.at = at, .element = element, .effect = failure::Effect::planned_stop, .stage = stage, .mode = mode};
}

void WaitingStops::announce(std::uint32_t broker, std::uint16_t mode, Instant killed_at) {
  stops_.push_back({.broker = broker, .mode = mode, .ends_at = killed_at});
}

bool WaitingStops::postpone(std::uint32_t broker, Instant now) {
  const auto stop = std::ranges::find_if(stops_, [&](const Stop& one) { return one.broker == broker && one.due == never; });
  if (stop == stops_.end()) return false;
  stop->due = now;
  return true;
}

Instant WaitingStops::due() const { return stops_.empty() ? never : std::ranges::min(stops_, {}, &Stop::due).due; }

std::optional<failure::Change> WaitingStops::step(const std::function<bool(std::uint32_t)>& needs_controller) {
  // In tests/real/kafka, brokers have found a new controller after about half a second.
  constexpr Duration retry = 500ms;
  const auto stop = std::ranges::min_element(stops_, {}, &Stop::due);
  const Instant now = stop->due;
  if (now >= stop->ends_at) return begin(stop, now);
  if (needs_controller(stop->broker)) {
    stop->due = std::min(now + retry, stop->ends_at);
    return std::nullopt;
  }
  stop->due = stop->ends_at = now + failure::notice;
  return stop->change(failure::Stage::announce, now);
}

std::optional<failure::Change> WaitingStops::cut_short(std::span<const std::uint32_t> brokers, Instant now) {
  const auto is_held = [&](const Stop& one) { return one.due != never && std::ranges::binary_search(brokers, one.broker); };
  const auto stop = std::ranges::find_if(stops_, is_held);
  return stop == stops_.end() ? std::nullopt : std::optional(begin(stop, now));
}

failure::Change WaitingStops::begin(std::vector<Stop>::iterator stop, Instant now) {
  const failure::Change change = stop->change(failure::Stage::begin, now);
  stops_.erase(stop);
  return change;
}

}  // namespace nines::world::in_sync
