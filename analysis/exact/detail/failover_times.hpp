// The distribution of the time that a failover takes, from weighted samples. The solver derives its percentiles from it.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "analysis/stats/metric.hpp"

namespace nines::analysis {

class FailoverTimes {
 public:
  // One failover. Its time is stored as a bin of a histogram: each bin is 2 % wider than the one before.
  struct Sample {
    Sample(double seconds, double times);
    std::uint32_t bin;
    float weight;
    bool operator==(const Sample&) const = default;
  };

  // `run` numbers the sampled runs, which must be independent of each other.
  void add(std::span<const Sample> samples, double times, std::uint64_t run);

  // Seconds, with an interval of this level by the method of Woodruff (1952, Journal of the American Statistical Association 47, 635): an interval for the
  // share of longer failovers, from the spread between batches of runs, is mapped through the distribution. Beyond the longest sample, the
  // tail is taken to be exponential. Absent without any failover.
  struct Percentile {
    double value = 0, low = 0, high = 0;
    bool is_extrapolated = false;  // `high` lies beyond the longest sample.
  };
  std::optional<Percentile> percentile(double share, double level = confidence) const;
  static constexpr std::size_t batches = 8;

  std::size_t bytes() const { return bins_.capacity() * sizeof(Bin); }

 private:
  using Bin = std::array<float, batches>;
  class Weights;

  // Half the width of the interval for the share of shorter failovers.
  double margin_of(double share, double level, const Weights& weights) const;
  // The upper limit in seconds for an exponential tail, or 0 if there are enough samples.
  double limit_beyond_samples(double share, double own_margin, double level, const Weights& weights) const;

  std::vector<Bin> bins_;
  std::size_t first_used_ = ~std::size_t{0};  // Hundreds of bins before it are empty.
};

}  // namespace nines::analysis
