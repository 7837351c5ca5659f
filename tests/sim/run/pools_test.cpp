// Tests how the brokers of one cluster are distributed over two node pools, one with steady and one with spot nodes.
#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "tests/sim/run/two_pools.hpp"

namespace nines::scenarios {
namespace pools_test {

TEST(PoolsOfACluster, TakeItsBrokersZoneByZoneTheFirstPoolFirst) {
  const world::Options world = to_world(two_pools::scenario_of());
  std::vector<std::string> nodes;
  for (const world::Broker& broker : world.brokers) nodes.push_back(world.topology.nodes[broker.node.index()].name);
  EXPECT_EQ(nodes, (std::vector<std::string>{"steady-0", "steady-1", "steady-2", "spot-0", "spot-1", "spot-2", "spot-3"}));
  EXPECT_EQ(world.brokers[3].flush.mean_s(), 0.005) << "its disk is its own node's";
  EXPECT_NE(world.brokers[0].flush.mean_s(), 0.005);
}

}  // namespace pools_test
}  // namespace nines::scenarios
