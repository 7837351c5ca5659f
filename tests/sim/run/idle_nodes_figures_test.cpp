// The gaps of clusters in which most faults cost nothing, because they hit no replica or move no leader.
#include <cstdint>
#include <vector>

#include <gtest/gtest.h>

#include "tests/sim/run/large_clusters.hpp"

namespace nines::scenarios::large_clusters::idle_nodes_figures_test {

Large mostly_idle(int brokers, int partitions) {
  Large large{.nodes = 40, .brokers = brokers, .partitions = partitions, .operations = "upgrades: {every: 60days}"};
  large.faults += fault("node", "node", "stop", 3, lognormal("10min") + ", escalates: {to: zone, probability: 2%}");
  large.faults += fault("drain", "node", "planned-stop", 6, "5min, arrival: regular");
  return large;
}

TEST(IdleNodes, LeaveTheGapsAsRawSimulationsHaveThem) {
  std::uint64_t seed = 0;
  for (const Large& large : {mostly_idle(3, 3), mostly_idle(40, 1), mostly_idle(40, 9)}) {
    const auto plan = large.plan();
    ++seed;
    EXPECT_NEAR(expect_what_is_simulated(large, plan, GapSampler(plan, seed), seed, 200), 0, 0.1);
  }
}

TEST(IdleNodes, AddNoNoise) {
  const auto plan = Large{.nodes = 90, .brokers = 90, .partitions = 3, .faults = fault("crash", "broker", "stop", 8, "2min")}.plan();
  // With as many faults in a run as there are brokers, each would be hit once.
  const auto mean_by = [](const GapSampler& sampler) {
    std::vector<std::vector<Excess>> lives;
    for (std::uint64_t life = 0; life < 100; ++life) lives.push_back(sampler.life(life, {5}));
    return analysis::sum_of(lives, {5}, sampler.rates(), 1).front().some();
  };
  const GapSum::Mean of_some = mean_by(GapSampler(plan, 1)), of_all = mean_by(GapSampler(plan, 1, GapSampler::Extent::whole_cluster));
  EXPECT_NEAR(of_some.value, of_all.value, 4 * of_all.error);
  EXPECT_LT(of_some.error, of_all.error / 2);
}

// RabbitMQ's leaders gather on fewer nodes with each fault, which makes later faults cheaper. So the sampled runs must be long enough.
TEST(SampledRuns, AreAsLongAsLeadersNeedToMove) {
  const Large rabbit{.profile = "rabbitmq-4", .nodes = 3, .brokers = 3, .partitions = 12, .faults = fault("node", "node", "stop", 12, "20s")};
  Large among_idle_nodes = rabbit, with_harmless_pauses = rabbit, with_many_faults = rabbit;
  among_idle_nodes.nodes = 90;
  with_harmless_pauses.faults += fault("gc", "broker", "pause", 1000, "50ms");
  with_many_faults.faults = fault("node", "node", "stop", 120, "20s");
  for (const Large& large : {among_idle_nodes, with_harmless_pauses, with_many_faults}) {
    const auto plan = large.plan();
    EXPECT_NEAR(expect_what_is_simulated(large, plan, GapSampler(plan, 1), 1, 40), 0, 0.15) << large.text();
  }
}

}  // namespace nines::scenarios::large_clusters::idle_nodes_figures_test
