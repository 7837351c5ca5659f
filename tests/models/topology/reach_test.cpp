#include "models/topology/reach.hpp"

#include <gtest/gtest.h>

#include "models/base/check.hpp"

namespace nines::topology {
namespace reach_test {

ZoneId zone(std::size_t i) { return ZoneId{i}; }

TEST(Reach, AOneWayCutLeavesTheOtherWayOpen) {
  Network network(3);
  network.cut(zone(0), zone(1));
  EXPECT_FALSE(network.reaches(zone(0), zone(1)));
  EXPECT_TRUE(network.reaches(zone(1), zone(0)));
  EXPECT_FALSE(network.connected(zone(0), zone(1)));
}

TEST(Reach, OverlappingCutsHealOneAfterTheOther) {
  Network network(3);
  network.cut(zone(0), zone(1));
  network.cut(zone(0), zone(1));
  network.heal(zone(0), zone(1));
  EXPECT_FALSE(network.connected(zone(0), zone(1)));
  network.heal(zone(0), zone(1));
  EXPECT_TRUE(network.whole());
  EXPECT_EQ(network, Network(3));
}

TEST(Reach, HealingWhatNobodyCutIsABrokenInvariant) {
  Network network(2);
  EXPECT_THROW(network.heal(zone(0), zone(1)), BrokenInvariant);
}

}  // namespace reach_test
}  // namespace nines::topology
