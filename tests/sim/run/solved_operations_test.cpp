// Tests that the solver answers for the complete design: with its restores, failovers and disruption budget.
#include <cmath>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/exact/band.hpp"
#include "analysis/exact/capability.hpp"
#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/why/outages.hpp"
#include "analysis/why/sensitivity.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/sim/run/operated.hpp"

namespace nines::scenarios {
namespace solved_operations_test {

using namespace operated;
using analysis::Mechanism;

constexpr double year_h = 8766;

double hours_down(const world::Options& world, std::size_t cluster = 0) {
  const analysis::Model model = analysis::model_of(world).value();
  return analysis::QuorumSolver(model, cluster).some_lost(analysis::laws_of(model)).fraction * year_h;
}

analysis::Attribution causes(const world::Options& world) {
  const analysis::Model model = analysis::model_of(world).value();
  return analysis::attribute(model, 0, world, analysis::cut_sets_of(model, 0), std::vector<double>(world.modes.size()), 1, 2'000);
}

world::Options restored() {
  return world_of({1, 1, 1, 1, fault("disk", "node", "replace", 1, "1h") + fault("crash", "broker", "stop", 1, "2h"),
                   "backup: {every: 1h, detection: 1h, decision: 2h, download: 4h, start: 1h}"});
}

world::Options failed_over(const std::string& duration, const std::string& more = "") {
  return world_of({2, 4, 1, 4, fault("link", "region-pair", "cut", 1, duration),
                   "failover: {detection: 15min, decision: 15min, reroute: 15min, removal: 15min}" + more});
}

world::Options production() {
  return to_world(
      library("camunda-two-regions-failover", {{"topology.nodePools.brokers.zones", "[eu-west-2/a, eu-west-2/b, eu-west-3/a, eu-west-3/b]"},
                                               {"cluster.brokers", "4"},
                                               {"operations.backup.every", "1h"},
                                               {"operations.maxUnavailable", "1"}}));
}

// The machine is back during the three hours of the decision, and five hours follow.
TEST(SolvedOperations, ARestoreIsChargedToTheModeThatLostTheData) {
  const world::Options world = restored();
  EXPECT_NEAR(hours_down(world), 8 + 2, 0.03);
  const analysis::Blame disk = causes(world).modes[world.modes[0].name == "disk" ? 0 : 1];
  EXPECT_NEAR(disk.trigger, 0.8, 0.005);
  EXPECT_NEAR(disk.but_for * year_h, 8, 0.03);
}

TEST(SolvedOperations, ALostRegionCostsTheShorterOfFaultAndFailover) {
  EXPECT_NEAR(hours_down(failed_over("30min")), 0.5, 0.002);
  EXPECT_NEAR(hours_down(failed_over("5h")), 1, 0.005);
  EXPECT_NEAR(hours_down(failed_over("{exponential: {mean: 1h}}")), 1 - std::exp(-1), 0.003);
}

// Four nights of 16 hours and a weekend of 64.
TEST(SolvedOperations, AFailoverWaitsForWorkingHours) {
  EXPECT_NEAR(hours_down(failed_over("70h", ", coverage: 8x5")), 1 + (4 * 16 * 16 + 64 * 64) / 2.0 / 168, 0.25);
}

TEST(SolvedOperations, AFailoverHelpsOnlyItsOwnCluster) {
  world::Options world = failed_over("5h");
  world.clusters.push_back(world.clusters.front());
  EXPECT_NEAR(hours_down(world, 0), 1, 0.005);
  EXPECT_NEAR(hours_down(world, 1), 5, 0.005);
}

// Each of the 36 drains a year meets a crash of two other brokers, for half of its hour on average.
TEST(SolvedOperations, UnderABudgetOnlyFaultsThatBeginDuringTheWorkCount) {
  const std::string drains = fault("drain", "node", "planned-stop", 12, "1h"), crashes = fault("crash", "broker", "stop", 1, "5h");
  EXPECT_EQ(hours_down(world_of({1, 3, 1, 3, drains, "maxUnavailable: 1"})), 0);
  const double added = hours_down(world_of({1, 3, 1, 3, drains + crashes, "maxUnavailable: 1"})) - hours_down(world_of({1, 3, 1, 3, crashes, ""}));
  EXPECT_NEAR(added / (36 * 2 / year_h * 0.5), 1, 0.01);
}

TEST(SolvedOperations, CausesOutagesAndRangesAreThoseOfTheHeadline) {
  const world::Options world = production();
  const double down = hours_down(world) / year_h;
  const analysis::Attribution why = causes(world);
  double trigger = 0, shared = 0, outages_s = 0;
  for (const analysis::Blame& blame : why.modes) {
    trigger += blame.trigger;
    shared += blame.shared;
    EXPECT_LE(blame.but_for, down);
  }
  EXPECT_NEAR(trigger, 1, 1e-9);
  EXPECT_NEAR(shared, 1, 1e-9);
  for (const auto& [length_s, a_year] : analysis::outages_a_year(why, world.modes, 5)) outages_s += length_s * a_year;
  EXPECT_NEAR(outages_s / seconds(year) / down, 1, 0.01);
  const std::vector<double> no_gaps(world.modes.size());
  const analysis::Band band = analysis::catalogue_band(world, 0, no_gaps, 1).value();
  EXPECT_LT(band.low, 0.9 * down);
  EXPECT_GT(band.high, 1.1 * down);
  const analysis::Sensitivity tornado = analysis::sensitivity_of(world, 0, no_gaps, 0).value();
  EXPECT_FALSE(tornado.swings.empty());
  for (const analysis::Swing& swing : tornado.swings) {
    EXPECT_LT(swing.at_low, down);
    EXPECT_GT(swing.at_high, down);
  }
}

TEST(SolvedOperations, AModelIsReusedWithOtherRatesAndDurations) {
  world::Options world = production();
  const analysis::Model model = analysis::model_of(world).value();
  for (failure::Mode& mode : world.modes) {
    mode.up_time = mode.up_time.stretched(0.7);
    if (mode.duration.kind == Law::Kind::lognormal) mode.duration.b *= 1.1;
  }
  EXPECT_DOUBLE_EQ(analysis::QuorumSolver(model, 0).some_lost(analysis::laws_of(model, world.modes)).fraction * year_h, hours_down(world));
}

TEST(SolvedOperations, ACapabilityIsDownWithItsPartition) {
  for (world::Options world : {restored(), failed_over("5h")}) {
    world.services.capabilities.assign(1, {});
    world.services.capabilities[0].works.kind = services::Expression::Kind::partition;
    const auto answers = analysis::capabilities_of(analysis::model_of(world).value(), world, std::vector<analysis::PartitionGaps>(1));
    EXPECT_NEAR(answers.at(0).value().without * year_h, hours_down(world), 1e-6);
  }
}

TEST(Reduce, LeavesOutOnlyWhatNeedsASimulation) {
  // Crashes interrupt nearly every attempt to restore.
  world::Options world = world_of(
      {1, 1, 1, 1,
       fault("disk", "node", "replace", 1, "1h") + fault("crash", "broker", "stop", 500, "1min") + fault("drain", "node", "planned-stop", 4, "5min"),
       "backup: {every: 1h, download: 48h}, maxUnavailable: 1"});
  EXPECT_FALSE(analysis::model_of(world));
  world.script.emplace_back();
  const analysis::Reduced reduced = analysis::reduce(world);
  EXPECT_TRUE(analysis::model_of(reduced.solvable));
  std::vector<Mechanism> simulated, approximated;
  for (const analysis::Omitted& one : reduced.omitted)
    (one.how == analysis::Omitted::How::approximated ? approximated : simulated).push_back(one.what);
  EXPECT_EQ(simulated, (std::vector{Mechanism::script, Mechanism::restore}));
  EXPECT_EQ(approximated, std::vector{Mechanism::disruption_budget});
}

}  // namespace solved_operations_test
}  // namespace nines::scenarios
