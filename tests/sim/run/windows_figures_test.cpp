// The gaps of large clusters, sampled in windows (analysis/exact/parts/window.hpp), against simulations of the whole cluster. NINES_WINDOW_CLUSTERS sets
// the number of random clusters.
#include <array>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <vector>

#include <gtest/gtest.h>

#include "tests/sim/run/large_clusters.hpp"
#include "tests/support/random_world.hpp"

namespace nines::scenarios::large_clusters::windows_figures_test {

Large random_cluster(std::uint64_t seed) {
  testing_worlds::Dice dice(seed, 43);
  const auto one_of = [&](const auto& all) { return all.at(static_cast<std::size_t>(dice.between(0, static_cast<int>(all.size()) - 1))); };
  Large large{.profile = one_of(std::array{"camunda-8.9", "camunda-8.10", "redpanda-24", "nats-2.14", "rabbitmq-4"})};
  large.regions = dice.chance(0.2) ? 3 : 1;
  large.replication = dice.chance(0.2) ? 5 : 3;
  large.placement = one_of(std::array{"round-robin", "round-robin", "across-zones", "random"});
  large.nodes = dice.between(48, 72) + (large.placement == "round-robin" ? 0 : 20 * large.replication);
  large.brokers = large.nodes - (dice.chance(0.3) ? 2 : 0);
  large.partitions = large.brokers + (dice.chance(0.3) ? dice.between(1, large.brokers) : 0);
  large.faults += fault("pause", "broker", "pause", dice.between(1, 10), lognormal("3s"));
  large.faults += fault("node", "node", "stop", dice.between(1, 3), lognormal("10min") + ", escalates: {to: zone, probability: 0.2%}");
  if (dice.chance(0.5)) large.faults += fault("drain", "node", "planned-stop", 6, "5min, arrival: regular");
  large.operations = one_of(std::array{"rebalance: never", "maxUnavailable: 1", "backup: {every: 1h}", "upgrades: {every: 60days}",
                                       "upgrades: {every: 60days}, rebalance: never", "upgrades: {every: 180days, by: zone}"});
  return large;
}

TEST(Windows, GiveTheGapsOfAFullSimulationInRandomClusters) {
  const char* wanted = std::getenv("NINES_WINDOW_CLUSTERS");
  const std::size_t count = wanted == nullptr ? 2 : std::strtoull(wanted, nullptr, 10);
  std::vector<Excess> differences;
  for (std::uint64_t seed = 0; differences.size() < count; ++seed) {
    ASSERT_LT(seed, 2 * count + 10) << "most of these clusters should have windows";
    const Large large = random_cluster(seed);
    const auto plan = large.plan();
    const GapSampler sampler(plan, seed);
    if (sampler.uses_windows()) differences.push_back({.some_s = expect_what_is_simulated(large, plan, sampler, seed)});
  }
  const GapSum::Mean bias = mean_of(differences, &Excess::some_s);
  std::printf("%zu clusters: windows differ from simulations by %.2f %% on average, standard error %.2f %%, spread %.1f %%\n", count,
              100 * bias.value, 100 * bias.error, 100 * bias.error * std::sqrt(static_cast<double>(count)));
  EXPECT_LT(std::fabs(bias.value), 0.01 + 0.1 / std::sqrt(static_cast<double>(count)));
}

// After an outage of everything, the last of 48 partitions is back later than the last of a window's six, and the first one sooner.
TEST(Windows, AreCorrectedByRunsOfTheWholeCluster) {
  const Large large{.profile = "nats-2.14", .faults = fault("slip", "cluster", "stop", 4, "5min") + fault("crash", "broker", "stop", 8, "2min")};
  const auto plan = large.plan();
  const GapSampler windows(plan, 1), whole(plan, 1, GapSampler::Extent::whole_cluster);
  ASSERT_TRUE(windows.uses_windows());
  ASSERT_FALSE(whole.uses_windows());
  const std::size_t slip = plan->options.modes[0].name == "slip" ? 0 : 1;
  const auto mean_of_slips = [&](const GapSampler& sampler, std::uint64_t first, std::uint64_t lives) {
    std::vector<std::uint32_t> times(sampler.modes());
    times[slip] = 2;
    Excess mean;
    for (std::uint64_t life = 0; life < lives; ++life) mean.add(sampler.life(first + life, times)[slip], 1 / static_cast<double>(lives));
    return mean;
  };
  const Excess expected = mean_of_slips(whole, 0, 30), corrected = mean_of_slips(windows, 0, 400);
  const Excess uncorrected = mean_of_slips(windows, analysis::first_pilot, 50);
  EXPECT_NEAR(corrected.some_s, expected.some_s, 0.07 * expected.some_s);
  EXPECT_NEAR(corrected.every_s, expected.every_s, 0.15 * expected.every_s);
  EXPECT_NEAR(corrected.mean_s, expected.mean_s, 0.1 * expected.mean_s);
  EXPECT_LT(uncorrected.some_s, 0.88 * expected.some_s);
}

TEST(Windows, AreNotUsedWhereTheyWouldBeWrongOrNoisy) {
  const auto has_windows = [](const Large& large) { return GapSampler(large.plan(), 1).uses_windows(); };
  EXPECT_TRUE(has_windows({.operations = "backup: {every: 1h}"}));
  EXPECT_TRUE(has_windows({.replication = 1}));
  EXPECT_FALSE(has_windows({.nodes = 12, .brokers = 12, .partitions = 12}));
  EXPECT_FALSE(has_windows({.replication = 1, .operations = "backup: {every: 1h}"})) << "one lost disk restores all partitions";
  EXPECT_FALSE(has_windows({.operations = "upgrades: {every: 30days}, rebalance: daily"})) << "one round moves the leaders of many steps";
  EXPECT_FALSE(has_windows({.faults = fault("zone", "zone", "stop", 1, "20min")})) << "only the whole cluster shows what its faults cost";
}

}  // namespace nines::scenarios::large_clusters::windows_figures_test
