// How many partitions of a slice are down at each moment of the faults of one mode. It gives the longest of a whole cluster's elections.
//
// A slice misses the time in which only partitions of other slices are down. This is the problem of unseen species. If f1 and f2 are the times
// with exactly one and two partitions down, t further slices add t f1 - t^2 f2 + ... (Good and Toulmin 1956, Biometrika 43, 45). That series
// diverges, so its first rational approximation is used (Daley and Smith 2013, Nature Methods 10, 325). Partitions that fail over together,
// because they share a failure detector, are never down alone and add nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "models/base/time.hpp"

namespace nines::analysis {

class DownCounts {
 public:
  // A time in which the same number of partitions is down, at least one, and all have a quorum.
  struct Stretch {
    Instant from, to;
    std::uint32_t down = 0;
    double weight = 1;
  };

  DownCounts() = default;
  // Of one fault that `lasts` so long, in a slice of so many `partitions`, which is one of `slices`. The stretches are in the order of time.
  DownCounts(const std::vector<Stretch>& stretches, Duration lasts, std::uint32_t partitions, std::uint32_t slices);

  void add(const DownCounts& other, double times);
  bool operator==(const DownCounts&) const = default;

  // What the other slices change, summed over all faults.
  struct Unseen {
    double more_some_s = 0;   // Some partition is down for so much longer.
    double less_every_s = 0;  // All partitions are down for so much less.
  };
  Unseen unseen() const;
  std::uint32_t slices() const { return slices_; }
  std::size_t bytes() const;

 private:
  struct Seconds {
    float some_down = 0, one_down = 0, two_down = 0, none_up = 0, one_up = 0, two_up = 0;
    bool operator==(const Seconds&) const = default;
  };
  // Comparable outages: the first ones, or all later ones, of faults whose lengths are within a factor of two.
  struct Pool {
    float outages = 0;            // A fault without such an outage counts as one.
    std::vector<Seconds> by_age;  // By the time since the outage began, in bins that grow by a fifth.
    bool operator==(const Pool&) const = default;
    void add(const Stretch& stretch, Instant began, std::uint32_t partitions);
  };

  std::uint32_t slices_ = 1;
  std::vector<Pool> pools_;
};

}  // namespace nines::analysis
