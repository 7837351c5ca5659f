// Whether intervals cover the truth, over hundreds of experiments.
#include <cmath>
#include <cstdint>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/stats/compound_poisson.hpp"
#include "analysis/stats/summary.hpp"
#include "tests/analysis/worlds.hpp"

namespace nines::analysis {
namespace summary_coverage_test {

using namespace test;
using test::Draws;

TEST(CompoundPoisson, ItsLimitsCoverWhateverTheRateAndTheBudget) {
  constexpr int experiments = 250;
  const double least = 0.95 - 4 * std::sqrt(0.95 * 0.05 / experiments);  // False alarm below 3e-5 each.
  for (const double rate : {0.05, 0.5, 3.0}) {                           // Outages a period; lognormal with sigma 1.4 and mean 1; 200 periods seen.
    for (const double budget : {0.5, 3.0, 10.0}) {
      const auto length = [](Draws& draws) { return std::exp(1.4 * draws.normal() - 0.98); };
      Draws many(71, 0);
      constexpr int periods = 200000;
      int over = 0;
      for (int period = 0; period < periods; ++period) {
        double sum = 0;
        for (std::uint64_t left = many.poisson(rate); left > 0; --left) sum += length(many);
        over += sum > budget;
      }
      const double truth = static_cast<double>(over) / periods;
      int covered = 0;
      for (int e = 1; e <= experiments; ++e) {
        Draws draws(72, static_cast<std::uint64_t>(e));
        std::vector<CompoundPoisson::Outages> seen;
        for (std::uint64_t left = draws.poisson(200 * rate); left > 0; --left) seen.push_back({length(draws), 1});
        const Estimate spent = CompoundPoisson(seen, 200, 1).exceeds(budget);
        covered += spent.low.value_or(0) <= truth && truth <= *spent.high;
      }
      EXPECT_GE(covered, least * experiments) << "rate " << rate << ", budget " << budget << ", truth " << truth;
    }
  }
}

// A year's downtime drawn from its law, a thousand times: the printed interval must hold what it says it holds.
TEST(Summary, TheIntervalOfUptimeCovers) {
  // Per year: 0.4 outages of a zone, exponential with mean 1 h, and 12 elections of 5 s. 400 years: about 160 repairs.
  const double truth = 1 - (0.4 * 3600 + 12 * 5) / seconds_a_year;
  int covered = 0;
  constexpr int experiments = 500;
  for (int e = 0; e < experiments; ++e) {
    Summary summary(three_zones(1));
    for (std::uint64_t r = 0; r < 400; ++r) {
      Draws draws(42, static_cast<std::uint64_t>(e) * 400 + r);
      world::Record record = quiet_year();
      Duration next = 1h;  // Outages stand in a row: when they happen does not matter here.
      for (std::uint64_t left = draws.poisson(12); left > 0; --left, next += 1h) record.outages.push_back(outage(0, next, next + 5s));
      for (std::uint64_t left = draws.poisson(0.4); left > 0; --left) {
        const Duration length = from_seconds(3600 * draws.exponential());
        record.outages.push_back(outage(0, next, next + length, 1, world::Phase::quorum));
        next += length + 1h;
      }
      summary.add(record);
    }
    const Metric all = summary.headline();
    ASSERT_EQ(all.bound(), Bound::two_sided);
    covered += *all.low <= truth && truth <= *all.high;
  }
  EXPECT_GE(covered, (0.95 - 4 * 0.00975) * experiments);  // False alarm below 3e-5.
}

}  // namespace summary_coverage_test
}  // namespace nines::analysis
