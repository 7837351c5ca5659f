// Tests the settings `region`, `machine` and `load`, which are short names for longer paths.
#include <gtest/gtest.h>

#include <string>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/schema/shorthand/varied.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace shorthand_test {

Scenario changed(const std::string& text, const std::vector<Setting>& settings) {
  auto scenario = read_scenario(text, "file.yaml", catalogs(), settings);
  if (!scenario) ADD_FAILURE() << render(scenario.error(), text);
  return std::move(scenario.value());
}

std::string refusal(const std::string& text, const Setting& setting) {
  const auto scenario = read_scenario(text, "file.yaml", catalogs(), {setting});
  return scenario ? "accepted" : lines(scenario.error());
}

constexpr const char* everywhere = R"yaml(apiVersion: nines/v1
kind: Scenario
metadata: {name: us-east-1, question: "Is us-east-1/a enough?"}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  distances: [{between: [us-east-1/a, us-east-1/b], rtt: {p50: 1ms, p99: 2ms}}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge}
    others: {zones: us-east-1/a, nodes: 1, type: m6i.large}
cluster: {profile: zeebe-8.9, nodePool: brokers, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 100/s}}
script: [{at: 1h, fault: region-outage, on: us-east-1, for: 1h}]
incidents: {zone-dies: [{at: 3min, fault: zone-outage, on: us-east-1/b, for: 10min}]}
expect: [client.us-east-1/a.uptime >= 99%]
)yaml";

TEST(Shorthand, ARegionIsRenamedWhereverItStandsAndKeepsItsZones) {
  const Scenario scenario = changed(everywhere, {{"region", "eu-central-1"}});
  ASSERT_EQ(scenario.topology.regions.size(), 1u);
  EXPECT_EQ(scenario.topology.regions[0].name, "eu-central-1");
  EXPECT_EQ(scenario.topology.regions[0].zones[2].name, "eu-central-1/c");
  EXPECT_EQ(scenario.topology.pools[1].zones, (std::vector<std::string>{"eu-central-1/a"}));
  EXPECT_EQ(scenario.expect[0].metric, "client.eu-central-1/a.uptime");
  EXPECT_EQ(scenario.metadata.name, "us-east-1") << "a name is a name";
}

TEST(Shorthand, OnlyASingleRegionCanBeRenamed) {
  std::string two = everywhere;
  two.replace(two.find("{name: us-east-1, zones"), 0, "{name: us-west-2, zones: [a]}, ");
  EXPECT_NE(refusal(two, {"region", "eu-central-1"}).find("2 regions, us-west-2 and us-east-1"), std::string::npos);
}

TEST(Shorthand, AMachineIsThatOfTheBrokers) {
  const Scenario scenario = changed(everywhere, {{"machine", "m7i.xlarge"}});
  EXPECT_EQ(scenario.topology.pools[0].type, "m7i.xlarge");
  EXPECT_EQ(scenario.topology.pools[1].type, "m6i.large");
}

TEST(Shorthand, ALoadKeepsItsUnit) {
  EXPECT_EQ(changed(everywhere, {{"load", "250/s"}}).clusters[0].load.process_instances_per_s, 250);
  std::string appends = everywhere;
  appends.replace(appends.find("processInstances"), 16, "appends");
  EXPECT_EQ(changed(appends, {{"load", "250/s"}}).clusters[0].load.appends_per_s, 250);
  std::string none = everywhere;
  none.replace(none.find("{processInstances: 100/s}"), 25, "none");
  EXPECT_EQ(changed(none, {{"load", "250/s"}}).clusters[0].load.process_instances_per_s, 250);
}

TEST(Shorthand, AWrongValueIsRefusedLikeThatOfAPath) {
  EXPECT_EQ(refusal(everywhere, {"load", "many"}).find("accepted"), std::string::npos);
  EXPECT_NE(refusal(everywhere, {"region", "[a, b]"}).find("expected one value"), std::string::npos);
}

TEST(Shorthand, TheKeysOfAClusterCanBeVariedByTheirNames) {
  EXPECT_EQ(changed(three_zones(), {{"replication", "1"}}).clusters.front().replication, 1);
  Sweep sweep;
  ASSERT_TRUE(add_varied_axes({"replication=1,3", "spread=zone,node"}, sweep));
  EXPECT_EQ(sweep.axes.back().name, "cluster.spread");
  EXPECT_FALSE(add_varied_axes({"replication=1,3", "replicas=1,3"}, sweep));
}

TEST(Shorthand, ZonesAndRacksMayBeNumbers) {
  const Scenario scenario = changed(three_zones(), {{"topology",
                                                     "{regions: [{name: west, zones: [1, 2, {name: 3, racks: [1, 2]}]}], "
                                                     "nodePools: {brokers: {zones: west/*, nodes: 3}}}"}});
  EXPECT_EQ(scenario.topology.regions.front().zones.back().name, "west/3");
}

TEST(Shorthand, APeakMayHaveAnyUnitOfALoad) {
  const auto peak_of = [](const char* load) { return changed(three_zones(), {{"cluster.load", load}}).clusters.front().load.peak_per_s; };
  EXPECT_EQ(peak_of("{throughput: 100KiB/s, size: 2KiB, peak: 200KiB/s}"), 100);
  EXPECT_EQ(peak_of("{throughput: 100KiB/s, size: 2KiB, peak: 200/s}"), 200);
  EXPECT_EQ(peak_of("{processInstances: 50 tasks/s, tasksPerInstance: 5, peak: 100 tasks/s}"), 20);
  EXPECT_NE(refusal(three_zones(), {"cluster.load", "{processInstances: 5/s, peak: 1MB/s}"}).find("counts process instances"), std::string::npos);
}

}  // namespace shorthand_test
}  // namespace nines::scenarios
