// Compares the solved downtime by full disks with simulations. The bounds are four standard errors: a false alarm is rarer than 1 in 1,000.
#include "analysis/exact/full_disks.hpp"

#include <cmath>
#include <memory>
#include <ostream>
#include <stdexcept>

#include <gmock/gmock.h>

#include "analysis/stats/replication.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace full_disks_figures_test {

// The disks are full after 3.39 h without exports.
Scenario read(const std::vector<Setting>& settings) {
  const char* text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: disks}
catalogs: {faults: none}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: eu-west-1/*, nodes: 3, disk: {size: 32Gi}}
    data: {zones: eu-west-1/a, nodes: 1, type: m6i.4xlarge}
cluster: {profile: camunda-8.9, nodePool: brokers, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 100/s}}
)";
  const auto scenario = read_scenario(text, "disks.yaml", embedded_catalogs(), settings);
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return *scenario;
}

Setting fault(const std::string& scope, const std::string& effect, const std::string& more = "") {
  return {"faults.of-" + scope,
          "{scope: " + scope + ", effect: " + effect + ", rate: 4/year, duration: {lognormal: {median: 4h, sigma: 0.8}}" + more + "}"};
}
Setting storage(const std::string& how) { return {"cluster.components.secondaryStorage", "{" + how + "}"}; }

struct Case {
  std::string name;
  std::vector<Setting> settings;
};
void PrintTo(const Case& one, std::ostream* out) { *out << one.name; }

std::vector<Case> cases() {
  const Setting one_node = storage("replicas: 1, nodePool: data");
  return {
      {"StuckExporter", {fault("cluster", "export-stop")}},
      {"InWorkingHours", {fault("cluster", "export-stop", ", repair: people"), {"operations.coverage", "8x5"}}},
      {"ExternalStorage", {storage("runs: external"), fault("external", "stop")}},
      {"OneNodeOfStorage", {one_node, fault("node", "stop"), fault("component", "stop")}},
      {"ZoneOrRegion", {one_node, fault("zone", "stop", ", escalates: {to: region, probability: 30%}")}},
      {"SlowDrain", {storage("runs: external, capacity: 5000/s"), fault("external", "stop")}},
      {"Production", {one_node, fault("node", "stop"), fault("cluster", "export-stop"), {"operations", "{backup: {every: 1h}, maxUnavailable: 1}"}}}};
}

class SolvedFullDisks : public testing::TestWithParam<Case> {};

TEST_P(SolvedFullDisks, AgreeWithTheSimulation) {
  const world::Options world = to_world(read(GetParam().settings));
  const auto plan = std::make_shared<const world::Plan>(world);
  analysis::Reducer reducer(world);
  constexpr int years = 600;
  double sum = 0, squares = 0;
  for (std::uint64_t replication = 0; replication < years; ++replication) {
    const world::Record record = world::simulate(plan, 1, replication);
    double share = 0;
    for (const analysis::Episode& episode : reducer.reduce(record).front().down) share += seconds(episode.with_full_disks) / seconds(year);
    sum += share;
    squares += share * share;
  }
  const double mean = sum / years, error = std::sqrt((squares / years - mean * mean) / years);
  const analysis::Gap solved = analysis::full_disk_shares(world, 0).some;
  EXPECT_LT(error, 0.06 * solved.value) << "too few full disks to test anything";
  EXPECT_GT(mean, solved.low - 4 * error);
  EXPECT_LT(mean, solved.high + 4 * error);
  EXPECT_LT(solved.high, 1.15 * solved.value);
}
INSTANTIATE_TEST_SUITE_P(Cases, SolvedFullDisks, testing::ValuesIn(cases()), testing::PrintToStringParamName());

double figure(const std::vector<Setting>& settings, const char* name, Request::Method method) {
  return Evaluator().evaluate(read(settings), {.method = method, .replications = 40}).metric(0, name).value().value.value();
}

// An index was missing for 14 hours: camunda issue 12232.
TEST(FullDisks, CountAsDowntimeWithACauseOfTheirOwn) {
  const std::vector<Setting> settings{storage("runs: external"), {"faults.away", "{scope: external, effect: stop, rate: 1/year, duration: 14h}"}};
  for (const auto method : {Request::Method::simulate, Request::Method::exact}) {
    EXPECT_NEAR(figure(settings, "disk.fills_after", method) / 3600, 3.39, 0.01);
    EXPECT_NEAR(figure(settings, "downtime.minutes_per_year", method) / 60, 14 - 3.39, 0.1);
    EXPECT_NEAR(figure(settings, "downtime.share.full-disk", method), 1, 1e-6);
  }
  // Tasks need the storage, so its outage and the full disks within it count once.
  EXPECT_NEAR((1 - figure(settings, "capability.work-on-user-tasks.uptime", Request::Method::exact)) * 8766, 14, 0.1);
  EXPECT_NEAR((1 - figure(settings, "capability.start-process-instance.uptime", Request::Method::exact)) * 8766, 14 - 3.39, 0.1);
}

TEST(FullDisks, FollowFromAScriptAndReachClients) {
  const world::Record record = world::simulate(to_world(read({{"script", "[{at: 1day, fault: export-stop, on: cluster, for: 599min}]"}})), 1, 0);
  ASSERT_EQ(record.outages.size(), 3U);
  EXPECT_EQ(record.outages[0].phase, world::Phase::full_disk);
  EXPECT_NEAR(seconds(record.outages[0].end - record.outages[0].start) / 3600, 10 - 3.39, 0.01);
  EXPECT_EQ(record.client_outages.size(), 9U);
  EXPECT_THAT(record.quorum_losses, testing::IsEmpty());
  EXPECT_EQ(record.wakes, world::simulate(to_world(read({})), 1, 0).wakes);
}

TEST(FullDisks, ThrottlingTurnsThemIntoMissedDemand) {
  const std::vector<Setting> settings{{"cluster.flowControl.writes.throttling", "{}"},
                                      {"faults.stuck", "{scope: cluster, effect: export-stop, rate: 1/year, duration: 14h}"},
                                      {"faults.blip", "{scope: cluster, effect: stop, rate: 1/year, duration: 1min}"}};
  EXPECT_LT(figure(settings, "downtime.minutes_per_year", Request::Method::exact), 3);
  for (const auto method : {Request::Method::simulate, Request::Method::exact})
    EXPECT_NEAR((1 - figure(settings, "demand_met", method)) * 8766, 14, 0.1);
}

TEST(FullDisks, AreSimulatedIfStopsOftenMeetEarlierBacklogs) {
  const std::vector<Setting> settings{{"faults.stuck", "{scope: cluster, effect: export-stop, rate: 200/year, duration: 3h}"}};
  EXPECT_EQ(Evaluator().evaluate(read(settings)).method(), Request::Method::simulate);
  EXPECT_GT(figure(settings, "downtime.minutes_per_year", Request::Method::simulate), 300);
  const Evaluation solved = Evaluator().evaluate(read(settings), {.method = Request::Method::exact});
  ASSERT_EQ(solved.refusal().size(), 1U);
  EXPECT_THAT(solved.refusal().front().what, testing::HasSubstr("before the previous backlog is cleared"));
}

TEST(FullDisks, OfTwoClustersDoNotCoincide) {
  Scenario scenario = read({{"faults.stuck", "{scope: cluster, effect: export-stop, rate: 1/year, duration: 14h}"},
                            {"faults.blip", "{scope: region, effect: stop, rate: 1/year, duration: 1min}"}});
  scenario.clusters.push_back(scenario.clusters.front());
  scenario.clusters.back().name = "other";
  const analysis::Metrics metrics = Evaluator().evaluate(scenario, {.method = Request::Method::exact}).report().metrics;
  const auto hours_without = [&](const char* name) { return (1 - analysis::find(metrics, name)->value.value()) * 8766; };
  EXPECT_NEAR(hours_without("capability.reach-every-cluster.uptime"), 2 * (14 - 3.39), 0.3);
  EXPECT_LT(hours_without("capability.reach-some-cluster.uptime"), 0.1);
}

TEST(FullDisks, OfOneClusterDoNotHitAnother) {
  const auto file = library_file("camunda-management-three");
  Scenario scenario = read_scenario(file->text, file->name, embedded_catalogs(), {}).value();
  scenario.clusters[1].load.appends_per_s *= 4;
  const world::Options world = to_world(scenario);
  EXPECT_GT(analysis::full_disk_shares(world, 1).some.value, 1.1 * analysis::full_disk_shares(world, 0).some.value);
}

}  // namespace full_disks_figures_test
}  // namespace nines::scenarios
