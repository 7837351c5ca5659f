// An axis of election timeouts. No price decides between its values, so a rule does: the shortest timeout that lasts enough round trips.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

class TimeoutAxis {
 public:
  // The first axis that varies an election timeout, and nothing but Raft's settings with it. `space` must outlive the result.
  static std::optional<TimeoutAxis> of(const Space& space);

  // Points that differ only in this axis have the same line.
  std::uint64_t line_of(std::uint64_t point) const;

  // `points` work, and are on one line. There must be at least one.
  std::uint64_t preferred(const std::vector<std::uint64_t>& points) const;
  // The one of them with the default of its profile, if that lasts enough round trips.
  std::optional<std::uint64_t> with_default(const std::vector<std::uint64_t>& points) const;
  std::string reason(std::uint64_t preferred) const;  // "the shortest one of at least 10 round trips (1.4 s)"

 private:
  TimeoutAxis(const Space& space, std::size_t axis, const Dimension& timeouts);
  std::size_t index_at(std::uint64_t point) const;
  double seconds_at(std::uint64_t point) const { return timeouts_->numbers[index_at(point)]; }

  const Space* space_;
  const Dimension* timeouts_;
  std::uint64_t stride_ = 1;
};

}  // namespace nines::scenarios
