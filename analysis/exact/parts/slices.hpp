// A slice is every k-th partition of a cluster with many partitions on each broker, as a small world of its own.
//
// Partitions do not act on each other. They only share the faults, and their brokers' failure detectors. So a slice with the same brokers is a
// sample of the cluster, and gives all sums over partitions. It does not give the time in which any or all of them are down: the longest of many
// gaps is longer than the longest of a few, and a broker that leads few partitions may lead none of the slice. DownCounts estimates that difference.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "analysis/exact/excess.hpp"
#include "analysis/exact/parts/window.hpp"
#include "models/world/plan.hpp"

namespace nines::analysis {

// The same world with only those partitions for whose number `keeps` is true. Its brokers take as long to start as with all of them.
world::Plan with_partitions(const world::Plan& whole, const std::function<bool(std::size_t)>& keeps);

class Slices {
 public:
  // Null if no cluster has enough partitions to gain by slices.
  static std::shared_ptr<const Slices> of(const world::Plan& whole);
  // `counts`: the number of slices of each cluster. Each divides the largest.
  Slices(const world::Plan& whole, std::vector<std::uint32_t> counts);

  const std::shared_ptr<const world::Plan>& chosen_by(double u) const;  // `u`: uniform in (0, 1).

  // `seen` is from the world of `slice`. Estimates the cost of a fault that `lasts` so long for the whole cluster.
  Excess of_fault(const Observed& seen, Duration lasts, const world::Plan& slice, std::size_t cluster) const;

 private:
  std::vector<std::uint32_t> counts_;
  std::vector<std::uint32_t> first_;  // By cluster: its first partition. The last entry is the number of all partitions.
  std::vector<std::shared_ptr<const world::Plan>> plans_;
};

}  // namespace nines::analysis
