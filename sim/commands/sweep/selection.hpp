// The points of a space that a user selects with `--only`, by number or by values of axes.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

class Selection {
 public:
  Selection() = default;  // Selects all points.
  // Each text is a point's number ("17") or AXIS=VALUE, with the value as the sweep's file writes it. A point is selected if it has one of the
  // numbers, and for each named axis one of its values.
  static Result<Selection> of(const Space& space, const std::vector<std::string>& texts);

  std::uint64_t most(const Space& space) const;  // The largest number of points that can be selected.
  bool holds(const Space& space, std::uint64_t point) const;

 private:
  std::set<std::uint64_t> numbers_;
  std::vector<std::set<std::size_t>> values_;  // For each dimension, the selected values. An empty set means all values.
};

}  // namespace nines::scenarios
