// Compares the scheduler's layouts and the chance of surviving every zone with an enumeration that follows the rules pod by pod.
#include "models/broker/detail/zone_chance.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "models/base/hash.hpp"
#include "models/broker/automatic_placement.hpp"
#include "models/broker/spread.hpp"

namespace nines::broker {
namespace zone_chance_test {

struct Site {
  topology::Topology topology;
  std::vector<NodeId> nodes;

  // The number of nodes in each zone of each region.
  explicit Site(const std::vector<std::vector<int>>& regions) {
    for (const auto& zones : regions) {
      topology.regions.push_back({"r" + std::to_string(topology.regions.size())});
      for (const int count : zones) {
        topology.zones.push_back({"z" + std::to_string(topology.zones.size()), RegionId{topology.regions.size() - 1}});
        for (const NodeId node : add_nodes(topology, "pool", {ZoneId{topology.zones.size() - 1}}, count)) nodes.push_back(node);
      }
    }
  }
  ZoneDraws draws(int brokers) const { return scheduler_draws(topology, nodes, brokers); }
};

Site even(std::size_t zones, int brokers) { return Site({std::vector<int>(zones, brokers)}); }

using Layout = std::vector<ZoneId>;

// Each pod goes to a zone of its region with the fewest pods, and among those to one with the emptiest node.
void schedule(const Site& site, std::size_t brokers, Layout layout, double chance, std::map<Layout, double>& all) {
  if (layout.size() == brokers) {
    all[layout] += chance;
    return;
  }
  std::map<std::pair<std::ptrdiff_t, std::ptrdiff_t>, std::vector<ZoneId>> ranked;
  for (std::size_t z = 0; z < site.topology.zones.size(); ++z) {
    if (site.topology.zones[z].region.index() != layout.size() % site.topology.regions.size()) continue;
    const auto pods = std::count(layout.begin(), layout.end(), ZoneId{z});
    const auto nodes = std::count_if(site.topology.nodes.begin(), site.topology.nodes.end(), [&](const auto& node) { return node.zone == ZoneId{z}; });
    ranked[{pods, pods / nodes}].push_back(ZoneId{z});
  }
  const std::vector<ZoneId>& best = ranked.begin()->second;
  layout.emplace_back();
  for (const ZoneId zone : best) {
    layout.back() = zone;
    schedule(site, brokers, layout, chance / static_cast<double>(best.size()), all);
  }
}

// The zones whose loss stops a partition, and the sum of the partitions that they stop.
std::pair<std::size_t, int> harm(const Layout& layout, const Partitions& partitions) {
  std::set<ZoneId> fatal;
  int stopped = 0;
  for (const ZoneId lost : std::set(layout.begin(), layout.end()))
    for (const Partition& partition : partitions) {
      const auto runs = [&](const Assignment& replica) { return layout[static_cast<std::size_t>(replica.broker)] != lost; };
      if (2 * std::count_if(partition.begin(), partition.end(), runs) > std::ssize(partition)) continue;
      fatal.insert(lost);
      ++stopped;
    }
  return {fatal.size(), stopped};
}

struct Dice {
  Hash hash;
  int between(int least, int most) {
    hash.add(std::uint64_t{1});
    return least + static_cast<int>(hash.value() % static_cast<std::uint64_t>(most - least + 1));
  }
};

// Five standard errors: a false alarm has a chance of 6e-7.
void expect_sampled(const ZoneChance& sampled, double truth) {
  ASSERT_GT(sampled.samples, 0u);
  const auto n = static_cast<double>(sampled.samples);
  EXPECT_NEAR(sampled.value, truth, 5 * std::sqrt(truth * (1 - truth) / n) + 5 / n);
}

TEST(ZoneChance, EachFurtherThreeBrokersMustRepeatTheOrderOfTheFirstThree) {
  for (const int brokers : {3, 6, 9, 12, 300, 999}) {
    const ZoneChance chance = chance_of_draws(even(3, brokers).draws(brokers), round_robin(brokers, 2 * brokers, 3));
    EXPECT_EQ(chance.samples, 0u) << brokers;
    EXPECT_NEAR(chance.value / std::pow(6.0, 1 - brokers / 3), 1, 1e-9) << brokers;
  }
}

TEST(ZoneChance, APossibleLayoutNeverGetsTheChanceZero) {
  EXPECT_GT(chance_of_draws(even(3, 666).draws(1998), round_robin(1998, 1998, 3)).value, 0);
  EXPECT_EQ(chance_of_draws(even(3, 667).draws(2000), round_robin(2000, 2000, 3)).value, 0);
}

TEST(ZoneChance, ACertainLayoutIsExactHoweverManyOutcomesThereAre) {
  const ZoneChance chance = chance_of_draws(even(8, 50).draws(400), round_robin(400, 400, 5));
  EXPECT_EQ(chance.value, 1);
  EXPECT_EQ(chance.samples, 0u);
}

TEST(ZoneChance, SumSamplesAndMedianAgreeWithAnEnumerationOfDrawnClusters) {
  Dice dice;
  int uncertain = 0;
  for (int run = 0; run < 400; ++run) {
    SCOPED_TRACE(run);
    std::vector<std::vector<int>> regions(static_cast<std::size_t>(dice.between(1, 2)));
    for (auto& zones : regions)
      for (int z = dice.between(2, 4); z > 0; --z) zones.push_back(dice.between(1, 3));
    const Site site(regions);
    const int replication = dice.between(3, 5), brokers = dice.between(replication, 8), count = dice.between(1, 8);
    const Partitions partitions = dice.between(0, 1) == 0 ? round_robin(brokers, count, replication) : at_random(brokers, count, replication);
    std::map<Layout, double> all;
    schedule(site, static_cast<std::size_t>(brokers), {}, 1, all);
    const ZoneDraws draws = site.draws(brokers);
    const Layout median = median_layout(draws, partitions);
    ASSERT_TRUE(all.contains(median));
    double safe = 0, better = 0, worse = 0;
    for (const auto& [layout, chance] : all) {
      const auto own = harm(layout, partitions);
      ASSERT_EQ(survives_every_zone(layout, partitions), own.second == 0);
      safe += own.second == 0 ? chance : 0;
      better += own < harm(median, partitions) ? chance : 0;
      worse += own > harm(median, partitions) ? chance : 0;
    }
    EXPECT_LE(std::max(better, worse), 0.5 + 1e-9);
    const ZoneChance chance = chance_of_draws(draws, partitions);
    EXPECT_EQ(chance.samples, 0u);
    EXPECT_NEAR(chance.value, safe, 1e-9);
    EXPECT_EQ(chance.value == 1, safe > 1 - 1e-9);
    if (chance.value > 0 && chance.value < 1 && ++uncertain <= 30) expect_sampled(chance_of_draws(draws, partitions, 0), safe);
  }
  EXPECT_GT(uncertain, 30);
}

TEST(ZoneChance, TheSampledMedianOfALargeClusterKeepsTheCountsEvenAndIsTypical) {
  const Partitions partitions = round_robin(300, 300, 3);
  const Layout median = median_layout(even(3, 100).draws(300), partitions);
  for (std::size_t z = 0; z < 3; ++z) EXPECT_EQ(std::count(median.begin(), median.end(), ZoneId{z}), 100);
  // Two of three partitions span two rounds, and each of them has a zone twice with a chance of 2 in 3.
  EXPECT_NEAR(harm(median, partitions).second, 200 * 2 / 3.0, 4);
}

// Follows the rule of at_random() broker by broker, through every tie.
double enumerated(const Layout& layout, Partitions so_far, std::size_t partitions, std::size_t replication) {
  if (so_far.back().size() == replication) {
    if (harm(layout, {so_far.back()}).second > 0) return 0;
    if (so_far.size() == partitions) return 1;
    so_far.emplace_back();
  }
  std::vector<int> held(layout.size());
  for (const Partition& partition : so_far)
    for (const Assignment& replica : partition) ++held[static_cast<std::size_t>(replica.broker)];
  for (const Assignment& replica : so_far.back()) held[static_cast<std::size_t>(replica.broker)] = 1000;
  const int fewest = *std::min_element(held.begin(), held.end());
  double sum = 0;
  so_far.back().emplace_back();
  for (std::size_t b = 0; b < held.size(); ++b) {
    so_far.back().back().broker = static_cast<int>(b);
    if (held[b] == fewest) sum += enumerated(layout, so_far, partitions, replication);
  }
  return sum / static_cast<double>(std::count(held.begin(), held.end(), fewest));
}

TEST(ZoneChance, ARandomPlacementAgreesWithAnEnumerationOfItsTies) {
  Dice dice;
  int uncertain = 0;
  for (int run = 0; run < 100; ++run) {
    SCOPED_TRACE(run);
    const int replication = dice.between(3, 5), partitions = dice.between(1, replication == 3 ? 3 : 2);
    Layout layout(static_cast<std::size_t>(dice.between(replication + 1, 6)));
    for (ZoneId& zone : layout) zone = ZoneId{static_cast<std::size_t>(dice.between(0, 3))};
    const double truth = enumerated(layout, {{}}, static_cast<std::size_t>(partitions), static_cast<std::size_t>(replication));
    const ZoneChance chance = chance_at_random(layout, partitions, replication);
    EXPECT_EQ(chance.samples, 0u);
    EXPECT_NEAR(chance.value, truth, 1e-9);
    if (chance.value > 0 && chance.value < 1 && ++uncertain <= 20) expect_sampled(chance_at_random(layout, partitions, replication, 0), truth);
  }
  EXPECT_GT(uncertain, 20);
}

}  // namespace zone_chance_test
}  // namespace nines::broker
