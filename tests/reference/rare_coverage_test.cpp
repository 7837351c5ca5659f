// Whether intervals of the methods for rare events cover, over many seeds: long, so without sanitizers.
#include <cmath>
#include <cstdint>
#include <cstdio>

#include <gtest/gtest.h>

#include "analysis/rare/rare.hpp"
#include "tests/analysis/exact/models.hpp"
#include "tests/analysis/rare/systems.hpp"
#include "tests/support/seeds.hpp"

namespace nines::analysis {
namespace rare_coverage_test {

struct Coverage {
  int covered = 0, refused = 0, seeds = 0;
  int all_seeds = 0;           // How many the long run tries.
  double mean = 0, error = 0;  // Of value / exact.
  double likelihood = 0;       // Mean deviation of the likelihood ratio in its standard errors, times the square root of the seeds.
};

Coverage coverage(const test::Majority& majority, RareOptions options, int all_seeds) {
  const int seeds = testing_worlds::sample_size(all_seeds);
  Coverage seen{.seeds = seeds, .all_seeds = all_seeds};
  double sum = 0, squares = 0;
  for (int seed = 1; seed <= seeds; ++seed) {
    options.seed = static_cast<std::uint64_t>(seed);
    const RareEstimate estimate = rare_quorum(majority.system, options);
    if (!estimate.value) {
      ++seen.refused;
      continue;
    }
    seen.covered += *estimate.low <= majority.exact && majority.exact <= *estimate.high ? 1 : 0;
    sum += *estimate.value / majority.exact;
    squares += *estimate.value / majority.exact * *estimate.value / majority.exact;
    if (estimate.diagnostics.likelihood_error > 0) {
      seen.likelihood += (estimate.diagnostics.likelihood - 1) / estimate.diagnostics.likelihood_error / std::sqrt(seeds);
    }
  }
  const double n = seeds - seen.refused;
  seen.mean = sum / n;
  seen.error = std::sqrt((squares / n - seen.mean * seen.mean) / n);
  std::printf("covers %.3f of %d seeds, mean of value / exact %.5f +- %.5f, likelihood ratio off by %.2f standard errors\n", seen.covered / n, seeds,
              seen.mean, seen.error, seen.likelihood);
  return seen;
}

// P(fewer than 180 of 200 | 0.95) = 9e-4 and P(fewer than 340 of 400) is less; a mean off by more than 3.5 standard errors: 5e-4.
// `least_share` applies to all seeds. With fewer, the share may be as many standard errors below 95 %.
void expect_honest(const Coverage& seen, double least_share) {
  EXPECT_EQ(seen.refused, 0);
  const double share = least_share - (0.95 - least_share) * (std::sqrt(static_cast<double>(seen.all_seeds) / seen.seeds) - 1);
  EXPECT_GE(seen.covered, std::lround(share * seen.seeds));
  EXPECT_LE(std::abs(seen.mean - 1), 3.5 * seen.error);
  EXPECT_LE(std::abs(seen.likelihood), 3.5);
}

TEST(RareEvents, OfThreeOutOfFiveAreCoveredByTheirIntervalsAndUnbiased) {
  const test::Majority five(5, Law::exponential(2000h), Law::exponential(1h));
  ASSERT_NEAR(five.exact, 1.247191433e-9, 1e-18);
  RareOptions options;
  expect_honest(coverage(five, options, 400), 0.93);
  options.relative_error = 0.005;  // The stopping rule has many looks then.
  expect_honest(coverage(five, options, 50), 0.86);
}

TEST(RareEvents, OfHeavyTailedRepairsAreCoveredToo) {
  RareOptions options;
  options.relative_error = 0.03;
  expect_honest(coverage(test::Majority(3, Law::weibull_with_mean(500h, 0.7), test::long_repair(5h)), options, 200), 0.9);
  options.relative_error = 0.08;
  expect_honest(coverage(test::Majority(5, Law::exponential(500h), test::long_repair(5h)), options, 200), 0.9);
}

TEST(RareEvents, BySplittingAreCoveredToo) {
  RareOptions options;
  options.method = RareMethod::splitting;
  options.splitting.effort = 1000;
  options.relative_error = 0.25;
  expect_honest(coverage(test::Majority(5, Law::exponential(200h), Law::exponential(1h)), options, 100), 0.88);
  expect_honest(coverage(test::Majority(3, Law::weibull_with_mean(500h, 0.7), test::long_repair(5h)), options, 100), 0.88);
}

}  // namespace rare_coverage_test
}  // namespace nines::analysis
