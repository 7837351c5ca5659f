// Figures that must agree with arithmetic, with each other and with simulated failures, over drawn designs.
#include <cmath>
#include <cstdint>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/why/recovery.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/design_scope.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/recovery.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::figure_laws_test {

namespace named = analysis::named;
using testing::HasSubstr;

// The figures of single faults, which need neither the solver nor a simulation.
analysis::Metrics single_faults_of(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  analysis::Metrics all = FaultImpacts(scenario, world).metrics(world);
  for (analysis::Metric& metric : recovery_metrics(world, 0, "")) all.push_back(std::move(metric));
  return all;
}

double value_in(const analysis::Metrics& metrics, const std::string& name) {
  const analysis::Metric* found = analysis::find(metrics, name);
  if (found == nullptr || !found->value) throw std::runtime_error("no value of " + name);
  return *found->value;
}

// One group in three zones, with the single failure mode "it".
Scenario one_group(const std::string& cluster, const std::string& fault, const std::vector<Setting>& settings = {}) {
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: group}}\ncatalogs: {{faults: none}}\n"
      "topology:\n  regions: [{{name: us-east-1, zones: [a, b, c]}}]\n  nodePools: {{main: {{zones: us-east-1/*, nodes: 4}}}}\n"
      "cluster: {{partitions: 1, load: none, {}}}\nfaults: {{it: {{scope: node, effect: stop, {}}}}}\n",
      cluster, fault);
  return read_scenario(text, "group.yaml", embedded_catalogs(), settings).value();
}

TEST(FigureLaws, UndoingADeletionLosesTheWorkUntilItIsNoticed) {
  std::mt19937_64 random(testing_worlds::test_seed());
  for (int i = 0; i < 10; ++i) {
    const std::string name = i % 2 == 0 ? "camunda-three-zones" : "etcd-three-zones";
    const std::uint64_t noticed_h = 1 + random() % 48, every_h = 1 + random() % 24;
    const analysis::Metrics metrics = single_faults_of(
        library(name, {{"operations.backup.every", fmt::format("{}h", every_h)}, {"operations.backup.noticed", fmt::format("{}h", noticed_h)}}));
    const double noticed_s = 3600 * static_cast<double>(noticed_h);
    EXPECT_NEAR(value_in(metrics, "loss.deletion.data"), value_in(metrics, "rpo.backup.max") + noticed_s, 1e-3);
    EXPECT_NEAR(value_in(metrics, "rpo.data-deletion"), value_in(metrics, "rpo.backup") + noticed_s, 1e-3);
  }
}

TEST(FigureLaws, AddingABackupNeverMakesADesignLessSafe) {
  for (const char* name : {"camunda-single-node", "camunda-three-zones", "etcd-three-zones", "kafka-three-zones"})
    for (const char* every : {"1h", "24h", "7days"}) {
      const analysis::DesignStanding without(single_faults_of(library(name)), {});
      const analysis::DesignStanding with(single_faults_of(library(name, {{"operations.backup.every", every}})), {});
      EXPECT_THAT(given_up(with, without), testing::IsEmpty()) << name << ' ' << every;
      EXPECT_TRUE(is_safer(with, without)) << name << ' ' << every;
    }
}

double simulated_election_s(const world::Options& world) {
  const auto plan = std::make_shared<const world::Plan>(world);
  double sum_s = 0, count = 0;
  for (std::uint64_t year = 0; year < 4; ++year)
    for (const world::Failover& failover : world::simulate(plan, testing_worlds::test_seed(), year).failovers) {
      sum_s += seconds(failover.duration);
      ++count;
    }
  return sum_s / count;
}

// Each mean is of about 200 elections, so its error is far below the margin of the formula.
TEST(FigureLaws, AnElectionGrowsWithTheRoundTripAsSimulatedOnesDo) {
  for (const std::string profile : {"etcd-3.6", "consul-1", "nats-2.14", "redpanda-24", "tikv", "cockroachdb", "kafka-kraft-4"}) {
    double shorter_s = 0;
    for (const char* rtt : {"1ms", "80ms", "200ms"}) {
      const world::Options world = to_world(one_group("brokers: 3, replication: 3, profile: " + profile, "rate: 50/year, duration: 5min", {{"rtt", rtt}}));
      const double stated_s = analysis::Recoveries(world, 0).after(world.modes.front()).value().time.value().mean.value;
      const double seen_s = simulated_election_s(world);
      EXPECT_NEAR(stated_s, seen_s, 0.3 * seen_s) << profile << ' ' << rtt;
      EXPECT_GT(stated_s, std::exchange(shorter_s, stated_s)) << profile << ' ' << rtt;
    }
  }
}

TEST(FigureLaws, AVerdictSaysThatClientsTakeLongerThanItsTarget) {
  const auto said = [](const char* requirements) {
    const Scenario scenario = library("camunda-three-zones", {{"expect", requirements}});
    return verdict_said(with_scope({.requirements = 1}, scenario, scenario.expect, single_faults_of(scenario)));
  };
  EXPECT_THAT(said("[loss.zone.seconds <= 2min]"), HasSubstr("However, some clients need 2.6 min"));
  EXPECT_THAT(said("[rto.zone-outage <= 2min]"), HasSubstr("However, some clients need 2.6 min"));
  EXPECT_EQ(said("[loss.zone.seconds <= 3min]"), "It meets every requirement.");
}

TEST(FigureLaws, AVerdictSaysThatTheRequestsMissItsAvailability) {
  const auto verdict_with = [](const char* requirements, double succeeded) {
    const Scenario scenario = library("etcd-three-zones", {{"expect", requirements}});
    const auto exact = [](const char* name, double value) {
      return analysis::Metric{.name = name, .value = value, .low = value, .high = value, .unit = "1", .method = "", .exact = true};
    };
    return with_scope({.requirements = 1}, scenario, scenario.expect, {exact(named::uptime_all, 0.9999), exact(named::requests_succeeded, succeeded)});
  };
  EXPECT_THAT(verdict_said(verdict_with("[uptime.all >= 99.95%]", 0.999)), HasSubstr("fewer than 99.95 % of the requests"));
  EXPECT_EQ(verdict_with("[uptime.all >= 99.95%]", 0.9996).scope.missed_by_requests, 0);
  EXPECT_EQ(verdict_with("[uptime.all >= 99.95%, requests.succeeded >= 99%]", 0.999).scope.missed_by_requests, 0);
}

// Sites with these numbers of halls, and one node in each hall.
Scenario own_sites(const std::string& profile, const std::vector<int>& halls) {
  std::string regions, zones, distances;
  int nodes = 0;
  for (std::size_t site = 0; site < halls.size(); ++site) {
    regions += fmt::format("{{name: s{}, zones: [{}]}}, ", site, halls[site] == 1 ? "a" : "a, b");
    zones += fmt::format("s{}/*, ", site);
    nodes += halls[site];
    for (std::size_t other = 0; other < site; ++other) distances += fmt::format("{{between: [s{}, s{}], rtt: {{p50: 20ms}}}}, ", other, site);
  }
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: sites}}\ncatalogs: {{faults: on-prem, prices: none}}\n"
      "topology:\n  regions: [{}]\n  distances: [{}]\n  nodePools: {{main: {{zones: [{}], nodes: {}}}}}\n"
      "cluster: {{profile: {}, brokers: {}, partitions: 1, replication: {}}}\noperations: {{backup: {{every: 24h}}}}\n",
      regions, distances, zones, nodes, profile, nodes, nodes);
  return read_scenario(text, "sites.yaml", embedded_catalogs(), {}).value();
}

TEST(FigureLaws, LosingTheOnlyHallOfASiteIsLosingTheSite) {
  for (const char* profile : {"camunda-8.10", "etcd-3.6", "nats-2.14", "rabbitmq-4"})
    for (const std::vector<int>& halls : {std::vector{1}, {1, 1}, {1, 1, 1}}) {
      const analysis::Metrics metrics = single_faults_of(own_sites(profile, halls));
      EXPECT_THAT(analysis::find(metrics, "loss.zone.seconds")->method, testing::ContainsRegex("zone-outage on s./a for"));
      for (const char* figure : {"seconds", "share"}) {
        const double of_site = value_in(metrics, fmt::format("loss.region_destroyed.{}", figure));
        EXPECT_NEAR(value_in(metrics, fmt::format("loss.zone_destroyed.{}", figure)), of_site, 0.01 * of_site) << profile << ' ' << halls.size();
      }
    }
}

TEST(FigureLaws, ASiteWithTwoHallsOutlivesOne) {
  const failure::Site site = world::site_of(to_world(own_sites("etcd-3.6", {2, 1})));
  EXPECT_EQ(failure::find_element(site, {"s0/a"}).element.scope, failure::Scope::zone);
  EXPECT_EQ(failure::find_element(site, {"s1/a"}).element, failure::find_element(site, {"s1"}).element);
}

// Consul removes dead servers, so it takes three faults to stop four of them. The solver only bounds that.
TEST(FigureLaws, AnEstimateThatIsOnlyBoundedIsNeverReported) {
  const Scenario scenario = one_group("profile: consul-1, brokers: 4, replication: 4", "rate: 12/year, duration: 12h");
  const auto metrics_by = [&](Request::Method method) {
    return Evaluator().evaluate(scenario, {.method = method, .replications = 300}).report().metrics;
  };
  const analysis::Metrics simulated = metrics_by(Request::Method::simulate), solved = metrics_by(Request::Method::exact);
  EXPECT_DOUBLE_EQ(value_in(simulated, named::downtime), value_in(simulated, "downtime.simulated"));
  EXPECT_EQ(value_in(metrics_by(Request::Method::automatic), named::downtime), value_in(simulated, named::downtime));
  const analysis::Metric* bound = analysis::find(solved, named::downtime);
  ASSERT_NE(bound, nullptr);
  EXPECT_FALSE(bound->value || bound->low);
  EXPECT_GT(bound->high, value_in(simulated, named::downtime));
}

TEST(FigureLaws, FollowersLowerTheThroughputAndAFailedZoneNeverRaisesIt) {
  for (const char* profile : {"etcd-3.4", "etcd-3.6", "consul-1"}) {
    double with_fewer = HUGE_VAL;
    for (const char* members : {"3", "5", "7", "9"}) {
      const Scenario scenario = library("etcd-three-zones", {{"cluster.profile", profile}, {"members", members}});
      const Evaluation evaluation = Evaluator().evaluate(scenario, {.method = Request::Method::exact});
      const double healthy = evaluation.metric(0, named::throughput_healthy).value().value.value();
      EXPECT_LT(healthy, std::exchange(with_fewer, healthy)) << profile << ' ' << members;
      EXPECT_LE(evaluation.metric(0, named::throughput_zone_lost).value().value.value(), healthy) << profile << ' ' << members;
    }
  }
}

double cost_of(const char* part, const std::vector<Setting>& settings) {
  const Scenario scenario = library("kafka-three-zones", settings);
  analysis::Metrics metrics;
  CostAnswer(scenario).put_into(metrics);
  return value_in(metrics, part);
}

// AWS charges half of its usual price between us-east-1 and us-east-2.
TEST(FigureLaws, BackupsPayThePriceOfTheirRoute) {
  const auto to = [](const char* region) {
    return cost_of("cost.traffic", {{"operations.backup.every", "24h"}, {"operations.recoveryRegion", region}}) - cost_of("cost.traffic", {});
  };
  EXPECT_GT(to("us-east-2"), 0);
  EXPECT_NEAR(to("us-west-2"), 2 * to("us-east-2"), 0.1);
}

TEST(FigureLaws, IncrementalBackupsStoreEachByteOnce) {
  const auto storage = [](const char* kept) {
    return cost_of("cost.storage", {{"cluster.footprint.retention", "3days"}, {"operations.backup.every", "24h"}, {"costs.backups.kept", kept}});
  };
  const double first = storage("1") - cost_of("cost.storage", {{"cluster.footprint.retention", "3days"}});
  EXPECT_NEAR(storage("7") - storage("1"), 6 * first / 3, 0.05 * first);
}

TEST(FigureLaws, ADiskFillsMoreSlowlyWhenSomeTopicsHaveReachedTheirRetention) {
  BrokerDisk disk{.name = {}, .pool = {}, .replicas = 3, .log_per_s = 3};
  EXPECT_DOUBLE_EQ(disk.time_to_hold_s(90), 30);
  disk.retained_s = {10, 20, 1000};
  EXPECT_DOUBLE_EQ(disk.time_to_hold_s(15), 5);
  EXPECT_DOUBLE_EQ(disk.time_to_hold_s(90), 60);
  EXPECT_TRUE(std::isinf(disk.time_to_hold_s(2000)));
}

}  // namespace nines::scenarios::figure_laws_test
