// The gaps of clusters in which most brokers or nodes hold no replica. Faults are then sampled only where they cost something.
#include <cstdint>

#include <gtest/gtest.h>

#include "tests/scenarios/run/large_clusters.hpp"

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
  const GapSum::Mean of_some = sampled(GapSampler(plan, 1), 40).some();
  const GapSum::Mean of_all = sampled(GapSampler(plan, 1, GapSampler::Extent::whole_cluster), 40).some();
  EXPECT_NEAR(of_some.value, of_all.value, 4 * of_all.error);
  EXPECT_LT(of_some.error, of_all.error / 2);
}

}  // namespace nines::scenarios::large_clusters::idle_nodes_figures_test
