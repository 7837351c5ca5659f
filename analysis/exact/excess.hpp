// What one fault costs beyond the loss of a quorum, read from what a world noted around it.
#pragma once

#include <cstdint>
#include <vector>

#include "analysis/exact/detail/down_counts.hpp"
#include "analysis/exact/detail/failover_times.hpp"
#include "models/base/time.hpp"
#include "models/world/record.hpp"

namespace nines::analysis {

// Beyond the loss of a quorum, per fault or per second of time, whichever is said.
struct Excess {
  double some_s = 0;                                    // Some partition cannot be written.
  double every_s = 0;                                   // None can.
  double mean_s = 0;                                    // Averaged over the partitions.
  double failovers = 0;                                 // Elections that partitions waited for.
  double failover_s = 0;                                // And for how long, added up.
  std::vector<FailoverTimes::Sample> failover_times{};  // Each of them. add() leaves this list unchanged.
  double every_lost_s = 0;                              // No excess, but a measure for it: the time in which no partition has a quorum.
  double delayed_s = 0;                                 // The part of mean_s in which commands only wait for a leader.
  DownCounts down{};                                    // Only of a slice (parts/slices.hpp). add() leaves it unchanged.
  bool operator==(const Excess&) const = default;
  void add(const Excess& other, double times) {
    some_s += times * other.some_s;
    every_s += times * other.every_s;
    mean_s += times * other.mean_s;
    failovers += times * other.failovers;
    failover_s += times * other.failover_s;
    every_lost_s += times * other.every_lost_s;
    delayed_s += times * other.delayed_s;
  }
};

// How a fault is simulated whose cost grows with how long it lasts: half of those that have lasted for `whole`, 2 * `whole`, 4 * `whole` and so on are followed
// further, and count twice from then on. That leaves every mean as it is, and a fault of a day costs no more than a few of an hour.
class Thinning {
 public:
  Thinning() = default;  // None: everything is followed.
  // `u`: uniform in (0, 1), decides how far this fault is followed.
  Thinning(Instant begins, Instant ends, Duration whole, double u);

  Instant followed_until() const { return until_; }  // never: to its end and beyond.
  double weight(Instant t) const;                    // Of what happens just before `t`.
  double weighed_s(Instant from, Instant to) const;  // The time between them, in seconds, as it counts.

 private:
  Instant begins_ = never, ends_ = never, until_ = never;
  Duration whole_{0};
};

// The excess of what a record holds from `since` on, for partitions first .. first + count - 1.
Excess excess_of(const world::Record& record, Instant since, std::uint32_t first, std::uint32_t count, const Thinning& thinning = {});

}  // namespace nines::analysis
