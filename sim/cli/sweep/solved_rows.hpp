// The rows of a small sweep, as soon as each is solved. The journal gets them only when their whole unit is finished.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "sim/commands/sweep/points.hpp"

namespace nines::scenarios {

// All functions can be called on any thread.
class SolvedRows {
 public:
  static constexpr std::uint64_t most_points = 64;  // all() reads every point, and must not delay a stop.

  explicit SolvedRows(Points points) : points_(std::move(points)) {}

  std::string work_on(const Unit& unit);  // The same as Points::work_on() for a unit of solved points.
  std::size_t count() const;
  std::vector<Row> all() const;  // In the order of the points. Those that are not solved yet have no figures.

 private:
  Points points_;
  mutable std::mutex mutex_;
  std::map<std::uint64_t, Row> rows_;  // By point.
};

}  // namespace nines::scenarios
