// Tests that simulation and exact solution agree for a cluster on two node pools, one with steady and one with spot nodes.
#include <gtest/gtest.h>

#include "analysis/exact/combine.hpp"
#include "analysis/exact/quorum.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "tests/sim/run/two_pools.hpp"

namespace nines::scenarios {
namespace pools_figures_test {

// Zone a has two spot nodes, and some partitions have replicas on both. It therefore matters that both nodes are evicted together. The self-check
// raises a false alarm (p < 1e-4) for one seed in 10,000.
TEST(PoolsOfACluster, LoseTheirQuorumsInSimulationAsOftenAsSolved) {
  const world::Options world = to_world(two_pools::scenario_of());
  const auto plan = std::make_shared<const world::Plan>(world);
  analysis::Summary summary(world);
  for (std::uint64_t r = 0; r < 60; ++r) summary.add(world::simulate(plan, 1, r));
  const auto check_against = [&](const world::Options& solved) {
    const analysis::Model model = *analysis::model_of(solved);
    return analysis::self_check(analysis::QuorumSolver(model, 0).solve(analysis::laws_of(model)),
                                analysis::variance_of_losses(model, 0, solved.modes), summary, 0, "cluster", std::nullopt);
  };
  const analysis::SelfCheck right = check_against(world);
  ASSERT_TRUE(right.quorum.has_value());
  EXPECT_FALSE(right.flagged()) << right.quorum_over;

  world::Options one_by_one = world;
  for (failure::Mode& mode : one_by_one.modes)
    if (mode.name == "spot/eviction") mode.scope = failure::Scope::node;
  EXPECT_TRUE(check_against(one_by_one).flagged()) << "spot nodes that are taken each on its own";
  world::Options alike = world;
  for (failure::Mode& mode : alike.modes)
    if (mode.name == "spot/node-loss") mode.up_time = mode.up_time.stretched(3);
  EXPECT_TRUE(check_against(alike).flagged()) << "spot nodes that fail as rarely as steady ones";
}

}  // namespace pools_figures_test
}  // namespace nines::scenarios
