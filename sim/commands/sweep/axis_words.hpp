// Short names for the axes of a sweep and their values, for tables and sentences.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/rewording.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

std::vector<std::string> axis_titles(const std::vector<Dimension>& axes);  // As AxisWords::title() gives them.

// The nouns of the product at a point. They are the general ones if an axis changes the product, or if its clusters differ in it.
analysis::ProductWords product_words(const Space& space, std::uint64_t point);

// "The 2 regions are us-east-1 and us-east-2." for these points, if the short name `regions` has chosen them.
std::vector<std::string> chosen_regions_said(const Space& space, const std::vector<std::uint64_t>& points);

class AxisWords {
 public:
  explicit AxisWords(const Space& space);

  // The end of the axis's path in words, long enough to tell it from the other axes: "zones", "zone-outage rate".
  const std::string& title(std::size_t axis) const { return axes_[axis].title; }
  // "a, b" for [us-east-1/a, us-east-1/b], if all zones of the axis are in that region. Numbers that a range has generated are rounded.
  const std::string& value(std::size_t axis, std::size_t index) const { return axes_[axis].values[index]; }
  const std::string& region(std::size_t axis) const { return axes_[axis].region; }  // The region that value() leaves out; mostly empty.

  std::string design(std::uint64_t point) const;                                              // "brokers 3, zones us-east-1/*"
  std::string conditions(std::uint64_t point, std::optional<std::size_t> except = {}) const;  // "zone-outage rate 0.2/year, duration 8h"

 private:
  struct Words {
    std::string title, region;
    std::vector<std::string> values;
  };
  template <class Wanted>
  std::string said(std::uint64_t point, Wanted is_wanted) const;

  const Space* space_;
  std::vector<Words> axes_;
};

}  // namespace nines::scenarios
