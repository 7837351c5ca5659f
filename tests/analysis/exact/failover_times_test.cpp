// Percentiles of weighted failover times, against a distribution with known ones.
#include "analysis/exact/detail/failover_times.hpp"

#include <gtest/gtest.h>

#include <cmath>
#include <cstdint>
#include <vector>

#include "models/base/random.hpp"

namespace nines::analysis::failover_times_test {

using Samples = std::vector<FailoverTimes::Sample>;

TEST(FailoverTimes, WeighsFailoversByTheRateOfTheirFaults) {
  FailoverTimes times;
  EXPECT_FALSE(times.percentile(0.5));
  for (std::uint64_t run = 0; run < 16; ++run) {
    times.add(Samples{{1, 1}}, 97, run);
    times.add(Samples{{8, 1}}, 3, run);
  }
  EXPECT_NEAR(times.percentile(0.5).value().value, 1, 0.02);
  EXPECT_NEAR(times.percentile(0.99).value().value, 8, 0.16);
}

// If the interval covers 95 %, fewer than 180 of 200 intervals cover with a probability of 0.001.
TEST(FailoverTimes, TheIntervalCoversThePercentileOfAnExponentialLaw) {
  const double truth = -2 * std::log(0.01);
  int covered = 0;
  double widths = 0;
  for (std::uint64_t trial = 0; trial < 200; ++trial) {
    const Stream stream = Streams(1, trial).of(0, Purpose::injection);
    FailoverTimes times;
    for (std::uint64_t i = 0; i < 1600; ++i) times.add(Samples{{-2 * std::log(stream.uniform({i})), 1}}, 1, i / 20);
    const FailoverTimes::Percentile found = times.percentile(0.99).value();
    covered += found.low <= truth && truth <= found.high ? 1 : 0;
    widths += (found.high - found.low) / truth / 200;
  }
  EXPECT_GE(covered, 180);
  EXPECT_LT(widths, 0.4);
}

// The longest of 64 samples is below the p99 in half of the trials. The extrapolated limit is approximate, so one in eight may miss.
TEST(FailoverTimes, TheUpperLimitOfFewSamplesLiesBeyondTheLongest) {
  for (const std::uint64_t samples : {64U, 128U, 256U}) {
    int missed = 0;
    for (std::uint64_t trial = 0; trial < 400; ++trial) {
      const Stream stream = Streams(1, trial).of(0, Purpose::injection);
      FailoverTimes times;
      for (std::uint64_t i = 0; i < samples; ++i) times.add(Samples{{10 - 2 * std::log(stream.uniform({i})), 1}}, 1, i);
      missed += times.percentile(0.99).value().high < 10 - 2 * std::log(0.01) ? 1 : 0;
    }
    EXPECT_LE(missed, 50) << samples;
  }
}

}  // namespace nines::analysis::failover_times_test
