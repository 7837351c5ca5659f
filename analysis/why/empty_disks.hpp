// How often independent faults leave a majority of a partition's disks empty at once, or all of them. A disk is empty from its fault until its broker
// is back and has been sent the data.
#pragma once

#include <cstddef>

#include "analysis/exact/quorum.hpp"
#include "models/base/result.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// Events a second, with limits that allow for the approximation.
struct RateRange {
  double value = 0, low = 0, high = 0;
  void add(double per_s, double low_factor, double high_factor) {
    value += per_s;
    low += per_s * low_factor;
    high += per_s * high_factor;
  }
};

// Both look only at modes with the effect `replace`.
Result<Recurring> majority_empty(const world::Options& options, std::size_t cluster);
RateRange all_empty(const world::Options& options, std::size_t cluster);

// Whether the brokers come back from its faults without any data.
inline bool empties_brokers(const failure::Mode& mode) { return traits(mode.effect).disk == failure::DiskDamage::all; }

}  // namespace nines::analysis
