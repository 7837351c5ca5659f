// Orderly stops that wait for a controller. The broker serves and votes until it can hand over, or until it is killed.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "models/failure/change.hpp"

namespace nines::world::in_sync {

// It holds back the begin of such a stop, and later returns it as a change of that one broker. The end of the stop does not
// move. Brokers are those of the whole world.
class WaitingStops {
 public:
  // The stop is announced, and no controller hears the broker.
  void announce(std::uint32_t broker, std::uint16_t mode, Instant killed_at);
  // The stop would begin now. Returns whether it waits instead.
  bool postpone(std::uint32_t broker, Instant now);

  // When step() must be called, or never.
  Instant due() const;
  // Returns the announcement of a stop that no longer waits, the begin of a stop, or nothing.
  std::optional<failure::Change> step(const std::function<bool(std::uint32_t broker)>& needs_controller);
  // A stop of these brokers, which are ascending, ends now. Returns the begin of one that is still held back.
  std::optional<failure::Change> cut_short(std::span<const std::uint32_t> brokers, Instant now);

 private:
  struct Stop {
    std::uint32_t broker = 0;
    std::uint16_t mode = 0;
    Instant ends_at;      // The process ends then at the latest.
    Instant due = never;  // never until it is postponed.

    failure::Change change(failure::Stage stage, Instant at) const;
  };
  failure::Change begin(std::vector<Stop>::iterator stop, Instant now);

  std::vector<Stop> stops_;
};

}  // namespace nines::world::in_sync
