// Pods that find no node raise an alarm, and pods that fit raise none.
#include "scenarios/reader/translate/pods.hpp"

#include <gmock/gmock.h>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/standalone.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace pods_test {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

// Three brokers, each of which requests one of the two vCPUs of its node.
constexpr const char* text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: pods}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    pool: {zones: us-east-1/*, nodes: 3, type: m6i.large}
cluster: {profile: camunda-8.9, nodePool: pool, brokers: 3, replication: 3, load: none}
)";

const Setting connectors{"cluster.components", "{secondaryStorage: {runs: external}, optimize: off}"};
Setting nodes(const std::string& count) { return {"topology.nodePools.pool.nodes", count}; }
Setting pool(const std::string& size) { return {"topology.nodePools.pool", "{zones: us-east-1/*, nodes: 3, " + size + '}'}; }

Scenario read(const std::vector<Setting>& settings) { return read_scenario(text, "pods.yaml", embedded_catalogs(), settings).value(); }

std::vector<std::string> alarms(const std::vector<Setting>& settings) {
  const Scenario scenario = read(settings);
  return cannot_work(scenario, to_world(scenario), 0);
}

std::string warnings(const std::vector<Setting>& settings) {
  std::string all;
  const Scenario scenario = read(settings);
  for (const Error& warning : scenario.warnings) all += warning.what + '\n';
  return all;
}

// Sources: amazon-eks-ami, bootstrap.sh; GKE, "Plan node sizes"; AKS, "Node resource reservations". The system's pods take 0.3 vCPU and 300 MiB of
// what is allocatable (on GKE 0.5 and 700), eviction 100 MiB, and Linux hides 5.6 % of the memory (on GKE 3.1 %).
TEST(Pods, ANodeHasWhatItsProviderLeaves) {
  struct Row {
    const char* provider;
    int cores, gib;
    double allocatable_cores, reserved_mib;
  };
  for (const Row& row : {Row{"aws", 2, 8, 1.93, 255 + 11 * 29},
                         {"aws", 4, 16, 3.92, 255 + 11 * 58},
                         {"aws", 8, 32, 7.91, 255 + 11 * 58},
                         {"gcp", 2, 8, 1.93, 1.8 * 1024},
                         {"gcp", 4, 16, 3.92, 2662},
                         {"gcp", 8, 32, 7.91, 3645},
                         {"azure", 2, 8, 1.90, 2048},
                         {"azure", 4, 16, 3.86, 4096},
                         {"azure", 8, 32, 7.82, 50 + 20 * 250},
                         {"azure", 16, 64, 15.74, 50 + 20 * 250}}) {
    Scenario scenario;
    scenario.catalogs.prices = row.provider;
    const Resources room = room_on({.name = "any", .cores = row.cores, .memory_bytes = std::int64_t{row.gib} << 30, .source = {}}, scenario);
    const bool is_gke = scenario.catalogs.prices == "gcp";
    EXPECT_NEAR(room.cpu, row.allocatable_cores - (is_gke ? 0.5 : 0.3), 1e-9) << row.provider << ' ' << row.cores;
    EXPECT_NEAR(static_cast<double>(room.memory_bytes) / 0x1p20, (is_gke ? 0.969 : 0.944) * 1024 * row.gib - row.reserved_mib - (is_gke ? 800 : 400), 1)
        << row.provider << ' ' << row.cores;
  }
}

// Real nodes and their system pods: 2i2c-org/infrastructure, instance_capacities.yaml@08d7ced and daemonset_requests.yaml@a71aed0.
TEST(Pods, ANodeOfGkeHasNoMoreRoomThanRealOnesReport) {
  Scenario scenario;
  scenario.catalogs.prices = "gcp";
  for (const auto& [cores, allocatable_gib] : {std::pair{2, 12.968}, {4, 27.734}, {8, 57.27}, {16, 116.545}, {32, 240.079}}) {
    const Resources room = room_on({.name = "n2-highmem", .cores = cores, .memory_bytes = std::int64_t{cores} << 33, .source = {}}, scenario);
    const double share = static_cast<double>(room.memory_bytes) / 0x1p20 / (1024 * allocatable_gib - 656);
    EXPECT_THAT(share, AllOf(testing::Gt(0.97), testing::Lt(1))) << cores;
  }
}

TEST(Pods, SmallPodsThatAreSpreadOutBlockALargeOne) {
  Packing packing{.room = {1.5, 8}, .zone_of = {0, 0}, .pods = {{.request = {1, 1}}, {.request = {0.6, 1}}, {.request = {0.6, 1}}}};
  EXPECT_FALSE(first_unplaced(packing)) << "two nodes are enough if the small pods share one";
  EXPECT_EQ(nodes_for_any_order(packing), 3);
  packing.room.cpu = 1.6;
  EXPECT_EQ(nodes_for_any_order(packing), 2);
  packing.room.cpu = 2.2;
  EXPECT_EQ(nodes_for_any_order(packing), 1);
  packing.room.memory_bytes = 1;
  EXPECT_EQ(nodes_for_any_order(packing), 3);
}

TEST(Pods, ANodeOfTwoVcpusHoldsABrokerOrConnectorsButNotBoth) {
  EXPECT_THAT(alarms({}), IsEmpty());
  EXPECT_THAT(alarms({connectors}), ElementsAre(AllOf(StartsWith("No node of the pool pool has room for connectors, which requests 1 vCPU and 1 GiB"),
                                                      HasSubstr("A node has 1.63 vCPU and 6.6 GiB for pods"))));
  EXPECT_THAT(alarms({connectors, pool("type: m6i.xlarge")}), IsEmpty());
  EXPECT_THAT(alarms({connectors, {"cluster.components.connectors.resources.requests.cpu", "0.63"}}), IsEmpty());
  EXPECT_THAT(alarms({connectors, {"cluster.components.connectors.resources.requests.cpu", "0.64"}}), ElementsAre(HasSubstr("requests 0.64 vCPU")));
}

TEST(Pods, AMovablePodNeedsANodeAfterItsZoneIsLost) {
  EXPECT_THAT(alarms({connectors, nodes("4")}),
              ElementsAre(StartsWith("Without zone us-east-1/a, no node of the pool pool has room for connectors")));
  EXPECT_THAT(alarms({connectors, nodes("5")}), IsEmpty());
  EXPECT_THAT(alarms({connectors, nodes("4"), {"topology.nodePools.pool.zones", "us-east-1/a"}}), IsEmpty()) << "no other zone could take it";
}

TEST(Pods, APodWithDataTakesAFreeNodeAndStaysThere) {
  const Setting storage{"cluster.components", "{connectors: off, optimize: off}"};
  EXPECT_THAT(alarms({storage, nodes("6")}), IsEmpty());
  EXPECT_THAT(alarms({storage, nodes("5")}), ElementsAre(HasSubstr("has room for secondaryStorage")));
}

TEST(Pods, BrokersMustFitByCpuAndByMemory) {
  EXPECT_THAT(alarms({{"cluster.brokers", "6"}}), ElementsAre(HasSubstr("has room for broker")));
  EXPECT_THAT(alarms({{"cluster.resources.requests.memory", "7Gi"}}), ElementsAre(HasSubstr("requests 1 vCPU and 7 GiB")));
  EXPECT_THAT(alarms({{"cluster.brokers", "6"}, {"cluster.resources.cpu", "0.8"}}), IsEmpty()) << "a default request is at most the limit";
}

TEST(Pods, OnVirtualMachinesOnlyGivenRequestsCountAndNothingIsReserved) {
  const Setting vm{"operations.platform", "vm"};
  EXPECT_THAT(alarms({vm, connectors, {"cluster.brokers", "6"}}), IsEmpty());
  EXPECT_THAT(alarms({vm, {"cluster.resources.requests", "{cpu: 2, memory: 8Gi}"}}), IsEmpty());
  EXPECT_THAT(alarms({vm, {"cluster.resources.requests.cpu", "2.5"}}), ElementsAre(HasSubstr("A node has 2 vCPU and 8 GiB")));
}

TEST(Pods, AGivenReserveReplacesThatOfTheProvider) {
  EXPECT_THAT(alarms({connectors, {"operations.reserved.cpu", "0"}}), IsEmpty());
  EXPECT_THAT(alarms({{"operations.reserved.cpu", "1.5"}}), ElementsAre(HasSubstr("A node has 0.5 vCPU and 6.6 GiB")));
  EXPECT_THAT(alarms({{"operations.reserved.memory", "7Gi"}}), ElementsAre(HasSubstr("A node has 1.63 vCPU and 1 GiB")));
}

TEST(Pods, WhatIsNotKnownOfAMachineRaisesNoAlarm) {
  const Setting large{"cluster.resources.requests", "{cpu: 16, memory: 64Gi}"};
  EXPECT_THAT(alarms({large, pool("disk: {}")}), IsEmpty());
  EXPECT_THAT(alarms({large, pool("price: 100 EUR/month")}), IsEmpty());
  EXPECT_THAT(alarms({large, pool("memory: 128Gi")}), IsEmpty());
  EXPECT_THAT(alarms({large, pool("cores: 32")}), IsEmpty());
  EXPECT_THAT(alarms({large, pool("memory: 64Gi")}), ElementsAre(HasSubstr("requests 64 GiB.")));
  EXPECT_THAT(alarms({large, pool("cores: 16")}), ElementsAre(HasSubstr("requests 16 vCPU.")));
  EXPECT_THAT(warnings({large, pool("disk: {}")}), HasSubstr("'cluster.resources.requests' has no effect because the size of the nodes is unknown"));
}

TEST(Pods, ARequestAboveItsLimitCannotWork) {
  EXPECT_EQ(warnings({{"cluster.resources", "{cpu: 1, requests: {cpu: 1}}"}}), "");
  EXPECT_THAT(alarms({{"cluster.resources", "{cpu: 1, requests: {cpu: 1.5}}"}}), testing::Contains(HasSubstr("above its limit")));
}

TEST(Pods, TheAlarmBelongsToTheClusterWhosePodIsLeftOver) {
  std::string two = text;
  two.replace(two.find("cluster: "), std::string::npos,
              "clusters:\n  a: {profile: camunda-8.9, brokers: 3, replication: 3, load: none}\n"
              "  b: {profile: camunda-8.9, brokers: 3, replication: 3, load: none}\n");
  const Scenario scenario = read_scenario(two, "pods.yaml", embedded_catalogs()).value();
  const world::Options world = to_world(scenario);
  EXPECT_EQ(unplaced_pod(scenario, world, 0), std::nullopt);
  EXPECT_THAT(unplaced_pod(scenario, world, 1).value().text, HasSubstr("broker b/0"));
}

TEST(Pods, ThoseOfEveryBuiltInScenarioFit) {
  int clusters = 0;
  for (const auto& file : embedded_files("library")) {
    if (kind_of(file.text) != FileKind::scenario) continue;
    const Scenario scenario = read_scenario(file.text, file.name, embedded_catalogs()).value();
    const world::Options world = to_world(scenario);
    for (std::size_t c = 0; c < scenario.clusters.size(); ++c, ++clusters) EXPECT_EQ(unplaced_pod(scenario, world, c), std::nullopt) << file.name;
  }
  EXPECT_GT(clusters, 40);
}

}  // namespace pods_test
}  // namespace nines::scenarios
