#include "sim/run/figures/survived.hpp"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/figures/design_scorecard.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/random_world.hpp"

namespace nines::scenarios {
namespace {

// Whether every partition keeps a majority without the nodes whose bits are set.
bool keeps_majorities(const world::Options& world, std::uint32_t lost) {
  const auto& partitions = world.clusters.front().partitions;
  return std::all_of(partitions.begin(), partitions.end(), [&](const std::vector<world::Replica>& replicas) {
    const auto runs = [&](const world::Replica& one) { return (lost >> world.brokers[one.broker.index()].node.index() & 1U) == 0; };
    return 2 * static_cast<std::size_t>(std::count_if(replicas.begin(), replicas.end(), runs)) > replicas.size();
  });
}

std::string tolerated_words(const std::string& name, const std::vector<Setting>& settings = {}) {
  const Scenario scenario = library(name, settings);
  const analysis::Scorecard card = design_scorecard(layout_metrics(scenario, to_world(scenario)), {}, &scenario);
  return std::ranges::find(card, analysis::score_row_of(analysis::named::tolerated), &analysis::Score::row)->words;
}

TEST(Survived, AgreesWithTryingEverySetOfMachinesAndEveryZone) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    const auto drawn = testing_worlds::random_world(seed);
    const world::Options& world = drawn.options;
    const std::vector<topology::Node>& nodes = world.topology.nodes;
    auto fewest = static_cast<int>(nodes.size());
    for (std::uint32_t lost = 0; lost < 1U << nodes.size(); ++lost)
      if (!keeps_majorities(world, lost)) fewest = std::min(fewest, std::popcount(lost));
    std::vector<std::uint32_t> zones(world.topology.zones.size());
    for (std::size_t n = 0; n < nodes.size(); ++n) zones[nodes[n].zone.index()] |= 1U << n;
    const analysis::SurvivedFailures survives = survived_failures(world, 0);
    EXPECT_EQ(survives.machines + 1, static_cast<std::size_t>(fewest)) << drawn.text;
    EXPECT_EQ(survives.zone, std::all_of(zones.begin(), zones.end(), [&](std::uint32_t lost) { return keeps_majorities(world, lost); })) << drawn.text;
  }
}

TEST(Survived, AnUpgradeUsesUpOneFailure) {
  EXPECT_EQ(tolerated_words("etcd-three-zones"), "1 failed member; no other may fail while an upgrade restarts one");
  EXPECT_EQ(tolerated_words("etcd-five-nodes"), "2 failed members; 1 may fail while an upgrade restarts one");
  EXPECT_EQ(tolerated_words("camunda-replication-two"), "no failed broker; an upgrade stops it");
}

TEST(Survived, MembersOnOneMachineFailTogether) {
  EXPECT_TRUE(tolerated_words("etcd-five-nodes", {{"topology.nodePools.members.nodes", "3"}}).starts_with("1 failed machine;"));
}

TEST(Survived, TwoRegionsNeedAFailover) {
  const auto survived = [](const char* name) { return survived_failures(to_world(library(name)), 0); };
  EXPECT_FALSE(survived("camunda-two-regions").region || survived("camunda-two-regions").region_by_failover);
  EXPECT_FALSE(survived("camunda-two-regions-failover").region);
  EXPECT_TRUE(survived("camunda-two-regions-failover").region_by_failover);
  EXPECT_TRUE(survived("camunda-three-regions").region);
}

TEST(Survived, NamesTheFunctionsThatAZoneTakesWithIt) {
  const Scenario scenario = library("camunda-storage-one-node");
  const std::vector<std::string> lost = survived_failures(to_world(scenario), 0).zone_takes;
  EXPECT_EQ(std::count(lost.begin(), lost.end(), "monitor-in-operate"), 1);
  EXPECT_TRUE(survived_failures(to_world(library("camunda-eks")), 0).zone_takes.empty());
}

}  // namespace
}  // namespace nines::scenarios
