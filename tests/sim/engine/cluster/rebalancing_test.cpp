// Who leads after losses, and when leadership goes back to the members of first choice.
#include <gtest/gtest.h>

#include "tests/support/worlds.hpp"

namespace nines::world {
namespace rebalancing_test {

using testing_worlds::at;
using testing_worlds::scripted;
using testing_worlds::Stage;

Options three(raft::Rebalance how, Rebalancing when) {
  raft::Profile profile = testing_worlds::zeebe();
  profile.rebalance = how;
  Options options = testing_worlds::cluster(3, 3, 3, 3, profile);
  options.clusters.front().rebalancing = when;
  options.horizon = 1h;
  return options;
}

int balanced(const Stage& stage) {
  int count = 0;
  for (std::size_t g = 0; g < stage.world.groups(); ++g) {
    const Group& group = stage.world.group(PartitionId{g});
    const GroupPlan& plan = stage.plan->groups[g];
    if (group.writer() != raft::nobody && plan.priorities[group.writer()] == plan.top_priority) ++count;
  }
  return count;
}

TEST(Rebalancing, WithoutAnyFaultLeadersStandWhereAFreshClusterPutsThem) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) EXPECT_EQ(balanced(Stage(three(raft::Rebalance::step_down, {}), seed)), 3);
}

TEST(Rebalancing, ABalancedStartAlsoHoldsForProductsThatNeverRebalance) {
  Options options = three(raft::Rebalance::none, {});
  options.clusters.front().profile.priority_election = false;
  int by_chance = 0;
  for (std::uint64_t seed = 0; seed < 10; ++seed) by_chance += balanced(Stage(options, seed));
  EXPECT_LT(by_chance, 20);
  options.starts_balanced = true;
  for (std::uint64_t seed = 0; seed < 10; ++seed) EXPECT_EQ(balanced(Stage(options, seed)), 3);
}

TEST(Rebalancing, ASingleGroupBeginsWithItsPreferredLeaderOnlyOnRequest) {
  Options options = three(raft::Rebalance::none, {});
  options.clusters.front().profile.priority_election = false;
  options.clusters.front().partitions.resize(1);
  options.starts_balanced = true;
  int by_chance = 0;
  for (std::uint64_t seed = 0; seed < 30; ++seed) by_chance += balanced(Stage(options, seed));
  EXPECT_LT(by_chance, 25);
  options.starts_with_preferred_leader = true;
  for (std::uint64_t seed = 0; seed < 30; ++seed) EXPECT_EQ(balanced(Stage(options, seed)), 1);
}

// A broker is stopped for a minute: its partition is led by another one until people rebalance.
TEST(Rebalancing, LeadershipGoesBackAfterPlannedWork) {
  for (const raft::Rebalance how : {raft::Rebalance::step_down, raft::Rebalance::transfer, raft::Rebalance::none}) {
    Options options = three(how, {.after_work = 5min});
    options.script = {scripted(10min, "planned-stop", {"n0"}, 1min)};
    Stage stage(options);
    stage.run_until(at(15min));
    EXPECT_EQ(balanced(stage), 2);
    stage.run_until(at(17min));
    EXPECT_EQ(balanced(stage), how == raft::Rebalance::none ? 2 : 3);
  }
}

TEST(Rebalancing, AtIntervalsItMendsWhatACrashHasMoved) {
  Options options = three(raft::Rebalance::step_down, {.every = 30min});
  options.script = {scripted(10min, "stop", {"n0"}, 1min)};
  Stage stage(options);
  stage.run_until(at(29min));
  EXPECT_EQ(balanced(stage), 2);
  stage.run_until(at(31min));
  EXPECT_EQ(balanced(stage), 3);
}

// A product's own balancer looks every few minutes. Rounds in which nothing can have moved must cost nothing, and must come back with the next fault.
TEST(Rebalancing, FrequentRoundsStopWhileNothingHappensAndKeepTheirSchedule) {
  Options options = three(raft::Rebalance::transfer, {.every = 2min});
  options.horizon = 48h;
  options.script = {scripted(24h + 30s, "stop", {"n0"}, 2min)};
  Stage stage(options);
  stage.run_until(at(1h));
  EXPECT_EQ(stage.world.next_action(), never);
  stage.run_until(at(24h + 3min + 59s));
  EXPECT_EQ(balanced(stage), 2);
  stage.run_until(at(24h + 4min + 1s));
  EXPECT_EQ(balanced(stage), 3);
  stage.run_until(at(25h));
  EXPECT_EQ(stage.world.next_action(), never);
}

// Somebody who is not there cannot be elected: stepping down would only cost an outage.
TEST(Rebalancing, WaitsForTheNextTimeWhereAMemberDoesNotRun) {
  Options options = three(raft::Rebalance::step_down, {.every = 30min});
  options.script = {scripted(10min, "stop", {"n0"}, 25min)};
  const Record record = simulate(options, 1, 0);
  for (const Outage& outage : record.outages) EXPECT_LT(outage.start, at(11min));
}

// Counted as failovers, quick handovers would halve the mean time after a crash.
TEST(Rebalancing, IsAnOutageButNoFailover) {
  for (const raft::Rebalance how : {raft::Rebalance::step_down, raft::Rebalance::transfer}) {
    Options options = three(how, {.every = 30min});
    options.script = {scripted(10min, "stop", {"n0"}, 1min)};
    const Record record = simulate(options, 1, 0);
    ASSERT_EQ(record.outages.size(), 2);
    EXPECT_FALSE(record.outages.front().is_rebalancing);
    EXPECT_TRUE(record.outages.back().is_rebalancing);
    ASSERT_EQ(record.failovers.size(), 1);
    EXPECT_EQ(record.failovers.front().start, at(10min));
  }
}

// The leader of a partition crashes right after a round, whatever that round did.
TEST(Rebalancing, DoesNotHideTheFailoverOfTheNextFault) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Options options = three(raft::Rebalance::transfer, {.every = 30min});
    options.clusters.front().profile.services_start = 0ns;
    const Duration crash = 30min + 100ms * (1 + static_cast<int>(seed));
    options.script = {scripted(10min, "stop", {"n0"}, 1min), scripted(crash, "stop", {"n0"}, 40min)};
    const Record record = simulate(options, seed, 0);
    ASSERT_EQ(record.failovers.size(), 2);
    EXPECT_EQ(record.failovers.back().start, Instant{} + crash);
  }
}

// Three members lost once a day each, planned work on each once a day: half of the time the last that happened was a loss.
TEST(Rebalancing, ALifeBeginsAsLossesAndRebalancingLeaveIt) {
  Options options = three(raft::Rebalance::step_down, {.after_work = 5min});
  options.modes = {testing_worlds::exponential_mode("crash", failure::Scope::node, failure::Effect::stop, 24h, 1min),
                   testing_worlds::exponential_mode("upgrade", failure::Scope::node, failure::Effect::planned_stop, 24h, 1min)};
  EXPECT_NEAR(Plan(options).groups.front().drift, 0.5, 1e-9);
  options.clusters.front().rebalancing = {};
  EXPECT_EQ(Plan(options).groups.front().drift, 1);
}

}  // namespace rebalancing_test
}  // namespace nines::world
