// The secondary storage as a resource: where its size comes from, what a loss leaves of it, and published tests in which it was the limit.
#include "scenarios/reader/translate/storage_of.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/workload/backlog.hpp"
#include "models/workload/losses.hpp"
#include "models/workload/storage.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/run/figures/subject.hpp"
#include "sim/run/source/source.hpp"
#include "tests/sim/run/load_test.hpp"

namespace nines::scenarios {
namespace storage_of_test {

using testing::HasSubstr;
using workload::Resource;

Setting storage(const std::string& value) { return {"cluster.components.secondaryStorage", value}; }
const Setting tested_storage = storage("{nodePool: data, resources: {cpu: 7}}");
// 51 instances and 100 tasks a second write 6,900 records (zeebe-chaos, 2026-06-18).
const Setting realistic_load{"cluster.load", "{processInstances: 51/s, tasksPerInstance: 2, recordsPerInstance: 135}"};

Result<Scenario> read(const std::vector<Setting>& settings) { return read_scenario(load_test_text, "load-test.yaml", embedded_catalogs(), settings); }

workload::Deployment deployed(const std::vector<Setting>& settings) {
  const Scenario scenario = read(settings).value();
  return deployment_of(scenario, to_world(scenario), 0);
}

double records_per_s(const std::vector<Setting>& settings) { return deployed(settings).storage.records_per_s; }

workload::Capacity capacity_of(const std::vector<Setting>& settings) {
  const workload::Deployment deployment = deployed(settings);
  return workload::capacity(deployment, healthy(deployment));
}

std::string warnings_of(const std::vector<Setting>& settings) {
  std::string all;
  const Scenario scenario = read(settings).value();
  for (const Error& warning : scenario.warnings) all += warning.what + '\n';
  return all;
}

TEST(StorageOf, AnUndescribedStorageIsThatOfTheLoadTestsAndSaysSo) {
  const workload::SecondaryStorage assumed = deployed({}).storage, described = deployed({tested_storage}).storage;
  EXPECT_NEAR(assumed.records_per_s, described.records_per_s, 0.005 * described.records_per_s);
  EXPECT_TRUE(assumed.is_assumed);
  EXPECT_FALSE(described.is_assumed);
  EXPECT_THAT(assumed_storage_note(read({}).value().clusters[0]).value(),
              testing::AllOf(HasSubstr("is assumed"), HasSubstr("Elasticsearch with Optimize needs about one vCPU for every")));
  EXPECT_FALSE(assumed_storage_note(read({tested_storage}).value().clusters[0]));
  EXPECT_FALSE(assumed_storage_note(read({storage("off")}).value().clusters[0]));
  EXPECT_DOUBLE_EQ(records_per_s({storage("{replicas: 3}")}), assumed.records_per_s) << "next to the brokers, its share of their machines is unknown";
}

TEST(StorageOf, AnAssumedStorageGrowsWithTheBrokersAndADescribedOneDoesNot) {
  const Setting six{"cluster.brokers", "6"}, nodes{"topology.nodePools.brokers.nodes", "6"};
  EXPECT_DOUBLE_EQ(records_per_s({six, nodes}), 2 * records_per_s({}));
  EXPECT_DOUBLE_EQ(records_per_s({six, nodes, tested_storage}), records_per_s({tested_storage}));
  EXPECT_DOUBLE_EQ(records_per_s({{"topology.nodePools.brokers.type", "m6i.4xlarge"}, {"cluster.resources.cpu", "6"}}), 2 * records_per_s({}));
  EXPECT_DOUBLE_EQ(records_per_s({{"cluster.resources.cpu", "1"}}), records_per_s({}));
}

TEST(StorageOf, TheRateFollowsFromCpuCopiesAndOptimize) {
  const double two = records_per_s({storage("{nodePool: data, resources: {cpu: 2}}")});
  EXPECT_DOUBLE_EQ(records_per_s({storage("{nodePool: data, resources: {cpu: 4}}")}), 2 * two);
  EXPECT_DOUBLE_EQ(records_per_s({storage("{nodePool: data, replicas: 1, resources: {cpu: 2}}")}), two * 2 / 3) << "one node writes no replica";
  EXPECT_DOUBLE_EQ(records_per_s({storage("{nodePool: data}")}), records_per_s({storage("{nodePool: data, resources: {cpu: 8}}")}));
  EXPECT_DOUBLE_EQ(records_per_s({storage("{nodePool: data, replicas: 6}")}), records_per_s({storage("{nodePool: data}")}));
  EXPECT_DOUBLE_EQ(records_per_s({{"costs.secondaryStorage", "{nodes: 3, type: n2-standard-8, disk: {type: pd-ssd, size: 256Gi}}"}}),
                   records_per_s({storage("{nodePool: data}")}));
  EXPECT_DOUBLE_EQ(records_per_s({storage("{runs: external, replicas: 6, resources: {cpu: 2}}")}),
                   2 * records_per_s({storage("{runs: external, resources: {cpu: 2}}")}));
  const double without_optimize = records_per_s({tested_storage, {"cluster.components.optimize", "off"}});
  EXPECT_THAT(records_per_s({tested_storage}) / without_optimize, testing::AllOf(testing::Gt(0.5), testing::Lt(0.8)));
}

TEST(StorageOf, AGivenCapacityIsTheLimit) {
  const workload::Capacity limited = capacity_of({storage("{runs: external, capacity: 4900/s}")});
  EXPECT_NEAR(limited.per_s, 100, 1e-9);
  EXPECT_EQ(limited.binding.resource, Resource::secondary_storage);
  EXPECT_THAT(read({storage("{capacity: 0/s}")}).error().front().what, HasSubstr("above 0"));
}

TEST(StorageOf, WarnsOfWhatItCannotUse) {
  EXPECT_EQ(warnings_of({tested_storage}), "");
  EXPECT_THAT(warnings_of({storage("{kind: solr}")}), HasSubstr("counts as Elasticsearch"));
  EXPECT_THAT(warnings_of({storage("{resources: {cpu: 7}}")}), HasSubstr("has only 4 vCPUs"));
}

TEST(StorageOf, ALostZoneOrNodeTakesItsShareOfTheStorage) {
  const workload::Deployment small = deployed({storage("{nodePool: data, capacity: 2940/s}")});
  EXPECT_NEAR(workload::zone_lost(small).left.per_s, 40, 1e-9);
  EXPECT_NEAR(workload::node_lost(small).left.per_s, 40, 1e-9);
  EXPECT_NEAR(workload::zone_lost(deployed({storage("{nodePool: data, replicas: 5, capacity: 2940/s}")})).left.per_s, 36, 1e-9);
  EXPECT_NEAR(workload::zone_lost(deployed({storage("{runs: external, capacity: 2940/s}")})).left.per_s, 60, 1e-9);
  EXPECT_NEAR(workload::zone_lost(deployed({storage("{kind: postgresql, nodePool: data, capacity: 2940/s}")})).left.per_s, 60, 1e-9);
}

TEST(StorageOf, TheThroughputSaysWhenTheStorageCanFailWithThePlace) {
  const auto has_caveat = [](const std::vector<Setting>& settings) {
    const Scenario scenario = read(settings).value();
    const bool is_fragile = subject_of(scenario, to_world(scenario), CostAnswer(scenario)).clusters.at(0).has_fragile_storage;
    EXPECT_EQ(subject_of(scenario, to_world(scenario), CostAnswer(scenario)).clusters.at(0).has_fragile_storage, is_fragile);
    return is_fragile;
  };
  const Setting one_zone{"topology.regions", "[{name: europe-west1, zones: [a]}]"};
  EXPECT_FALSE(has_caveat({storage("{nodePool: data}")}));
  EXPECT_TRUE(has_caveat({storage("{nodePool: data, replicas: 1}")}));
  EXPECT_TRUE(has_caveat({storage("{nodePool: data}"), {"topology.nodePools.data.zones", "[europe-west1/a, europe-west1/b]"}}));
  EXPECT_FALSE(has_caveat({storage("{runs: external}")}));
  EXPECT_FALSE(has_caveat({storage("{nodePool: data}"), one_zone})) << "the answer is about the loss of a node, which three nodes survive";
  EXPECT_TRUE(has_caveat({storage("{nodePool: data, replicas: 1}"), one_zone}));
}

TEST(StorageOf, EachOfTwoRegionsHasAStorageThatTakesAllRecords) {
  const Setting regions{"topology.regions", "[{name: europe-west1, zones: [a, b, c]}, {name: europe-west4, zones: [a, b, c]}]"};
  const Setting brokers{"topology.nodePools.brokers", "{zones: '*/*', nodes: 6}"};
  const Setting data{"topology.nodePools.data", "{zones: '*/*', nodes: 6, type: n2-standard-8, disk: {type: pd-ssd, size: 256Gi}}"};
  EXPECT_DOUBLE_EQ(records_per_s({regions, brokers, data, storage("{nodePool: data, replicas: 6}")}), records_per_s({storage("{nodePool: data}")}));
}

TEST(ExportCapacity, WithoutALimitOfTheStorageEachPartitionExportsOnOneCore) {
  workload::Deployment d = deployed({storage("{capacity: 1000000/s}"), {"cluster.service.idleCores", "0"}});
  const double of_one_core = d.machines[0].core() / d.service.exporter_s * d.service.exported;
  EXPECT_NEAR(workload::export_capacity(d, healthy(d), 0), 3 * of_one_core, 1e-6);
  // At the load that uses up the CPU, only the load's own records are exported.
  d.machines[0].quota = d.machines[1].quota = d.machines[2].quota = 1.01;
  const workload::Capacity full = workload::capacity(d, healthy(d));
  ASSERT_EQ(full.binding.resource, Resource::cpu);
  EXPECT_NEAR(workload::export_capacity(d, healthy(d), full.per_s), full.per_s * d.service.exported, 1e-6);
  EXPECT_EQ(workload::export_capacity(d, without(d, {0, 1}), 0), 0);
}

void expect_within_a_factor_of_1_5(double predicted, double measured) {
  EXPECT_GT(predicted, measured / 1.5);
  EXPECT_LT(predicted, measured * 1.5);
}

// zeebe-chaos, 2026-06-18: 59 million records drained in 2 hours, 8,200 a second. The incident plays a fortieth of it.
TEST(PublishedStorage, ABacklogDrainsAsMeasured) {
  const Scenario scenario = read({realistic_load,
                                  {"incidents.drain",
                                   "{length: 9min, load: {steps: [{from: 0s, rate: 51/s}, {from: 225s, rate: 2/s}]}, "
                                   "script: [{at: 10s, fault: export-stop, on: cluster, for: 215s}]}"}})
                                .value();
  const Played played = play(scenario, scenario.incidents.at(0), 1).value();
  const double out_per_s = workload::export_capacity(played.deployment, healthy(played.deployment), 2);
  expect_within_a_factor_of_1_5(out_per_s, 8200);
  const auto& intervals = played.timeline.intervals;
  const auto most =
      std::max_element(intervals.begin(), intervals.end(), [](const auto& a, const auto& b) { return a.export_backlog < b.export_backlog; });
  const auto drained = std::find_if(most, intervals.end(), [](const auto& one) { return one.export_backlog < 1000; });
  ASSERT_NE(drained, intervals.end());
  const auto backlog = static_cast<double>(most->export_backlog);
  EXPECT_NEAR(backlog, 59e6 / 40, 0.05 * backlog);
  const double takes_s = seconds(drained->to - most->to), in_per_s = 2 * 135;
  expect_within_a_factor_of_1_5(takes_s, 7200.0 / 40);
  EXPECT_NEAR(seconds(workload::drain_time({in_per_s, out_per_s}, from_seconds(backlog / in_per_s))), takes_s, 0.05 * takes_s);
}

// zeebe-chaos, 2026-06-19. The records for each operation of a disk are fitted to this test.
TEST(PublishedStorage, ElasticsearchOnHardDisksTakes15Of51Instances) {
  const workload::Capacity on_hard_disks = capacity_of({realistic_load, tested_storage, {"topology.nodePools.data.disk.type", "hdd"}});
  EXPECT_NEAR(on_hard_disks.per_s, 15.1, 0.2);
  EXPECT_EQ(on_hard_disks.binding.resource, Resource::secondary_storage);
}

// The same post: 25 instances a second. The catalogue's figures of a hard disk are assumptions, so the answer must warn.
TEST(PublishedStorage, BrokersOnHardDisksCarryLessAndCauseAnAlarm) {
  const std::vector<Setting> settings{realistic_load, {"topology.nodePools.brokers.disk.type", "hdd"}};
  EXPECT_LT(capacity_of(settings).per_s, capacity_of({realistic_load}).per_s);
  const Scenario scenario = read(settings).value();
  EXPECT_THAT(unsupported(scenario, to_world(scenario), 0).value(), HasSubstr("is an assumption"));
}

// camunda-docs, sizing-self-managed.md: both storages sustain the realistic load for weeks.
TEST(PublishedStorage, TheDocumentedSizesCarryTheRealisticLoad) {
  for (const Setting& size : {tested_storage, storage("{kind: postgresql, replicas: 1, nodePool: data, resources: {cpu: 3}}")})
    EXPECT_THAT(capacity_of({realistic_load, size}).per_s, testing::AllOf(testing::Gt(51), testing::Lt(1.5 * 51))) << size.value;
}

// zeebe-chaos, 2024-07-25: a limit of 400 a second holds each partition at 400 records.
TEST(PublishedStorage, AWriteLimitCountsRecords) {
  EXPECT_NEAR(capacity_of({{"cluster.flowControl.writes.limit", "400/s"}}).per_s, 3 * 400.0 / 49, 1e-9);
}

}  // namespace storage_of_test
}  // namespace nines::scenarios
