// Equally likely samples of a law, for means that have no closed form.
#pragma once

#include <cstddef>
#include <vector>

#include "models/base/law.hpp"

namespace nines {

// Keeps the quantiles that all laws of a kind share, so it pays to use one grid for many laws.
class LawGrid {
 public:
  explicit LawGrid(std::size_t size);

  // Element i is exactly seconds(law.sample((i + 0.5) / size)).
  std::vector<double> samples_s(const Law& law) const;

 private:
  double middle_of(std::size_t cell) const { return (static_cast<double>(cell) + 0.5) / static_cast<double>(normal_.size()); }

  std::vector<double> normal_, exponential_;  // The quantiles of the standard laws.
};

}  // namespace nines
