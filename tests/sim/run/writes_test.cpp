// Capacity, limits, disks and the bill take the same bytes and records from a process instance.
#include "scenarios/reader/schema/writes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/workload/capacity.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/figures/load_study.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace writes_test {

using testing::HasSubstr;

constexpr double instance_bytes = 23.2 * 1024, month_s = 730 * 3600;

Scenario read(const std::vector<Setting>& settings, const std::string& name = "camunda-three-zones") {
  const auto file = library_file(name);
  return read_scenario(file->text, file->name, embedded_catalogs(), settings).value();
}

workload::Deployment deployed(const Scenario& scenario) { return deployment_of(scenario, to_world(scenario), 0); }

workload::Capacity capacity_of(const std::vector<Setting>& settings, const std::string& name = "camunda-three-zones") {
  const workload::Deployment deployment = deployed(read(settings, name));
  return workload::capacity(deployment, healthy(deployment));
}

struct Sum {
  double quantity = 0, amount = 0;
};

// The items of the bill whose names contain `what`.
Sum billed(const Scenario& scenario, const std::string& what) {
  Sum sum;
  const Priced priced = bill_of(scenario).value();
  for (const cost::Item& item : priced.bill.items) {
    if (item.what.find(what) == std::string::npos) continue;
    sum.quantity += cost::value_of(item.quantity.millionths);
    sum.amount += cost::value_of(item.amount.micros);
  }
  return sum;
}

double disk_lasts_s(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  return seconds(LoadStudy(scenario, world, 0).filling_disks().front().rejects_after);
}

// It was 10 KiB for the capacity and 23.2 KiB for the bill and the disks.
TEST(Writes, AnInstanceHasOneSizeForCapacityDisksAndTheBill) {
  const Scenario scenario = read({});
  EXPECT_NEAR(static_cast<double>(deployed(scenario).service.bytes), instance_bytes, 3);
  EXPECT_NEAR(capacity_of({{"topology.nodePools.brokers.disk.throughput", "2MB/s"}}).per_s, 2e6 / instance_bytes, 0.1);
  EXPECT_NEAR(billed(scenario, "replication").quantity, 2 * 100 * instance_bytes * month_s / 1e9, 2);
  // 64 GiB, without 3 GiB of state and 2 GiB that stay free.
  EXPECT_NEAR(disk_lasts_s(scenario), 59 * 0x1p30 / (100 * instance_bytes), 5);
}

// Source: zeebe-chaos, 2026-04-17: 4,900 records a second in each of three partitions at 300 instances/s.
TEST(Writes, AWriteLimitCountsAllRecordsWithAndWithoutExports) {
  for (const char* storage : {"on", "off"}) {
    const auto limited = capacity_of({{"cluster.flowControl.writes.limit", "490/s"}, {"cluster.components.secondaryStorage", storage}});
    EXPECT_NEAR(limited.per_s, 30, 1e-6) << storage;
  }
  EXPECT_NEAR(capacity_of({{"cluster.flowControl.writes.limit", "490/s"}, {"cluster.load.recordsPerInstance", "98"}}).per_s, 15, 1e-6);
}

TEST(Writes, TheUsualNumberOfRecordsChangesNoBytes) {
  EXPECT_EQ(read({{"cluster.load.recordsPerInstance", "49"}}).clusters[0].load.bytes, read({}).clusters[0].load.bytes);
}

TEST(Writes, BrokersOfOneNodeFillTheirOwnVolumesOrTheNodesDisk) {
  EXPECT_EQ(disk_lasts_s(read({{"cluster.spread", "none"}})), disk_lasts_s(read({})));
  EXPECT_LT(disk_lasts_s(read({{"cluster.spread", "none"}, {"operations.platform", "vm"}})), disk_lasts_s(read({})) / 3);
}

// The log that waits for a backup is the same log that waits to be exported.
TEST(Writes, ContinuousBackupsTakeNoRoomFromAStuckExporter) {
  EXPECT_EQ(disk_lasts_s(read({{"operations.backup", "{every: 1h, continuous: true}"}})), disk_lasts_s(read({})));
}

TEST(Writes, AnInstanceMayHaveAThousandTasks) {
  for (const int tasks : {15, 30, 1000}) {
    const workload::Service service = deployed(read({{"cluster.load.tasksPerInstance", std::to_string(tasks)}})).service;
    EXPECT_EQ(service.rounds, 3 + 3 * tasks);
    EXPECT_NEAR(service.exported, 36 + 13 * tasks, 1e-6);
    EXPECT_NEAR(static_cast<double>(service.bytes) / 1024, 12.07 + 11.13 * tasks, 2);
  }
  const auto file = library_file("camunda-three-zones");
  EXPECT_FALSE(read_scenario(file->text, file->name, embedded_catalogs(), {{"cluster.load.tasksPerInstance", "1001"}}));
}

TEST(Compression, DividesTheReplicationTrafficAndNothingElse) {
  const Setting exporter{"cluster.components.secondaryStorage", "on"};
  const Scenario plain = read({exporter});
  const double sent = billed(plain, "replication").amount;
  for (const auto& [settings, ratio] : {std::pair<std::vector<Setting>, double>{{exporter, {"cluster.compression", "gzip"}}, 3},
                                        {{exporter, {"cluster.compression", "snappy"}}, 2},
                                        {{exporter, {"cluster.compression", "gzip"}, {"cluster.compressionRatio", "5"}}, 5}}) {
    const Scenario scenario = read(settings);
    EXPECT_NEAR(billed(scenario, "replication").amount, sent / ratio, 0.01);
    EXPECT_NEAR(billed(plain, "").amount - billed(scenario, "").amount, sent - sent / ratio, 0.01);
    EXPECT_EQ(disk_lasts_s(scenario), disk_lasts_s(plain));
  }
}

TEST(Compression, LetsANarrowNetworkCarryMore) {
  const auto carried = [](const char* compression) {
    workload::Deployment deployment = deployed(read({{"cluster.compression", compression}}));
    for (workload::Machine& machine : deployment.machines) machine.network_bytes_per_s = 5e5;
    deployment.service.request_bytes = 0;
    return workload::capacity(deployment, healthy(deployment)).per_s;
  };
  EXPECT_NEAR(carried("none"), 5e5 / (instance_bytes * 2 / 3), 0.1);  // A broker leads a third, and sends it to two others.
  EXPECT_NEAR(carried("gzip"), 3 * carried("none"), 0.1);
}

TEST(Compression, IsProposedWhereReplicationIsALargePartOfTheBill) {
  const Priced large = bill_of(read({})).value();
  EXPECT_NEAR(cost::value_of(large.compression_saves_micros), billed(read({}), "replication").amount * 2 / 3, 0.01);
  EXPECT_THAT(large.notes, testing::Contains(HasSubstr("'compression: gzip' would save")));
  EXPECT_EQ(bill_of(read({{"cluster.load.processInstances", "10/s"}}))->compression_saves_micros, 0);
  const Priced compressed = bill_of(read({{"cluster.compression", "gzip"}})).value();
  EXPECT_EQ(compressed.compression_saves_micros, 0);
  EXPECT_THAT(compressed.notes, testing::Contains(HasSubstr("is assumed to divide the replication traffic by 3")));
}

Scenario on_azure(const std::string& from, const std::string& to, const std::string& more = "") {
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: azure}\ncatalogs: {prices: azure}\ntopology:\n  regions: [{name: " + from +
      ", zones: [a]}, {name: " + to + ", zones: [a]}]\n  nodePools: {pool: {zones: [" + from + "/a, " + to +
      "/a], nodes: 2, type: Standard_D4s_v5, disk: {type: standard-ssd, size: 64Gi, fsync: 3ms}}}\n"
      "cluster: {profile: camunda-8.9, brokers: 2, partitions: 1, replication: 2, load: {appends: 100/s}}\n" +
      more;
  return read_scenario(text, "azure.yaml", embedded_catalogs()).value();
}

double unit_price(const Scenario& scenario, const std::string& what) { return billed(scenario, what).amount / billed(scenario, what).quantity; }

TEST(AzureTraffic, EachEndOfAPeeringPaysTheRateOfItsBillingZone) {
  EXPECT_NEAR(unit_price(on_azure("westeurope", "northeurope"), "replication"), 0.07, 1e-6);
  EXPECT_NEAR(unit_price(on_azure("japaneast", "koreacentral"), "replication"), 0.18, 1e-6);
  EXPECT_NEAR(unit_price(on_azure("japaneast", "westus2"), "replication"), 0.125, 1e-6);
  EXPECT_NEAR(unit_price(on_azure("westus2", "japaneast"), "replication"), 0.125, 1e-6);
  EXPECT_NEAR(unit_price(on_azure("brazilsouth", "eastus"), "replication"), 0.195, 1e-6);
}

TEST(AzureTraffic, BackupsNeedNoPeering) {
  const std::string backups = "operations: {backup: {every: 1h}}\n";
  EXPECT_NEAR(unit_price(on_azure("westeurope", "northeurope", backups), "backups, "), 0.02, 1e-6);
  EXPECT_NEAR(unit_price(on_azure("japaneast", "koreacentral", backups), "backups, "), 0.08, 1e-6);
  EXPECT_NEAR(unit_price(on_azure("brazilsouth", "eastus", backups), "backups, "), 0.16, 1e-6);
}

// 64 GiB were priced as 1,024 GiB.
TEST(AzureDisks, AStandardSsdCostsItsOwnSize) { EXPECT_NEAR(unit_price(on_azure("eastus", "westus2"), "standard-ssd"), 4.8, 1e-6); }

// Each of three regions has three attachments of 36.50 USD. The leaders send the log to three replicas in other regions, at 0.02 USD a GB.
TEST(TransitGateways, CostTheirAttachmentsAndTheTrafficBetweenRegions) {
  const char* name = "camunda-three-regions-2-2-1";
  const double more = 9 * 36.5 + 3 * 100 * instance_bytes * month_s / 1e9 * 0.02;
  EXPECT_NEAR(billed(read({}, name), "transit gateway").amount, more, 0.1);
  EXPECT_NEAR(billed(read({}, name), "").amount - billed(read({{"costs.interconnect", "peering"}}, name), "").amount, more, 0.1);
  EXPECT_GT(billed(read({}, "camunda-three-regions"), "transit gateway").amount, 9 * 36.5);
}

TEST(TransitGateways, AreMissingPricesAtOtherProviders) {
  const Priced priced = bill_of(on_azure("eastus", "westus2", "costs: {interconnect: transit-gateway}\n")).value();
  EXPECT_THAT(priced.missing, testing::IsSupersetOf({"transit-gateway-traffic in eastus", "transit-gateway-attachment in westus2"}));
}

}  // namespace writes_test
}  // namespace nines::scenarios
