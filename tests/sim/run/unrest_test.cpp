#include "sim/run/source/unrest.hpp"

#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::unrest_test {

// Three members of etcd 3.5 that wait one second for their leader. `median` is the median time of a write. One write in 100 takes 8.1 times as long.
Scenario disks(const std::string& median, const std::string& simulation = "") {
  const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: disks, question: "Do slow disks change leaders?"}
catalogs: {faults: none, prices: none}
topology:
  regions: [{name: dc, zones: [a]}]
  nodePools: {masters: {zones: dc/*, nodes: 3, disk: {fsync: {lognormal: {median: )" +
                           median + R"(, sigma: 0.9}}}}}
cluster: {profile: etcd-3.5, brokers: 3, replication: 3, load: {appends: 30/s, size: 1KiB}}
)" + simulation;
  return *read_scenario(text, "disks.yaml", embedded_catalogs());
}

TEST(Unrest, IsSeenWithoutAFault) {
  const auto slow = unrest_of(to_world(disks("300ms")), 1);
  ASSERT_TRUE(slow);
  EXPECT_TRUE(slow->is_unstable());
  EXPECT_NE(slow->sentence().find("a write takes up to 24.3 s"), std::string::npos) << slow->sentence();
  EXPECT_FALSE(unrest_of(to_world(disks("1ms")), 1)) << "a write takes 81 ms at most";
}

TEST(Unrest, OfManyPartitionsIsMeasuredOnAFew) {
  const auto with = [](std::size_t partitions) {
    world::Options world = to_world(disks("300ms"));
    world::Cluster& cluster = world.clusters.front();
    cluster.partitions.assign(partitions, std::vector(cluster.partitions.front()));
    cluster.load = {};
    return unrest_of(world, 1).value().events_per_year;
  };
  EXPECT_NEAR(with(2000) / with(20), 100, 20);
}

TEST(Unrest, ShortensWhatIsSimulatedButNotWhatTheScenarioSays) {
  Scenario slow = disks("300ms"), quick = disks("1ms"), said = disks("300ms", "simulation: {years: 2, replications: 7}\n");
  for (Scenario* each : {&slow, &quick, &said}) fit_to_unrest(*each);
  EXPECT_LT(slow.simulation.years * slow.simulation.replications, 2);
  EXPECT_GT(slow.simulation.years * slow.simulation.replications, 0.01);
  EXPECT_EQ(quick.simulation.years * quick.simulation.replications, 1000);
  EXPECT_EQ(said.simulation.years, 2);
  EXPECT_EQ(said.simulation.replications, 7);
}

}  // namespace nines::scenarios::unrest_test
