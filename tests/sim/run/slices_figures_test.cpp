// The gaps of clusters with many partitions on each broker, sampled in slices (analysis/exact/parts/slices.hpp), against simulations of the whole
// cluster. NINES_SLICE_CLUSTERS sets the number of random clusters, and NINES_SLICE_FIRST the first of them.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "tests/sim/run/large_clusters.hpp"
#include "tests/support/random_world.hpp"

namespace nines::scenarios::large_clusters::slices_figures_test {

Large random_cluster(std::uint64_t seed) {
  testing_worlds::Dice dice(seed, 44);
  const auto one_of = [&](const auto& all) { return all.at(static_cast<std::size_t>(dice.between(0, static_cast<int>(all.size()) - 1))); };
  Large large{.profile = one_of(std::array{"redpanda-24", "rabbitmq-4", "nats-2.14", "camunda-8.9", "tikv"})};
  large.regions = dice.chance(0.2) ? 3 : 1;
  large.replication = dice.chance(0.2) ? 5 : 3;
  large.placement = one_of(std::array{"round-robin", "across-zones", "random"});
  large.nodes = large.brokers = dice.between(large.replication, 10);
  large.partitions = dice.between(32, 80) * large.brokers;
  large.faults += fault("pause", "broker", "pause", dice.between(1, 10), lognormal("3s"));
  large.faults += fault("node", "node", "stop", dice.between(1, 3), lognormal("10min") + ", escalates: {to: zone, probability: 0.2%}");
  if (dice.chance(0.5)) large.faults += fault("drain", "node", "planned-stop", 6, "5min, arrival: regular");
  large.operations = one_of(std::array{"", "rebalance: never", "backup: {every: 1h}", "upgrades: {every: 60days}"});
  return large;
}

constexpr double z95 = 1.96;

// The standard error of the extrapolated part, as a share of it, with which the 95 % interval would just contain the raw years.
double needed_margin(const Compared& one) {
  const double noise = std::hypot(one.raw.error, one.sampled.error * one.solved.value / one.sampled.value, 0.01 * one.solved.value);
  const double lacking = std::pow((one.solved.value - one.raw.value) / z95, 2) - noise * noise;
  return lacking > 0 ? std::sqrt(lacking) / (one.solved.value - one.sampled.value) : 0;
}

// The clusters 0 to 49 have calibrated the margin, so the test begins after them.
TEST(Slices, GiveTheGapsOfRawSimulationsInRandomClusters) {
  const char* wanted = std::getenv("NINES_SLICE_CLUSTERS");
  const char* wanted_first = std::getenv("NINES_SLICE_FIRST");
  const std::size_t count = wanted == nullptr ? 2 : std::strtoull(wanted, nullptr, 10);
  const std::uint64_t first = wanted_first == nullptr ? 50 : std::strtoull(wanted_first, nullptr, 10);
  std::vector<Excess> differences;
  std::vector<double> margins;
  std::size_t missed = 0;
  for (std::uint64_t seed = first; seed < first + count; ++seed) {
    const Large large = random_cluster(seed);
    const auto plan = large.plan();
    const GapSampler sampler(plan, seed);
    ASSERT_TRUE(sampler.uses_slices()) << large.text();
    const Compared one = compare_with_years(large, plan, sampler, seed, wanted == nullptr ? 10 : 30);
    differences.push_back({.some_s = one.difference()});
    margins.push_back(needed_margin(one));
    missed += std::fabs(one.solved.value - one.raw.value) > z95 * std::hypot(one.solved.error, one.raw.error) ? 1U : 0U;
  }
  std::ranges::sort(margins);
  const auto rank = std::min(count, static_cast<std::size_t>(std::ceil(0.95 * static_cast<double>(count + 1))));
  std::printf("the interval misses %zu of %zu clusters; they would calibrate the margin to %.2f\n", missed, count, margins.at(rank - 1));
  // A true 95 % interval misses more than 6 of 50 in about one of 85 runs.
  EXPECT_LE(missed, 1 + count / 10);
  const GapSum::Mean bias = mean_of(differences, &Excess::some_s);
  std::printf("%zu clusters: slices differ from simulations by %.2f %% on average, standard error %.2f %%, spread %.1f %%\n", count, 100 * bias.value,
              100 * bias.error, 100 * bias.error * std::sqrt(static_cast<double>(count)));
  EXPECT_LT(std::fabs(bias.value), 0.005 + 0.1 / std::sqrt(static_cast<double>(count)));
}

// NATS draws each timeout from a wide range, so the last of 64 elections ends much later than the last of a slice's eight.
TEST(Slices, GiveTheLongestElectionOfTheWholeCluster) {
  const Large large{.profile = "nats-2.14", .nodes = 3, .brokers = 3, .partitions = 192, .faults = fault("node", "node", "stop", 8, "2min")};
  const auto plan = large.plan();
  const GapSampler slices(plan, 1), whole(plan, 1, GapSampler::Extent::whole_cluster);
  ASSERT_TRUE(slices.uses_slices());
  ASSERT_FALSE(whole.uses_slices());
  const GapSum expected = sampled(whole, 40), corrected = sampled(slices, 240);
  for (const auto figure : {&GapSum::some, &GapSum::of_mean, &GapSum::failovers}) {
    const GapSum::Mean found = (corrected.*figure)(), wanted = (expected.*figure)();
    EXPECT_NEAR(found.value, wanted.value, 3 * std::hypot(found.error, wanted.error));
    EXPECT_NEAR(found.value, wanted.value, 0.1 * wanted.value);
    EXPECT_LT(found.error, 0.1 * found.value);
  }
  EXPECT_DOUBLE_EQ(corrected.some_of(0).value, corrected.some().value);
  EXPECT_LT(corrected.sampled_some().value, 0.9 * expected.some().value);
}

// In about one of five crashes, one of TiKV's partitions needs a second round.
TEST(Slices, CountRareSecondRounds) {
  const GapSum::Mean found = sampled(GapSampler(random_cluster(42).plan(), 42), 120).some();
  const double simulated = 936 / seconds(year);  // The mean of 60 raw years, with a standard error of 14 s.
  EXPECT_LT(found.error, 0.06 * found.value);
  EXPECT_NEAR(found.value, simulated, 3 * found.error);
}

// Zeebe alternates the second priority, so every second partition alone would have only one of the two orders.
TEST(Slices, HaveEveryOrderOfPriorities) {
  for (const int partitions : {48, 72, 96}) {
    const Large large{
        .profile = "camunda-8.9", .nodes = 3, .brokers = 3, .partitions = partitions, .faults = fault("node", "node", "stop", 24, "2min")};
    const auto plan = large.plan();
    EXPECT_NEAR(expect_what_is_simulated(large, plan, GapSampler(plan, 1), 1, 30), 0, 0.08) << partitions;
  }
}

TEST(Slices, AddNothingForPartitionsThatFailOverTogether) {
  const auto unseen_s = [](std::uint32_t down) {
    analysis::DownCounts counts({{Instant{}, Instant{5s}, down}}, 1h, 24, 100);
    counts.add(analysis::DownCounts({}, 1h, 24, 100), 1);  // A fault that hit no leader of the slice.
    return counts.unseen().more_some_s;
  };
  EXPECT_EQ(unseen_s(8), 0);
  // With one, the second fault almost surely hits a leader of another slice. The last bin can prolong each of the two outages by a fifth.
  EXPECT_GT(unseen_s(1), 4.9);
  EXPECT_LT(unseen_s(1), 2 * 6 - 5);
}

// The solver ends such cuts early, and raw years do not.
TEST(Slices, GiveTheGapsOfCutsThatLastForHours) {
  for (const char* profile : {"redpanda-24", "nats-2.14", "camunda-8.9"}) {
    const Large large{.profile = profile, .nodes = 3, .brokers = 3, .partitions = 48, .faults = fault("cut", "zone", "cut", 8, "2h")};
    const auto plan = large.plan();
    EXPECT_NEAR(expect_what_is_simulated(large, plan, GapSampler(plan, 1), 1), 0, 0.25) << profile;
  }
}

// Sweeps measure the faults of one mode again in the lives that they have kept.
TEST(Slices, GiveTheSameForAFaultThatIsMeasuredAgain) {
  const Large large{.profile = "redpanda-24", .nodes = 3, .brokers = 3, .partitions = 100, .faults = fault("pause", "node", "pause", 8, lognormal("3s"))};
  const auto plan = large.plan();
  const GapSampler sampler(plan, 1);
  for (const std::uint64_t index : {1U, 2U}) {
    std::unique_ptr<const GapSampler::Rest> rest;
    const Excess first = sampler.life(index, {12}, &rest).front(), again = sampler.again(*rest, index, 0, 12, plan->options.modes[0]).front();
    EXPECT_GT(first.down.unseen().more_some_s, 0);
    EXPECT_EQ(again.some_s, first.some_s);
    EXPECT_TRUE(again.down == first.down);
  }
}

TEST(Slices, CountThePartitionsOfEachClusterOfAWorld) {
  world::Options options =
      Large{.profile = "redpanda-24", .nodes = 3, .brokers = 3, .partitions = 205, .faults = fault("node", "node", "stop", 8, "2min")}.plan()->options;
  world::Cluster small = options.clusters.front();
  small.name = "small";
  small.partitions.resize(6);
  const auto first = static_cast<std::uint32_t>(options.brokers.size());
  for (std::uint32_t b = 0; b < first; ++b)
    options.brokers.push_back({"small/" + std::to_string(b), options.brokers[b].node, options.brokers[b].flush});
  for (auto& replicas : small.partitions)
    for (world::Replica& replica : replicas) replica.broker = BrokerId{replica.broker.value + first};
  options.clusters.push_back(small);
  options.services = {};
  const auto plan = std::make_shared<const world::Plan>(options);
  const GapSampler slices(plan, 1), whole(plan, 1, GapSampler::Extent::whole_cluster);
  ASSERT_TRUE(slices.uses_slices());
  const std::vector<GapSum> found = analysis::sum_of(analysis::live(slices, 50), slices.rates(), 2);
  const std::vector<GapSum> expected = analysis::sum_of(analysis::live(whole, 10), whole.rates(), 2);
  for (std::size_t c = 0; c < 2; ++c)
    for (const auto figure : {&GapSum::some, &GapSum::of_mean, &GapSum::failovers})
      EXPECT_NEAR((found[c].*figure)().value, (expected[c].*figure)().value, 0.02 * (expected[c].*figure)().value) << "cluster " << c;
}

TEST(Slices, AreOnlyUsedWithManyPartitionsOnEachBroker) {
  const auto has_slices = [](int brokers, int partitions) {
    return GapSampler(Large{.nodes = brokers, .brokers = brokers, .partitions = partitions}.plan(), 1).uses_slices();
  };
  EXPECT_TRUE(has_slices(3, 48));
  EXPECT_FALSE(has_slices(3, 47));
  EXPECT_FALSE(has_slices(48, 200));
}

}  // namespace nines::scenarios::large_clusters::slices_figures_test
