// orchestration.partitioning of the chart of 8.10, as camunda-docs describe it in "Configure zone-aware multi-region deployments".
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/schema/layout.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace partitioning_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

// The zones have 3, 2 and 2 brokers, and 2, 2 and 1 replicas.
std::string three_zones(const std::string& a, const std::string& b, const std::string& c, const std::string& more = "") {
  return "orchestration:\n  partitionCount: 4\n" + more + "  partitioning:\n    scheme: zone-aware\n    zone: " + a +
         "\n    zones:\n      - {name: " + a + ", numberOfBrokers: 3, numberOfReplicas: 2, priority: 3}\n      - {name: " + b +
         ", numberOfBrokers: 2, numberOfReplicas: 2, priority: 2}\n      - {name: " + c + ", numberOfBrokers: 2, numberOfReplicas: 1, priority: 1}\n";
}

std::vector<std::string> shares_of(const Imported& imported) {
  std::vector<std::string> shares;
  for (const ZoneShare& share : imported.scenario.clusters.at(0).shares) shares.push_back(share.zone + ' ' + std::to_string(share.replicas));
  return shares;
}

TEST(Partitioning, SumsUpBrokersAndReplicasOfZonesThatAreRegions) {
  const Imported imported = import_helm({three_zones("us-east-1", "us-east-2", "us-west-2", "  podDisruptionBudget: {enabled: true}\n")});
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "zeebe-8.10");
  EXPECT_EQ(cluster.brokers, 7);
  EXPECT_EQ(cluster.partitions, 4);
  EXPECT_EQ(cluster.replication, 5);
  EXPECT_THAT(shares_of(imported), ElementsAre("us-east-1 2", "us-east-2 2", "us-west-2 1"));
  EXPECT_EQ(partitions_missing_shares(cluster, imported.scenario.topology), 0);
  EXPECT_EQ(imported.scenario.operations->max_unavailable, 3);
  EXPECT_THAT(imported.warnings, Not(HasSubstr("the loss of")));
  EXPECT_THAT(imported.warnings, Not(HasSubstr("partitioning")));
}

TEST(Partitioning, TellsRegionsFromAvailabilityZonesByTheirNames) {
  EXPECT_THAT(shares_of(import_helm({three_zones("frankfurt", "paris", "milan")})), ElementsAre("eu-central-1 2", "eu-west-3 2", "eu-south-1 1"));
  EXPECT_THAT(shares_of(import_helm({three_zones("eu-west-1a", "eu-west-2a", "eu-west-1b")})),
              ElementsAre("eu-west-1/eu-west-1a 2", "eu-west-2/eu-west-2a 2", "eu-west-1/eu-west-1b 1"));
  EXPECT_THAT(shares_of(import_helm({three_zones("eastus", "eastus2", "westus2")})), ElementsAre("eastus 2", "eastus2 2", "westus2 1"));
  EXPECT_THAT(shares_of(import_helm({three_zones("'no'", "'1'", "'true'")})), ElementsAre("us-east-1/no 2", "us-east-1/1 2", "true 1"));
  const std::string own = three_zones("red", "green", "blue");
  EXPECT_THAT(import_helm({own}).warnings, HasSubstr("the zone 'red' is treated as a region at an unknown distance"));
  EXPECT_THAT(shares_of(import_helm({own}, {.regions = {"eu-west-1"}})), ElementsAre("eu-west-1/red 2", "eu-west-1/green 2", "eu-west-1/blue 1"));
  EXPECT_THAT(import_helm({own}, {.regions = {"a", "b"}}).errors, HasSubstr("3 zones need as many regions"));
}

TEST(Partitioning, RefusesWhatTheChartRefuses) {
  EXPECT_THAT(import_helm({three_zones("a", "b", "a")}).errors, HasSubstr("the zone 'a' is listed twice"));
  EXPECT_THAT(import_helm({three_zones("a", "b", "c", "  clusterSize: 6\n")}).errors, HasSubstr("is 6, but the zones add up to 7"));
  EXPECT_THAT(import_helm({three_zones("a", "b", "c"), "orchestration: {partitioning: {scheme: round-robin}}\n"}).errors,
              HasSubstr("without 'scheme: zone-aware'"));
  EXPECT_THAT(import_helm({"orchestration: {partitioning: {scheme: zone-aware}}\n"}).errors, HasSubstr("needs a list of zones"));
}

TEST(Partitioning, HasTheNumberOfRegionsSince810) {
  const std::string values = "orchestration: {clusterSize: 4, replicationFactor: 4, partitioning: {numberOfZones: 2, zoneIndex: 1}}\n";
  EXPECT_EQ(import_helm({values}).scenario.topology.regions.size(), 2u);
  EXPECT_THAT(import_helm({values + "global: {multiregion: {regions: 2}}\n"}).errors, HasSubstr("remove global.multiregion"));
  const Imported old = import_helm({values}, {.chart_version = "8.9"});
  EXPECT_EQ(old.scenario.topology.regions.size(), 1u);
  EXPECT_THAT(old.warnings, HasSubstr("has no key 'orchestration.partitioning'"));
}

}  // namespace partitioning_test
}  // namespace nines::scenarios
