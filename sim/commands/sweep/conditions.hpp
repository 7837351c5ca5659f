// Tells the axes of a sweep that somebody chooses (replicas, machines) from its conditions, which nobody chooses (a failure rate, the load).
#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

// An axis with several paths is a condition if all of them are, or if one changes the load: a disk type with its failure rate is still a choice.
bool is_condition(const Axis& axis);

// A point is one design under one set of conditions. Each of the two is numbered like the point at which all other axes have their first value.
struct PointParts {
  std::uint64_t design = 0, conditions = 0;
};
PointParts parts_of(const Space& space, std::uint64_t point);

// The points that differ from `anchor` only on this axis, and itself. Of a long axis, they are evenly spread.
inline constexpr std::size_t most_points_of_a_line = 12;
std::vector<std::uint64_t> line_through(const Space& space, std::uint64_t anchor, std::size_t axis);

// The settings of a point's axes that are no conditions.
std::vector<Setting> design_settings(const Space& space, std::uint64_t point);

}  // namespace nines::scenarios
