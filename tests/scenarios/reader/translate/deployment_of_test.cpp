// Tests which machines, links and costs per command follow from a scenario.
#include "scenarios/reader/translate/deployment_of.hpp"

#include <gtest/gtest.h>

#include "analysis/load/latency.hpp"
#include "analysis/load/operating_point.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace deployment_of_test {

workload::Deployment deployment(const Scenario& scenario) { return deployment_of(scenario, to_world(scenario), 0); }

TEST(DeploymentOf, AProcessInstanceGoesThroughTheLogSixTimes) {
  const Scenario scenario = library("camunda-three-zones");
  const auto d = deployment(scenario);
  EXPECT_EQ(d.service.rounds, 6);
  EXPECT_NEAR(static_cast<double>(d.service.bytes), 23.2 * 1024, 3);  // Each append is rounded to whole bytes.
  EXPECT_DOUBLE_EQ(d.service.processing_s, 6 * scenario.clusters[0].costs.service.processing_s);
  EXPECT_NEAR(d.service.exported, 49, 1e-9);
  EXPECT_EQ(d.brokers(), 3u);
  EXPECT_EQ(d.machines.size(), 3u);
  EXPECT_EQ(d.machines[0].vcpus, 4);
  EXPECT_EQ(d.machines[0].usable_cores(), 2.5);  // Two vCPUs share a core.
  EXPECT_DOUBLE_EQ(d.machines[0].cap, 0.95);
  EXPECT_EQ(d.machines[0].flushes_per_s, 3000);
  EXPECT_EQ(d.replication.window, 6);
  EXPECT_EQ(d.replication.batch_bytes, 32 * 1024);
  EXPECT_EQ(d.replication.leader_flush, workload::LeaderFlush::after);
  ASSERT_EQ(d.partitions.size(), 3u);
  EXPECT_EQ(d.partitions[1].brokers, (std::vector<std::uint16_t>{1, 2, 0}));
  EXPECT_EQ(d.zone_of, (std::vector<std::uint16_t>{0, 1, 2}));
}

TEST(DeploymentOf, ACpuLimitIsAMachineOfItsOwn) {
  const auto d = deployment(library("camunda-three-zones", {{"cluster.resources.cpu", "1.25"}}));
  ASSERT_EQ(d.machines.size(), 3u);
  EXPECT_EQ(d.machines[0].cores, 2);
  EXPECT_DOUBLE_EQ(d.machines[0].cpu(), 1.25 * 0.95);
  EXPECT_DOUBLE_EQ(d.machines[0].core(), 0.95);  // A single thread is as fast as without the limit.
  const auto tight = deployment(library("camunda-three-zones", {{"cluster.resources.cpu", "1.5"}, {"cluster.spread", "none"}}));
  EXPECT_DOUBLE_EQ(tight.machines[0].cpu(), 2.5 / 3 * 0.95);  // The node has only four vCPUs, which do the work of 2.5 cores.
}

// Source: camunda/zeebe-chaos, 2023-12-20. The same cluster completed 210 process instances a second with one task each, and 40 a second with ten
// tasks each.
TEST(DeploymentOf, TenTasksCostLessThanTenTimesOne) {
  const Setting brokers_only{"cluster.service.storage", "0"};  // Their CPU and disks were the limit.
  const auto one = deployment(library("camunda-three-zones", {brokers_only})),
             ten = deployment(library("camunda-three-zones", {brokers_only, {"cluster.load.tasksPerInstance", "10"}}));
  EXPECT_NEAR(workload::capacity(one, healthy(one)).per_s / workload::capacity(ten, healthy(ten)).per_s, 210.0 / 40, 0.1 * 210 / 40);
}

// Variables are written a few times per process instance, not with each of its 49 log records.
TEST(DeploymentOf, APayloadIsThatOfTheInstance) {
  const auto d = deployment(library("camunda-three-zones", {{"cluster.load.payload", "32KiB"}}));
  EXPECT_NEAR(static_cast<double>(d.service.bytes), (3 * 32 + 21.7) * 1024, 3);
  EXPECT_NEAR(static_cast<double>(d.service.bytes), 110e3, 11e3);  // Measured: zeebe-chaos, 2023-04-06.
}

TEST(DeploymentOf, BrokersOfOneNodeShareItsMachine) {
  const auto d = deployment(library("camunda-three-zones", {{"cluster.spread", "none"}}));
  EXPECT_EQ(d.machines.size(), 1u);
  EXPECT_EQ(d.machine_of, (std::vector<std::uint16_t>{0, 0, 0}));
}

TEST(DeploymentOf, WithoutSecondaryStorageNothingIsExported) {
  const auto d = deployment(library("camunda-three-zones", {{"cluster.components.secondaryStorage", "off"}}));
  EXPECT_EQ(d.service.exporter_s, 0);
  EXPECT_EQ(d.service.exported, 0);
}

TEST(DeploymentOf, AnAppendOfEtcdIsOneRoundBesideTheLeadersOwnFsync) {
  const Scenario scenario = library("etcd-three-zones");
  const auto d = deployment(scenario);
  EXPECT_EQ(d.service.rounds, 1);
  EXPECT_EQ(d.service.bytes, 1024);
  EXPECT_EQ(d.replication.leader_flush, workload::LeaderFlush::beside);
  EXPECT_EQ(demand_of(scenario.clusters[0]), 100);
}

// Source: camunda/zeebe-chaos, 2025-07-11. At 210 process instances a second, each broker used 1.58 cores. The scenario only contains the
// measurements at three other rates.
TEST(DeploymentOf, CoresAtARateBetweenTheMeasuredOnesAreThoseMeasuredThere) {
  const Scenario scenario = library(
      "camunda-three-zones",
      {{"cluster.load",
        "{processInstances: 210/s, calibrate: {cpu: [{rate: 150/s, cores: 1.25}, {rate: 180/s, cores: 1.33}, {rate: 240/s, cores: 1.78}]}}"}});
  const workload::Deployment d = deployment(scenario);
  const analysis::OperatingPoint point = analysis::operating_point(d, healthy(d), demand_of(scenario.clusters[0]));
  ASSERT_TRUE(point.carried);
  ASSERT_EQ(point.machines.size(), 3u);
  for (std::size_t m = 0; m < 3; ++m)
    EXPECT_NEAR(point.machines[m].cores_busy * d.machines[m].cap, 1.58, 0.158);  // In whole cores, like the measurement.
}

// Source: etcd-io/website, op-guide/performance.md. One client reached 583 puts a second with 1.6 ms each, and 1000 clients reached 44,341 a second.
TEST(DeploymentOf, AClosedLoopIsAnsweredAsItWasMeasured) {
  const Scenario scenario = library(
      "etcd-three-zones", {{"cluster.load",
                            "{appends: 100/s, size: 256B, calibrate: {closedLoop: {rtt: 0.3ms, flush: 1ms, rows: [{clients: 1, throughput: 583/s, "
                            "latency: 1.6ms}, {clients: 1000, throughput: 44341/s}]}}}"},
                           {"topology.nodePools.members.disk.fsync", "1ms"}});
  workload::Deployment d = deployment(scenario);
  for (const workload::Machine& machine : d.machines) EXPECT_DOUBLE_EQ(machine.cpu(), 1);
  // As in the measurement, clients talk to the leader directly, and the round trip between replicas is 0.3 ms.
  d.entrance = workload::Entrance::leader;
  for (topology::LinkLaw& link : d.links) link = {.minimum = Duration{150'000}, .maximum = Duration{150'000}};
  EXPECT_NEAR(analysis::closed_loop(d, healthy(d), 1).mean_s, 1.6e-3, 0.05e-3);
  EXPECT_NEAR(analysis::closed_loop(d, healthy(d), 1000).per_s, 44'341, 0.05 * 44'341);
}

}  // namespace deployment_of_test
}  // namespace nines::scenarios
