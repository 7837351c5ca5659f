// Two designs under the same random failures. Coverage is measured on synthetic pairs with fixed seeds: of 300 intervals of 95 %, chance alone leaves fewer than 274
// covering (91.3 %) once in 300 suites; the limits below ask for that, or for what the estimator is known to lose where durations have heavy tails.
#include "analysis/stats/paired.hpp"

#include <gtest/gtest.h>

#include "analysis/stats/interval.hpp"
#include "tests/analysis/worlds.hpp"

namespace nines::analysis {
namespace paired_test {

using namespace test;

// What both designs suffer, and what only one of them does, a replication; durations in hours, of mean 1.
struct Storms {
  double shared = 2, only_base = 0.1, only_head = 0.1;
  double sigma = 1.2;  // Of lognormal durations, the catalogue's for zones.
  std::size_t replications = 300;
};

struct Pair {
  std::vector<double> base, head;
};

Pair pair_of(const Storms& storms, std::uint64_t seed) {
  Pair pair;
  for (std::size_t r = 0; r < storms.replications; ++r) {
    Draws draws(seed, r);
    const auto sum = [&](double rate) {
      double total = 0;
      for (std::uint64_t events = draws.poisson(rate); events > 0; --events)
        total += std::exp(storms.sigma * draws.normal() - storms.sigma * storms.sigma / 2);
      return total;
    };
    const double shared = sum(storms.shared);
    pair.base.push_back(shared + sum(storms.only_base));
    pair.head.push_back(shared + sum(storms.only_head));
  }
  return pair;
}

struct Coverage {
  int covered = 0, valued = 0, false_alarms = 0;  // Of 300; a false alarm: the whole interval is worse than the truth.
};

Coverage coverage(const Storms& storms, double largest = 1) {
  Coverage found;
  const double truth = storms.only_head - storms.only_base;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    const Pair pair = pair_of(storms, 1000 + seed);
    const Difference difference = paired(pair.base, pair.head, largest);
    found.covered += difference.low && difference.high && *difference.low <= truth && truth <= *difference.high;
    found.valued += difference.value.has_value();
    found.false_alarms += difference.low && *difference.low > truth;
  }
  return found;
}

TEST(Paired, CoversWhereNothingChangedForTheWorse) {
  const Coverage found = coverage({.only_base = 0.3, .only_head = 0.3});
  EXPECT_GE(found.covered, 280);
  EXPECT_LE(found.false_alarms, 14);
  EXPECT_GE(found.valued, 250);
}

TEST(Paired, CoversARegressionOfManyEvents) {
  const Coverage found = coverage({.only_base = 0.2, .only_head = 1.5});
  EXPECT_GE(found.covered, 274);
  EXPECT_LE(found.false_alarms, 14);
  EXPECT_GE(found.valued, 290);
}

TEST(Paired, CoversARegressionOfHeavyTails) {
  const Coverage found = coverage({.only_base = 0.3, .only_head = 0.9, .sigma = 1.4});
  EXPECT_GE(found.covered, 274);
  EXPECT_LE(found.false_alarms, 14);
}

TEST(Paired, CoversEvenDifferences) {
  const Coverage found = coverage({.only_base = 40, .only_head = 42, .sigma = 0.3, .replications = 100});
  EXPECT_GE(found.covered, 274);
  EXPECT_EQ(found.valued, 300);
}

// Many elections, and once in two hundred years a giant that only HEAD suffers: in one suite of five none is seen, and the interval must leave room for it.
TEST(Paired, LeavesRoomForGiantsThatNobodyHasSeenYet) {
  int covered = 0;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Pair pair = pair_of({.shared = 0, .only_base = 40, .only_head = 42, .sigma = 0.3}, 5000 + seed);
    for (std::size_t r = 0; r < pair.head.size(); ++r) {
      Draws giants(9000 + seed, r);
      if (giants.uniform() < 0.005) pair.head[r] += 700 * std::exp(1.2 * giants.normal() - 0.72);
    }
    const double truth = 2 + 0.005 * 700;
    const Difference difference = paired(pair.base, pair.head, 700);
    covered += difference.low && difference.high && *difference.low <= truth && truth <= *difference.high;
  }
  EXPECT_GE(covered, 280);
}

// With few events there is no value, but the bounds hold at least as often as an interval would.
TEST(Paired, BoundsWhatTooFewReplicationsShow) {
  const Coverage found = coverage({.only_base = 0.01, .only_head = 0.03, .sigma = 0.5});
  EXPECT_EQ(found.valued, 0);
  EXPECT_GE(found.covered, 290);
  EXPECT_EQ(found.false_alarms, 0);
}

TEST(Paired, NeverClaimsThatThereIsNoDifference) {
  const std::vector<double> same(1000, 3.5);
  const Difference difference = paired(same, same, 2);
  EXPECT_FALSE(difference.value);
  ASSERT_TRUE(difference.low && difference.high);
  EXPECT_NEAR(*difference.high, 3.689 * 2 / 1000, 1e-5);
  EXPECT_EQ(*difference.low, -*difference.high);
  EXPECT_EQ(difference.method, "paired, 1,000 replications, 0 of them differ: the differences give only bounds, no estimate");
  EXPECT_FALSE(paired(same, same, 0).high);
  EXPECT_FALSE(paired({}, same, 2).high);
}

// Thirty replications that all get an hour worse need no hundredth outage to say so, and cost little against Student's t.
TEST(Paired, SeesWhatEveryReplicationShows) {
  std::vector<double> base, head, changes;
  for (std::size_t r = 0; r < 60; ++r) {
    Draws draws(7, r);
    base.push_back(100 * draws.exponential());
    changes.push_back(3600 * (1 + 0.1 * draws.normal()));
    head.push_back(base.back() + changes.back());
  }
  const Difference difference = paired(base, head, 1);
  ASSERT_TRUE(difference.value && difference.low && difference.high);
  double squares = 0;
  for (const double change : changes) squares += (change - *difference.value) * (change - *difference.value);
  const Interval plain = student(*difference.value, std::sqrt(squares / 59), 60, 0.95);
  EXPECT_GT(*difference.low, 0.9 * 3600);
  EXPECT_LT(*difference.low, plain.low);  // A replication that gets as much better may just not have come yet.
  EXPECT_EQ(difference.method, "paired, 60 replications, all of them differ");
}

TEST(Paired, IsTheSameTheOtherWayRound) {
  const Pair pair = pair_of({.only_base = 0.3, .only_head = 0.8}, 5);
  const Difference one = paired(pair.base, pair.head, 1), other = paired(pair.head, pair.base, 1);
  EXPECT_DOUBLE_EQ(*one.value, -*other.value);
  EXPECT_DOUBLE_EQ(*one.low, -*other.high);
  EXPECT_DOUBLE_EQ(*one.high, -*other.low);
}

// What both suffer cancels: the interval of the difference is narrower than either design's own.
TEST(Paired, IsNarrowerThanEitherDesignAlone) {
  const Pair pair = pair_of({.shared = 5}, 3);
  const Difference difference = paired(pair.base, pair.head, 1);
  ASSERT_TRUE(difference.low && difference.high);
  double mean = 0, squares = 0;
  for (const double down : pair.head) mean += down / 300;
  for (const double down : pair.head) squares += (down - mean) * (down - mean);
  const Interval alone = student(mean, std::sqrt(squares / 299), 300, 0.95);
  EXPECT_LT(*difference.high - *difference.low, 0.5 * (alone.high - alone.low));
}

TEST(Series, AddsUpEveryReplicationOfEveryCluster) {
  Series series(two_clusters());
  world::Record record = quiet_year();
  record.outages = {outage(0, 10s, 13s), outage(1, 12s, 20s), outage(2, 100s, 107s, 1, world::Phase::quorum)};
  record.quorum_losses = {quorum_loss(2, 100s, 105s)};
  series.add(quiet_year());
  series.add(record);
  ASSERT_EQ(series.clusters().size(), 2u);
  EXPECT_EQ(series.clusters()[0].name, "orders");
  EXPECT_EQ(series.clusters()[0].down_s, (std::vector<double>{0, 10}));
  EXPECT_EQ(series.clusters()[1].down_s, (std::vector<double>{0, 7}));
  EXPECT_EQ(series.clusters()[1].beside_s, (std::vector<double>{0, 2}));
  EXPECT_DOUBLE_EQ(series.horizon_s(), seconds(year));
  EXPECT_GE(series.longest_s(), 3600);
}

}  // namespace paired_test
}  // namespace nines::analysis
