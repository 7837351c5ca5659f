// Tests that the answer to a point of a sweep depends neither on earlier points nor on the thread.
#include "sim/run/exact_point.hpp"

#include <algorithm>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/figures/detail/solved_data_loss.hpp"
#include "sim/run/figures/recovery.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace exact_point_test {

Scenario with_rates(Scenario scenario, double times) {
  for (failure::Mode& mode : scenario.faults) mode.up_time = mode.up_time.stretched(1 / times);
  return scenario;
}

// The profile and the fault rates affect availability, and the machine type does not. There are only two failure modes, because measuring the gaps of
// each one takes time.
std::vector<Scenario> points() {
  std::vector<Scenario> all;
  for (const char* profile : {"etcd-3.5", "zeebe-8.9"})
    for (const double times : {1.0, 0.8, 1.25})
      for (const char* type : {"m6i.large", "m6i.xlarge"})
        all.push_back(with_rates(library("etcd-three-zones", {{"cluster.profile", profile}, {"topology.nodePools.members.type", type}}), times));
  for (Scenario& scenario : all) scenario.faults.resize(2);
  return all;
}

TEST(ExactPoints, TheAnswerDependsOnNeitherOrderNorThreadNorMemory) {
  const std::vector<Scenario> all = points();
  const world::Options base = to_world(all[0]);
  const ExactPoints in_order(base, 7), backwards(base, 7), together(base, 7), forgetful(base, 7, 0);
  std::vector<analysis::Metrics> expected(all.size()), by_threads(all.size());
  for (std::size_t i = 0; i < all.size(); ++i) expected[i] = in_order(all[i], to_world(all[i]))->metrics;
  for (std::size_t i = all.size(); i-- > 0;) EXPECT_EQ(backwards(all[i], to_world(all[i]))->metrics, expected[i]) << i;
  std::vector<std::thread> threads;
  for (std::size_t t = 0; t < 4; ++t)
    threads.emplace_back([&, t] {
      for (std::size_t i = t; i < all.size(); i += 4) by_threads[i] = together(all[i], to_world(all[i]))->metrics;
    });
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(by_threads, expected);
  EXPECT_EQ(together.counts().kinds, 2u) << "two profiles";
  EXPECT_EQ(together.counts().worlds, 6u) << "under three rates each; a machine's price moves no leader";
  EXPECT_EQ(together.counts().points, 12u);
  for (const std::size_t i : {std::size_t{0}, std::size_t{7}}) EXPECT_EQ(forgetful(all[i], to_world(all[i]))->metrics, expected[i]);
  EXPECT_EQ(*ExactPoints(base, 7)(all[11], to_world(all[11]))->metrics.begin(), *expected[11].begin()) << "alone";
}

// A sweep that cycles through more worlds than fit finds none of them again. This is a tenth of ten thousand worlds in a tenth of the memory.
TEST(ExactPoints, TenThousandWorldsWithAllFaultsOfTheCatalogueFitIntoMemory) {
  constexpr std::uint64_t worlds = 1000;
  const Scenario base = library("camunda-three-zones");
  const ExactPoints shared(to_world(base), 7, ExactPoints::most_bytes / 10);
  for (std::uint64_t point = 0; point <= worlds; ++point) {
    const Scenario scenario = with_rates(base, 1 + static_cast<double>(point % worlds) / (10.0 * worlds));
    ASSERT_TRUE(shared(scenario, to_world(scenario)).has_value());
  }
  EXPECT_EQ(shared.counts().worlds, worlds) << "the first world was solved again";
}

TEST(ExactPoints, ASharedWorldHasTheDisastersOfItsOwnBackups) {
  const ExactPoints shared(to_world(library("etcd-three-zones")), 7);
  for (const auto& [kept, is_enough] : {std::pair{"2", false}, {"3", false}, {"48", true}, {"96", true}, {"2", false}}) {
    Scenario scenario = library("etcd-three-zones", {{"operations.backup.every", "1h"}, {"costs.backups.kept", kept}});
    std::erase_if(scenario.faults, [](const failure::Mode& mode) { return !mode.deletes; });
    const world::Options world = to_world(scenario);
    const analysis::Report report = shared(scenario, world).value();
    const analysis::Disasters reported = report.subject.clusters.at(0).disasters, own = disasters_of(world, 0);
    EXPECT_EQ(reported.retention.value().is_enough, is_enough);
    EXPECT_EQ(reported.retention.value().kept_s, own.retention.value().kept_s);
    EXPECT_EQ(reported.deletion.value().takes_s, own.deletion.value().takes_s);
    EXPECT_EQ(analysis::find(report.metrics, "data_loss.work_per_year")->value, lost_data_metrics("", world, 0).work.value().value);
  }
  EXPECT_EQ(shared.counts().worlds, 3U) << "designs with enough backups share a world";
}

analysis::Metric downtime_of(const ExactPoints& points, const Scenario& scenario) {
  const analysis::Report report = points(scenario, to_world(scenario)).value();
  return *std::find_if(report.metrics.begin(), report.metrics.end(),
                       [](const analysis::Metric& metric) { return metric.name == "downtime.minutes_per_year"; });
}

// Pauses that are ten times as long cause elections that short pauses do not. Their gaps are measured in the sampled runs of the short pauses.
TEST(ExactPoints, FaultsThatLastOtherwiseStrikeAgainInTheSameLives) {
  Scenario usual = library("etcd-three-zones");
  usual.faults.resize(3);
  Scenario longer = usual;
  const auto pause = std::find_if(longer.faults.begin(), longer.faults.end(), [](const failure::Mode& mode) { return mode.name == "process-pause"; });
  ASSERT_NE(pause, longer.faults.end());
  pause->duration = pause->duration.stretched(10);
  const ExactPoints shared(to_world(usual), 7), own(to_world(longer), 7);
  const analysis::Metric before = downtime_of(shared, usual), after = downtime_of(shared, longer), alone = downtime_of(own, longer);
  EXPECT_EQ(shared.counts().kinds, 1u);
  EXPECT_GT(*after.low, *before.high);
  EXPECT_LT(*after.low, *alone.high);
  EXPECT_GT(*after.high, *alone.low);
  EXPECT_EQ(downtime_of(ExactPoints(to_world(usual), 7), longer), after) << "the first point has the worlds that a later one simulates again";
}

TEST(ExactPoints, WhatTheExactMethodCannotExpressIsAnError) {
  Scenario scenario = library("etcd-three-zones");
  const ExactPoints known(to_world(scenario), 1);
  scenario.script.push_back({.at = 1h, .mode = "stop", .on = {"cluster/0"}, .duration = 1h});
  const auto answer = known(scenario, to_world(scenario));
  ASSERT_FALSE(answer);
  EXPECT_NE(answer.error()[0].what.text.find("scripted faults"), std::string::npos);
}

}  // namespace exact_point_test
}  // namespace nines::scenarios
