// Tests that differences from the reference architecture are reported with their costs.
#include "sim/commands/explain/against.hpp"

#include <algorithm>

#include <gtest/gtest.h>

#include "tests/sim/run/library.hpp"
#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios {
namespace against_figures_test {

std::vector<Departure> departures_of(const Scenario& scenario) {
  Variants variants(Evaluator().evaluate(scenario), {});
  return departures_of(variants);
}

const Departure* find(const std::vector<Departure>& all, const std::string& what) {
  const auto found = std::find_if(all.begin(), all.end(), [&](const Departure& one) { return one.what == what; });
  return found == all.end() ? nullptr : &*found;
}

TEST(Against, TheReferenceDepartsInNothing) { EXPECT_TRUE(departures_of(library("camunda-three-zones")).empty()); }

TEST(Against, TwoReplicasStopWithEither) {
  const auto all = departures_of(library("camunda-three-zones", {{"cluster.replication", "2"}}));
  const Departure* trap = find(all, "two replicas");
  ASSERT_NE(trap, nullptr);
  EXPECT_GT(*trap->minutes_a_year, 100);
  EXPECT_EQ(trap->instead, "three replicas");
  EXPECT_NE(trap->sentence.find("The quorum needs both"), std::string::npos);
}

TEST(Against, OfTwoZonesOneTakesTheQuorumAlong) {
  const auto all = departures_of(library("camunda-three-zones", {{"topology.nodePools.brokers.zones", "[us-east-1/a, us-east-1/b]"}}));
  const Departure* trap = find(all, "two zones");
  ASSERT_NE(trap, nullptr);
  EXPECT_GT(*trap->minutes_a_year, 1);
  EXPECT_NE(trap->sentence.find("3 of 3 partitions"), std::string::npos) << trap->sentence;
}

// The spread rule `node` fills one zone after the other: brokers 0 and 1 are in zone a, 2 and 3 in zone b, 4 and 5 in zone c.
TEST(Against, BrokersKeptApartByNodeOnlyShareZonesWithTheirNeighbours) {
  const std::vector<Setting> six{{"cluster.brokers", "6"}, {"topology.nodePools.brokers.nodes", "6"}, {"cluster.partitions", "6"}};
  EXPECT_TRUE(departures_of(library("camunda-three-zones", six)).empty());
  std::vector<Setting> by_node = six;
  by_node.push_back({"cluster.spread", "node"});
  const auto all = departures_of(library("camunda-three-zones", by_node));
  const Departure* trap = find(all, "brokers kept apart by node and not by zone");
  ASSERT_NE(trap, nullptr);
  EXPECT_GT(*trap->minutes_a_year, 1);
  EXPECT_NE(trap->sentence.find("6 of 6 partitions"), std::string::npos) << trap->sentence;
}

// Three of eight partitions have two of their four replicas in one zone. That costs 73 minutes a year compared with six brokers, calculated with the
// library's catalogues.
TEST(Against, BrokersThatFillZonesUnevenlyCostMinutes) {
  const std::vector<Setting> eight{{"cluster.brokers", "8"}, {"cluster.partitions", "8"}, {"topology.nodePools.brokers.nodes", "8"}};
  EXPECT_TRUE(departures_of(library("camunda-two-regions")).empty());
  const auto all = departures_of(library("camunda-two-regions", eight));
  const Departure* uneven = find(all, "8 brokers over 6 zones");
  ASSERT_NE(uneven, nullptr);
  EXPECT_EQ(uneven->instead, "6 brokers");
  EXPECT_NEAR(*uneven->minutes_a_year, 73, 4);  // The tolerance allows small changes of the catalogue's rates.
}

TEST(Against, AStorageOfOneProcessIsPricedByWhatUsersDoNotSee) {
  const auto all = departures_of(library("camunda-three-zones", {{"cluster.components", "{secondaryStorage: {replicas: 1}}"}}));
  const Departure* single = find(all, "a single node of secondary storage");
  ASSERT_NE(single, nullptr);
  EXPECT_GT(*single->minutes_a_year, 10);
}

TEST(Against, WhatCannotBeSolvedIsPricedBySimulation) {
  auto scenario = library("camunda-three-zones", {{"cluster.replication", "2"}});
  scenario.simulation.replications = 20;
  scenario.script.push_back({.at = 1h, .mode = "stop", .on = {"cluster/0"}, .duration = 1h});
  const auto all = departures_of(scenario);
  ASSERT_NE(find(all, "two replicas"), nullptr);
  EXPECT_GT(find(all, "two replicas")->minutes_a_year, 100);
}

}  // namespace against_figures_test
}  // namespace nines::scenarios
