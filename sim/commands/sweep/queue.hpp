// Determines the order in which the units of a sweep are processed. Expensive units come first, so that all workers finish at about the same time.
// The cost of a point is measured when its first unit is done, and estimated before that. The order does not affect the results.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <queue>
#include <set>
#include <vector>

#include "sim/commands/sweep/unit.hpp"

namespace nines::scenarios {

class Queue {
 public:
  // `units` must be sorted. `guess` returns the relative cost of a replication of a point. If it is empty, all points have the same cost.
  explicit Queue(std::vector<Unit> units, const std::function<double(std::uint64_t point)>& guess = {});

  // Returns the next unit, or nothing if all units were handed out. Only one thread may call it at a time.
  std::optional<Unit> next();
  void done(const Unit& unit, double seconds);

  std::uint64_t size() const { return units_.size(); }
  std::uint64_t finished() const { return finished_; }
  // The remaining work in seconds for one worker. Nothing before the first unit is done.
  std::optional<double> seconds_left() const;

 private:
  // The consecutive units of one point.
  struct Group {
    std::uint32_t next = 0, end = 0;  // Indices into units_.
    float cost = 1;                   // The cost of a replication or of a solved point: first an estimate, then in seconds.
    bool known = false;
  };
  struct Dear {
    float cost = 0;  // The cost of the group's next unit.
    std::uint32_t group = 0;
    bool operator<(const Dear& other) const { return cost != other.cost ? cost < other.cost : group > other.group; }
  };
  static double weight(const Unit& unit) { return unit.count == 0 ? unit.points : unit.count; }
  std::size_t group_of(const Unit& unit) const;
  Unit take(std::size_t group);

  std::vector<Unit> units_;
  std::vector<Group> groups_;
  std::vector<std::uint32_t> fresh_;  // Groups of which no unit was handed out yet, the most expensive last.
  std::priority_queue<Dear> known_;   // Started groups with known cost and with units left.
  std::set<std::uint32_t> unknown_;   // Started groups with unknown cost and with units left.
  std::uint64_t finished_ = 0;
  double guessed_left_ = 0;  // The estimated cost of all unfinished units.
  double guessed_done_ = 0, seconds_done_ = 0;
  std::vector<float> guesses_;  // The estimated cost for each group.
};

}  // namespace nines::scenarios
