// How many runs sample the elections of a solved design, and whether their intervals hold.
#include "sim/run/gap_lives.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/run/evaluation.hpp"
#include "sim/run/exact_metrics.hpp"
#include "sim/run/source/source.hpp"
#include "tests/sim/run/operated.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::gap_lives_figures_test {

using analysis::GapSampler;
using analysis::GapSum;
using operated::fault;

// With the faults and the operations of a cluster in a public cloud.
Scenario in_a_cloud(int brokers, int partitions, int replication = 3) {
  const std::string count = std::to_string(brokers);
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: cloud}\ntopology:\n  regions: [{name: eu-west-1, zones: [a, b, c]}]\n"
      "  nodePools: {brokers: {zones: eu-west-1/*, nodes: " +
      count + "}}\ncluster: {profile: camunda-8.9, brokers: " + count + ", partitions: " + std::to_string(partitions) +
      ", replication: " + std::to_string(replication) + ", load: {processInstances: 20/s}}\n";
  return read_scenario(text, "cloud.yaml", embedded_catalogs()).value();
}

TEST(GapLives, AreFewerWhereEachHasMoreBrokers) {
  const auto least = [](int brokers, int partitions, int replication) {
    return GapLives::least(to_world(in_a_cloud(brokers, partitions, replication)));
  };
  EXPECT_EQ(least(3, 1, 3), 42U);
  EXPECT_EQ(least(3, 3, 3), 84U);
  EXPECT_EQ(least(5, 5, 5), 84U);
  EXPECT_EQ(least(12, 12, 3), 42U);
  EXPECT_EQ(least(30, 30, 3), 32U);
}

TEST(GapLives, TryAVeryRareFaultInEverySixteenthRunWithoutBias) {
  const std::string pause = "  rare: {scope: cluster, effect: pause, rate: 0.0001/year, duration: 1s}\n";
  const auto plan = std::make_shared<const world::Plan>(operated::world_of({1, 3, 3, 3, fault("slip", "cluster", "stop", 8, "2min") + pause, ""}));
  ASSERT_EQ(plan->options.modes.size(), 2U);
  const std::size_t rare = plan->options.modes[0].name == "rare" ? 0 : 1;
  const GapSampler sampler(plan, 1);
  const analysis::Lives lives = analysis::live(sampler, 32);
  ASSERT_EQ(lives.times[rare], analysis::seldom);
  EXPECT_EQ(std::count_if(lives.excess.begin(), lives.excess.end(), [&](const auto& life) { return life[rare].some_s > 0; }), 2);
  EXPECT_NEAR(analysis::sum_of(lives, sampler.rates(), 1).front().some_of(rare).value / sampler.per_s(rare), 1, 1e-6);
}

// The mean of all estimates stands for the true value.
void expect_intervals_to_hold(int brokers, int partitions, std::uint64_t seeds) {
  const auto plan = std::make_shared<const world::Plan>(to_world(in_a_cloud(brokers, partitions)));
  std::vector<Share> shares;
  double mean = 0;
  for (std::uint64_t seed = 0; seed < seeds; ++seed) {
    const GapSampler sampler(plan, seed);
    const std::vector<GapSum> sums = analysis::sum_of(analysis::live(sampler, GapLives::least(plan->options)), sampler.rates(), 1);
    mean += shares.emplace_back(some_down({}, sums.front(), {.of = sums, .election_s = 0})).value / static_cast<double>(seeds);
    EXPECT_LT(shares.back().high - shares.back().low, 0.08 * shares.back().value);
  }
  const auto missed = std::count_if(shares.begin(), shares.end(), [&](const Share& share) { return mean < share.low || mean > share.high; });
  std::printf("%d brokers: %td of %zu intervals miss the mean\n", brokers, missed, shares.size());
  const double expected = 0.05 * static_cast<double>(seeds);
  EXPECT_LE(static_cast<double>(missed), expected + 3 * std::sqrt(expected));
}

TEST(GapLives, GiveIntervalsThatHold) {
  const std::uint64_t intervals = testing_worlds::takes_whole_samples() ? 400 : 4;
  expect_intervals_to_hold(3, 3, intervals);
  expect_intervals_to_hold(12, 12, intervals);
}

TEST(GapLives, AddLittleToTheFailuresThatNeedNoSampling) {
  const Evaluation evaluation = Evaluator().evaluate(in_a_cloud(9, 9), {.effort = Request::Effort::ranking});
  const double failed = 1 - evaluation.metric(0, "requests.succeeded").value().value.value();
  EXPECT_LT(evaluation.failures_without_gaps(0), failed);
  EXPECT_GT(evaluation.failures_without_gaps(0), 0.8 * failed);
}

TEST(GapLives, OfARankingGiveTheSameAnswerAsNewOnes) {
  const Scenario scenario = in_a_cloud(6, 6);
  const Evaluation alone = Evaluator().evaluate(scenario);
  const Evaluator shared(alone.world(), scenario.simulation.seed);
  ASSERT_FALSE(shared.evaluate(scenario, {.effort = Request::Effort::ranking}).availability().empty());
  const analysis::Metric expected = alone.metric(0, "uptime.all").value(), found = shared.evaluate(scenario).metric(0, "uptime.all").value();
  EXPECT_EQ(found.value, expected.value);
  EXPECT_EQ(found.low, expected.low);
}

}  // namespace nines::scenarios::gap_lives_figures_test
