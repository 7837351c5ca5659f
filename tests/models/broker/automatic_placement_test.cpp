#include "models/broker/automatic_placement.hpp"

#include <algorithm>
#include <set>

#include <gtest/gtest.h>

#include "models/broker/spread.hpp"
#include "tests/models/broker/primaries.hpp"

namespace nines::broker {
namespace automatic_placement_test {

struct Site {
  topology::Topology topology;
  std::vector<NodeId> where;

  Site(std::size_t zones, int brokers, Spread spread = Spread::zone) {
    topology.regions.push_back({"r"});
    std::vector<ZoneId> all;
    for (std::size_t z = 0; z < zones; ++z) {
      topology.zones.push_back({"r/" + std::to_string(z), RegionId{0}});
      all.push_back(ZoneId{z});
    }
    where = spread_brokers(topology, add_nodes(topology, "pool", all, brokers), brokers, spread);
  }

  std::size_t zones_of(const Partition& partition) const {
    std::set<ZoneId> zones;
    for (const Assignment& replica : partition) zones.insert(topology.nodes[where[static_cast<std::size_t>(replica.broker)].index()].zone);
    return zones.size();
  }
};

int spread_of(const std::vector<int>& counts) {
  return *std::max_element(counts.begin(), counts.end()) - *std::min_element(counts.begin(), counts.end());
}

TEST(AutomaticPlacement, AcrossZonesUsesAsManyZonesAsItCanAtAnyNumberOfBrokers) {
  for (const std::size_t zones : {2u, 3u, 4u})
    for (int brokers = 5; brokers <= 10; ++brokers)
      for (const int replicas : {3, 5})
        for (const Spread spread : {Spread::zone, Spread::node}) {
          const Site site(zones, brokers, spread);
          const Partitions placement = across_zones(site.topology, site.where, 12, replicas);
          EXPECT_TRUE(faults_of(placement, brokers, replicas).empty());
          for (const Partition& partition : placement) {
            EXPECT_EQ(site.zones_of(partition), std::min(zones, static_cast<std::size_t>(replicas))) << zones << " zones, " << brokers << " brokers";
            EXPECT_TRUE(has_primary(partition));
          }
        }
}

TEST(AutomaticPlacement, AcrossZonesSharesTheLeadersAlthoughOneZoneHasFewerBrokers) {
  const Site site(3, 5);
  EXPECT_LE(spread_of(primaries(across_zones(site.topology, site.where, 12, 3), 5)), 1);
}

TEST(AutomaticPlacement, AcrossZonesIsRoundRobinWhereThatIsAsGood) {
  const Site site(3, 6);
  EXPECT_EQ(across_zones(site.topology, site.where, 12, 3), round_robin(6, 12, 3));
}

// 8 of the 20 sets of three among six brokers span three zones. 300 independent pairs of partitions stay within 0.1 of that with probability 0.9996.
TEST(AutomaticPlacement, ARandomPlacementIsEvenAndIgnoresZones) {
  const Site site(3, 6);
  const Partitions placement = at_random(6, 600, 3);
  EXPECT_TRUE(faults_of(placement, 6, 3).empty());
  EXPECT_LE(spread_of(primaries(placement, 6)), 2);
  const auto apart = std::count_if(placement.begin(), placement.end(), [&](const Partition& one) { return site.zones_of(one) == 3; });
  EXPECT_NEAR(static_cast<double>(apart) / 600, 0.4, 0.1);
}

}  // namespace automatic_placement_test
}  // namespace nines::broker
