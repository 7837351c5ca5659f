// The start of a broker after a stop: against published measurements, in scripts, and solved against simulated. Seeds are fixed. Each statistical
// comparison allows four standard errors, so it raises a false alarm with a probability of about 0.0001.
#include "models/world/starts.hpp"

#include <gmock/gmock.h>

#include <cmath>

#include "analysis/exact/quorum.hpp"
#include "analysis/rare/system.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::starts_test {

using Settings = std::vector<Setting>;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;

// Without random faults, and with disks that hold any state.
Scenario design(Settings settings, const std::string& name = "camunda-three-zones") {
  settings.insert(settings.begin(), {"catalogs.faults", "none"});
  if (name == "camunda-three-zones") settings.insert(settings.begin(), {"topology.nodePools.brokers.disk.size", "1000Gi"});
  const auto source = Source::open(name, settings);
  if (!source) throw std::runtime_error(source.error().errors.front().what);
  return source->scenario();
}

failure::StartSteps steps_of(const Settings& settings, const std::string& name = "camunda-three-zones") {
  return world::slowest_start(to_world(design(settings, name)), 0);
}

std::vector<std::string> obstacles(const Settings& settings, const std::string& name = "camunda-three-zones") {
  const Scenario scenario = design(settings, name);
  return cannot_work(scenario, to_world(scenario), 0);
}

// Snapshots are taken at multiples of their period, as in an incident.
world::Record played(Settings settings, const std::string& script, Duration length = 1h) {
  settings.push_back({"script", script});
  world::Options world = to_world(design(settings));
  world.clusters.front().start.begins_with_snapshot = true;
  world.horizon = length;
  return world::simulate(world, 1, 0);
}

// When the broker counts again for the first time, in seconds.
double back_at(const world::Record& record, std::size_t broker) {
  for (const world::BrokerChange& change : record.broker_changes)
    if (change.broker.index() == broker && change.what == world::BrokerChange::What::started) return seconds(change.at - Instant{});
  return infinity;
}

// camunda/camunda, issue 13775: three partitions of 7 GB took 10 s each, and a liveness probe of 45 s failed.
TEST(PublishedStarts, ThreePartitionsOfSevenGigabytesOutlastAProbeOf45Seconds) {
  EXPECT_THAT(obstacles({{"cluster.state", "7GB"}, {"cluster.start.probe", "45s"}}), Contains(HasSubstr("a broker needs 50 s to start")));
  EXPECT_THAT(obstacles({{"cluster.state", "7GB"}, {"cluster.start.probe", "2min"}}), Contains(HasSubstr("receives a snapshot")));
  EXPECT_THAT(obstacles({{"cluster.state", "7GB"}, {"cluster.start.probe", "5min"}}), Not(Contains(HasSubstr("probe"))));
  EXPECT_THAT(obstacles({{"cluster.state", "7GB"}}), Not(Contains(HasSubstr("probe"))));
}

// hashicorp/consul, issue 9609. etcd pauses its compaction instead.
TEST(PublishedStarts, AFollowerOfConsulNeverCatchesUpWithALargeStateAndManyWrites) {
  const auto with = [](const char* profile, const char* state, const char* appends) {
    return obstacles({{"cluster.profile", profile}, {"cluster.state", state}, {"cluster.load.appends", appends}}, "etcd-three-zones");
  };
  const auto never = Contains(HasSubstr("never catches up"));
  EXPECT_THAT(with("consul-1", "4GiB", "1000/s"), never);
  EXPECT_THAT(with("consul-1", "4GiB", "10/s"), Not(never));
  EXPECT_THAT(with("consul-1", "100MiB", "1000/s"), Not(never));
  EXPECT_THAT(with("etcd-3.5", "4GiB", "5000/s"), Not(never));
}

TEST(Starts, TheMeanIsThatOfSingleStarts) {
  constexpr int points = 400;
  const Law duration = Law::lognormal(2min, 1);
  for (const double period_s : {0.0, 300.0})
    for (const bool takes_quorum : {false, true}) {
      const failure::StartSteps steps{
          .open_s = 20, .period_s = period_s, .kept_s = 50, .replay_s = period_s / 5, .snapshot_s = 200, .log_share = 0.05, .takes_quorum = takes_quorum};
      double sum = 0;
      for (int d = 0; d < points; ++d)
        for (int age = 0; age < points; ++age)
          sum += seconds(steps.after(period_s * (age + 0.5) / points, seconds(duration.sample((d + 0.5) / points))).counts());
      EXPECT_NEAR(sum / (points * points), steps.mean_s(duration), 0.3);
    }
}

TEST(Starts, OnlyAFollowerThatMissedASnapshotReceivesOne) {
  const Settings large{{"cluster.state", "7GB"}};
  const failure::StartSteps steps = steps_of(large);
  EXPECT_NEAR(back_at(played(large, "[{at: 10s, fault: stop, on: broker-1, for: 100s}]"), 1), 110 + steps.open_s, 3);
  EXPECT_NEAR(back_at(played(large, "[{at: 250s, fault: stop, on: broker-1, for: 100s}]"), 1), 350 + steps.open_s + steps.snapshot_s, 3);
  EXPECT_EQ(back_at(played({{"cluster.start.addToFaults", "false"}}, "[{at: 250s, fault: stop, on: broker-1, for: 100s}]"), 1), 350);
  EXPECT_EQ(back_at(played({{"cluster.load", "none"}}, "[{at: 250s, fault: stop, on: broker-1, for: 100s}]"), 1), 350);
}

TEST(Starts, BrokersThatAllStoppedReplayAndNeedNoSnapshot) {
  const Settings large{{"cluster.state", "7GB"}};
  const failure::StartSteps steps = steps_of(large);
  const double expected_s = 1240 + steps.open_s + steps.replay_s * 240 / 300;
  EXPECT_NEAR(back_at(played(large, "[{at: 240s, fault: stop, on: cluster, for: 1000s}]"), 0), expected_s, 0.01);
  std::string each;
  for (const char* broker : {"0", "1", "2"}) each += std::string("{at: 240s, fault: stop, on: broker-") + broker + ", for: 1000s},";
  each.pop_back();
  for (const std::size_t broker : {0u, 1u, 2u}) EXPECT_NEAR(back_at(played(large, '[' + each + ']'), broker), expected_s, 0.01);
}

TEST(Starts, AReplicaThatReceivesASnapshotDoesNotCountUnlessTheBudgetWaitsForIt) {
  const std::string script = "[{at: 250s, fault: stop, on: broker-1, for: 100s}, {at: 400s, fault: planned-stop, on: broker-2, for: 10min}]";
  const world::Record unlimited = played({{"cluster.state", "7GB"}}, script);
  ASSERT_EQ(unlimited.quorum_losses.size(), 3u);
  EXPECT_EQ(seconds(unlimited.quorum_losses.front().end - Instant{}), back_at(unlimited, 1));
  EXPECT_TRUE(played({{"cluster.state", "7GB"}, {"operations.maxUnavailable", "1"}}, script).quorum_losses.empty());
}

// Kubernetes, Disruptions: a pod that is down for any reason counts against the budget.
TEST(PublishedStarts, DrainsWaitForAPodThatIsPendingAndForItsStart) {
  const Settings drains{{"faults.drain", "{scope: node, effect: planned-stop, rate: 52/year, arrival: regular, duration: 5min}"},
                        {"operations.maxUnavailable", "1"}};
  const world::Record record = played(drains, "[{at: 1day, fault: stop, on: broker-0, for: 30days}]", 60 * 24h);
  EXPECT_GT(record.faults, 10u);
  EXPECT_TRUE(record.quorum_losses.empty());
}

TEST(Starts, SleepingGroupsHaveTheSameHistory) {
  world::Options world = to_world(design({{"cluster.partitions", "1"}, {"faults.crash", "{scope: broker, effect: stop, rate: 3/h, duration: 2min}"}}));
  world.horizon = 1h;
  const world::Record asleep = world::simulate(world, 1, 0);
  world.fidelity = world::Fidelity::full;
  EXPECT_GT(asleep.faults, 3u);
  EXPECT_EQ(asleep.history, world::simulate(world, 1, 0).history);
}

// The share of time without a quorum in the first partition, and its standard error.
std::pair<double, double> simulated_loss(world::Options world, Duration horizon) {
  constexpr int replications = 20;
  world.horizon = horizon;
  const auto plan = std::make_shared<const world::Plan>(world);
  double sum = 0, squares = 0;
  for (std::uint64_t r = 0; r < replications; ++r) {
    double share = 0;
    for (const world::QuorumLoss& loss : world::simulate(plan, 1, r).quorum_losses) share += seconds(loss.end - loss.start) / seconds(horizon);
    sum += share;
    squares += share * share;
  }
  const double mean = sum / replications;
  return {mean, std::sqrt((squares / replications - mean * mean) / (replications - 1))};
}

analysis::Recurring solved_loss(const world::Options& world) {
  const analysis::Model model = analysis::model_of(world).value();
  return analysis::QuorumSolver(model, 0).some_lost(analysis::laws_of(model));
}

void expect_solved_as_simulated(Settings settings, Duration horizon) {
  settings.insert(settings.begin(), {{"cluster.partitions", "1"}, {"cluster.state", "10GB"}});
  const world::Options world = to_world(design(settings));
  const analysis::Recurring solved = solved_loss(world);
  const auto [seen, error] = simulated_loss(world, horizon);
  EXPECT_NEAR(solved.fraction, seen, 4 * error + solved.off);
  settings.push_back({"cluster.start.addToFaults", "false"});
  EXPECT_LT(solved_loss(to_world(design(settings))).fraction, seen - 8 * error - solved.off);
}

const Setting crashes{"faults.crash", "{scope: broker, effect: stop, rate: 12/day, duration: {exponential: {mean: 2min}}}"};
const Setting blackouts{"faults.blackout", "{scope: region, effect: stop, rate: 12/day, duration: 20s}"};

TEST(SolvedStarts, SnapshotsMakeFaultsOverlap) { expect_solved_as_simulated({crashes}, 20 * 24h); }
TEST(SolvedStarts, TheReplayLengthensAnOutage) { expect_solved_as_simulated({blackouts}, 4 * 24h); }

TEST(SolvedStarts, PlannedWorkWaitsForThem) {
  expect_solved_as_simulated({{"faults.crash", "{scope: broker, effect: stop, rate: 3/day, duration: {exponential: {mean: 2min}}}"},
                              {"faults.drain", "{scope: node, effect: planned-stop, rate: 3/day, duration: 3min}"},
                              {"operations.maxUnavailable", "1"}},
                             150 * 24h);
}

TEST(SolvedStarts, AModelFollowsOtherDurations) {
  const world::Options shorter = to_world(design({crashes}));
  const world::Options longer = to_world(design({crashes, {"faults.crash.duration", "10min"}}));
  const analysis::Model model = analysis::model_of(shorter).value();
  EXPECT_DOUBLE_EQ(analysis::QuorumSolver(model, 0).some_lost(analysis::laws_of(model, longer.modes)).fraction, solved_loss(longer).fraction);
}

TEST(SolvedStarts, RareEventRunsHaveTheSameLaws) {
  const world::Options world = to_world(design({crashes, {"cluster.state", "10GB"}}));
  const analysis::Model model = analysis::model_of(world).value();
  const analysis::System system(model, world, 0);
  const analysis::Part& part = system.parts.front();
  EXPECT_NEAR(part.down.mean() / (part.up.mean() + part.down.mean()), model.atoms.front().unavailability, 0.001);
  EXPECT_GT(part.down.mean(), 240);
}

TEST(SolvedStarts, TheRecoveryTimeIsThatOfTheSimulation) {
  world::Options world = to_world(design({blackouts, {"cluster.partitions", "1"}, {"cluster.state", "10GB"}}));
  world.horizon = 40 * 24h;
  const std::vector<world::Outage> outages = world::simulate(world, 1, 0).outages;
  double sum_s = 0;
  for (const world::Outage& outage : outages) sum_s += seconds(outage.end - outage.start);
  const analysis::Metrics metrics = recovery_metrics(world, 0, "", RecoveryRows::all);
  const analysis::Metric* rto = analysis::find(metrics, "rto.blackout");
  ASSERT_NE(rto, nullptr);
  EXPECT_GT(rto->value.value(), 80);
  EXPECT_NEAR(rto->value.value(), sum_s / static_cast<double>(outages.size()), 8);
}

}  // namespace nines::scenarios::starts_test
