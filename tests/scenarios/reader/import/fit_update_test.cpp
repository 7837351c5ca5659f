// Tests the Bayesian update of rates against known answers.
#include "scenarios/reader/import/fit/fit_update.hpp"

#include <gtest/gtest.h>

#include <cmath>

namespace nines::scenarios {
namespace fit_update_test {

// A lognormal prior with the median 2 and a factor of 4 to either bound.
constexpr UncertainRate lognormal_prior{.low = 0.5, .base = 2, .high = 8};
const double variance = std::pow(std::log(4.0) / 1.959964, 2);
constexpr double no_time = 1e-9;

void expect_rate(const UncertainRate& rate, const UncertainRate& known) {
  EXPECT_NEAR(rate.low / known.low, 1, 0.001);
  EXPECT_NEAR(rate.base / known.base, 1, 0.001);
  EXPECT_NEAR(rate.high / known.high, 1, 0.001);
}

TEST(FitUpdate, WithoutTimeTheRangeStays) {
  const UncertainRate skewed{.low = 1, .base = 3.03, .high = 6};
  expect_rate(updated_rates({{skewed, 0}}, 0, no_time).at(0), skewed);
  expect_rate(updated_rates({{{3, 3, 3}, 5}}, 0, 100).at(0), {3, 3, 3});
}

// In a very short time, the likelihood of n faults is rate^n. That multiplies each quantile of a lognormal distribution by exp(n sigma^2).
TEST(FitUpdate, FaultsShiftALognormalPrior) {
  const double shift = std::exp(3 * variance);
  expect_rate(updated_rates({{lognormal_prior, 3}}, 0, no_time).at(0), {0.5 * shift, 2 * shift, 8 * shift});
  expect_rate(updated_rates({{lognormal_prior, 1}}, 2, no_time).at(0), {0.5 * shift, 2 * shift, 8 * shift});
}

// The fault belongs to either mode. So each posterior is half the prior and half the shifted one, and its median lies in the middle.
TEST(FitUpdate, AFaultWithoutACauseIsSharedAmongTheModes) {
  for (const UncertainRate& rate : updated_rates({{lognormal_prior, 0}, {lognormal_prior, 0}}, 1, no_time))
    EXPECT_NEAR(rate.base, 2 * std::exp(variance / 2), 0.002);
}

// The known values come from a separate integration of prior times likelihood, with 400,000 steps in the logarithm of the rate.
TEST(FitUpdate, QuietTimeLowersAndNarrowsTheRange) {
  expect_rate(updated_rates({{{0.1, 0.5, 2}, 0}}, 0, 3).at(0), {0.06912, 0.27253, 0.86350});
  expect_rate(updated_rates({{{1, 3.03, 6}, 2}}, 0, 9).at(0), {0.35701, 0.70434, 1.27175});
}

// The known values come from a separate integration, with the negative binomial distribution written with gamma functions.
TEST(FitUpdate, ClusteredFaultsHaveANegativeBinomialLikelihood) {
  const UncertainRate known{0.48263, 1.28582, 2.83536};
  expect_rate(updated_rates({{lognormal_prior, 4, 3}}, 0, 5).at(0), known);
  expect_rate(updated_rates({{lognormal_prior, 1, 3}}, 3, 5).at(0), known);
}

}  // namespace fit_update_test
}  // namespace nines::scenarios
