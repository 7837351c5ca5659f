// Importance measures and minimal cut sets, read off a binary decision diagram.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "analysis/exact/structure.hpp"

namespace nines::analysis {

class DiagramMeasures {
 public:
  // Of every element of `failed`, also of those that do not occur.
  static std::vector<Importance> importance(const Diagram& diagram, std::span<const double> failed);
  // The minimal sets of at most `order` elements whose failure is the system's: the smaller first, then ascending.
  static std::vector<CutSet> cut_sets(const Diagram& diagram, std::size_t order);
};

}  // namespace nines::analysis
