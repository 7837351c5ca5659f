// Machines and disks as they are sold: what the catalogue says about them, and how that reaches the capacity.
#include "scenarios/reader/catalog/hardware.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/report/cluster_lines.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::hardware_test {

using workload::Resource;

const MachineType& machine_type(const std::string& name) {
  const auto& all = embedded_catalogs().machines;
  return *std::find_if(all.begin(), all.end(), [&](const MachineType& type) { return type.name == name; });
}

Setting pool(const std::string& key, const std::string& value) { return {"topology.nodePools.brokers." + key, value}; }

Scenario three_zones(const std::vector<Setting>& settings, const std::string& name = "camunda-three-zones") {
  const auto file = library_file(name);
  return read_scenario(file->text, file->name, embedded_catalogs(), settings).value();
}

workload::Deployment deployed(const std::vector<Setting>& settings) {
  const Scenario scenario = three_zones(settings);
  return deployment_of(scenario, to_world(scenario), 0);
}

workload::Capacity carried(const std::vector<Setting>& settings) {
  const workload::Deployment deployment = deployed(settings);
  return workload::capacity(deployment, workload::healthy(deployment));
}

analysis::Metrics load_metrics(const std::vector<Setting>& settings, const std::string& name = "camunda-three-zones") {
  const Scenario scenario = three_zones(settings, name);
  analysis::Metrics metrics;
  LoadAnswer(scenario, to_world(scenario)).put_into(metrics);
  return metrics;
}

Disk disk(const std::string& type, const std::string& size) {
  return three_zones({pool("disk.type", type), pool("disk.size", size)}).topology.pools.front().disk;
}

TEST(MachineSpeed, AnM6gHasASlowThreadAndAsManyVcpusWorth) {
  const Processor arm(machine_type("m6g.xlarge")), best(machine_type("m6g.xlarge"), SpeedEnd::highest), intel(machine_type("m6i.xlarge"));
  EXPECT_NEAR(arm.thread_speed() / intel.thread_speed(), 0.62, 0.015);
  EXPECT_NEAR(arm.work(4) / intel.work(4), 1.0, 0.015);
  EXPECT_NEAR(best.work(4) / intel.work(4), 1.15, 1e-9);
}

TEST(MachineSpeed, TwoVcpusOfAnM6gCarryLessThanEightOfAnM6i) {
  EXPECT_LT(carried({pool("type", "m6g.large")}).per_s, 0.65 * carried({pool("type", "m6i.2xlarge")}).per_s);
}

TEST(MachineSpeed, ALimitOfTwoOnALargeMachineIsMoreThanAMachineOfTwoVcpus) {
  const auto cpu = [](const char* type) { return deployed({pool("type", type), {"cluster.resources.cpu", "2"}}).machines.front().cpu(); };
  EXPECT_NEAR(cpu("m6i.2xlarge") / cpu("m6i.large"), 1.6, 1e-9);
  EXPECT_NEAR(cpu("m6g.2xlarge") / cpu("m6g.large"), 1, 1e-9);  // Its vCPUs are whole cores.
}

TEST(MachineSpeed, BrokersThatFillANodeSlowEachOtherDown) {
  const auto cpu = [](const char* brokers) {
    return deployed({{"cluster.resources.cpu", "2"}, {"cluster.brokers", brokers}, {"cluster.partitions", "6"}}).machines.front().cpu();
  };
  EXPECT_NEAR(cpu("3") / cpu("6"), 1.6, 1e-9);
}

TEST(MachineSpeed, MoreBusyVcpusNeverDoLessWork) {
  for (const MachineType& type : embedded_catalogs().machines) {
    const Processor slow(type), fast(type, SpeedEnd::highest);
    for (int quarters = 1; quarters <= 4 * type.cores; ++quarters) {
      const double busy = quarters / 4.0;
      EXPECT_GE(slow.work(busy), slow.work(busy - 0.25)) << type.name;
      EXPECT_GE(fast.work(busy), slow.work(busy) * (1 - 1e-12)) << type.name;
    }
  }
}

TEST(MachineSpeed, ATypeWithoutAMeasurementHasARangeAndTheSpeedOfAMeasuredOne) {
  int guessed = 0;
  for (const MachineType& type : embedded_catalogs().machines) {
    if (type.source.find("not measured") == std::string::npos) continue;
    ++guessed;
    EXPECT_TRUE(has_range_of_speeds(type)) << type.name;
    const bool is_aws = type.name.find('.') != std::string::npos;
    EXPECT_LE(type.thread_speed, machine_type(is_aws ? "c7i.large" : "n2-standard-4").thread_speed) << type.name;
  }
  EXPECT_GE(guessed, 12);
}

TEST(MachineSpeed, ARangeOfSpeedsReachesTheRangeOfTheCapacity) {
  const auto top = [](const char* type, const char* name) {
    const analysis::Metrics metrics = load_metrics({pool("type", type), {"cluster.service.storage", "0"}});
    const analysis::Metric& metric = *analysis::find(metrics, name);
    return metric.band_high.value() / metric.value.value();
  };
  for (const char* name : {"throughput.healthy", "throughput.zone_lost"}) EXPECT_GT(top("m6g.large", name), 1.1 * top("m6i.large", name)) << name;
  const analysis::Metrics etcd = load_metrics({{"topology.nodePools.members.type", "m7g.large"}}, "etcd-three-zones");
  EXPECT_TRUE(analysis::find(etcd, "throughput.healthy")->band_high);
}

TEST(MachineSpeed, ABurstableTypeHasTheShareThatItSustains) {
  const auto cpu = [](const char* type) { return deployed({pool("type", type)}).machines.front(); };
  EXPECT_NEAR(cpu("t3.large").vcpus, 0.6, 1e-9);
  EXPECT_NEAR(cpu("t3.large").cpu(), 0.6 * cpu("m5.large").core(), 1e-9);
}

TEST(MachineSpeed, ATableWithOnlyTheReleasedColumnsScalesAnM6i) {
  std::vector<SourceFile> files = embedded_files("catalog");
  for (SourceFile& file : files) {
    if (file.name.ends_with("machines/gcp.csv")) {
      file.text = "type,older_name,family,cores,memory_gib,speed,network_gbit_s,source\n";
      for (const MachineType& type : embedded_catalogs().machines)
        if (type.name.starts_with("e2-") || type.name.find("-standard-") != std::string::npos || type.name.find("-highmem-") != std::string::npos)
          file.text += type.name + ",,general,4,16,2,10,mine\n";
    }
  }
  const Catalogs catalogs = read_catalogs(files).value();
  const Processor mine(*std::find_if(catalogs.machines.begin(), catalogs.machines.end(), [](const auto& type) { return type.name == "n2-standard-4"; }));
  EXPECT_DOUBLE_EQ(mine.thread_speed(), 2);
  EXPECT_DOUBLE_EQ(mine.work(4), 2 * Processor(machine_type("m6i.xlarge")).work(4));
}

TEST(DiskSpeed, FollowsFromTheSize) {
  const std::vector<std::pair<const char*, double>> premium{{"32Gi", 120},   {"33Gi", 240},   {"64Gi", 240},   {"128Gi", 500},
                                                            {"256Gi", 1100}, {"512Gi", 2300}, {"1024Gi", 5000}};
  for (const auto& [size, iops] : premium) EXPECT_EQ(disk("premium-ssd", size).iops, iops) << size;
  EXPECT_EQ(disk("premium-ssd", "64Gi").bytes_per_s, 50e6);
  EXPECT_EQ(disk("gp2", "64Gi").iops, 192);
  EXPECT_EQ(disk("gp2", "8Gi").iops, 100);
  EXPECT_EQ(disk("gp2", "8192Gi").iops, 16'000);
  EXPECT_EQ(disk("pd-ssd", "64Gi").iops, 7920);
  EXPECT_EQ(disk("pd-balanced", "100Gi").iops, 3600);
  EXPECT_EQ(disk("premium-ssd-v2", "32Gi").iops, 3000);
}

TEST(DiskSpeed, AMachineWritesNoMoreThanItSustains) {
  const std::vector<Setting> fast{pool("disk.iops", "16000/s"), pool("disk.throughput", "1000MB/s")};
  const workload::Machine one = deployed(fast).machines.front();
  EXPECT_EQ(one.disk_bytes_per_s, 156.25e6);
  EXPECT_EQ(one.flushes_per_s, 6000);
  EXPECT_EQ(three_zones(fast).warnings.size(), three_zones({}).warnings.size() + 2);
  EXPECT_EQ(deployed({pool("disk.type", "local-nvme")}).machines.front().disk_bytes_per_s, 1e9);
}

TEST(DiskSpeed, TheVolumesOfANodeShareItsLimit) {
  const std::vector<Setting> six{{"cluster.brokers", "6"}, {"cluster.partitions", "6"}};
  EXPECT_EQ(deployed(six).machines.front().disk_bytes_per_s, 156.25e6);  // Two volumes of 125 MiB/s.
  EXPECT_EQ(deployed({six[0], six[1], {"cluster.resources.cpu", "2"}}).machines.front().disk_bytes_per_s, 156.25e6 / 2);
}

TEST(DiskSpeed, TooFewIopsLowerTheCapacityAndAreNotSupported) {
  const std::vector<Setting> small{pool("disk.type", "premium-ssd"), pool("disk.size", "32Gi")};
  const workload::Capacity capacity = carried(small);
  EXPECT_EQ(capacity.binding.resource, Resource::flush_rate);
  EXPECT_NEAR(capacity.per_s, 120 * 32'768 / static_cast<double>(deployed(small).service.bytes), 1e-6);
  const auto objection = [](const Scenario& scenario) { return unsupported(scenario, to_world(scenario), 0).value_or(""); };
  EXPECT_EQ(
      objection(three_zones(small)),
      "The release camunda-8.9 needs disks with 1,000 IOPS, but the premium-ssd of the pool brokers has 120. The throughput on such disks is an "
      "assumption, and may be much too high.");
  EXPECT_EQ(objection(three_zones({small[0], pool("disk.size", "256Gi")})), "");
}

TEST(DiskSpeed, TooFewIopsLimitEveryRoutingAlike) {
  const workload::Deployment d = deployed({pool("disk.iops", "60/s")});
  const workload::Capacity even = workload::capacity(d, healthy(d)), free = workload::capacity(d, healthy(d), workload::Routing::free);
  EXPECT_NEAR(free.per_s, even.per_s, 1e-6);
  EXPECT_EQ(free.binding.resource, Resource::flush_rate);
  EXPECT_NEAR(free.binding.per_s, even.per_s, 1e-6);
}

TEST(DiskSpeed, TheNewerDisksOfAzureAndGoogleHaveAPrice) {
  const auto storage = [](const std::string& name, const std::string& type) {
    const Scenario scenario = three_zones({{"topology.nodePools.nodes.disk.type", type}, {"costs.secondaryStorage.disk.type", type}}, name);
    return Evaluator().evaluate(scenario).metric(0, "cost.storage").value().value.value();
  };
  EXPECT_NEAR(storage("camunda-aks", "premium-ssd-v2"), 6 * 64 * 0.0803, 0.01);
  EXPECT_NEAR(storage("camunda-gke", "pd-balanced"), 6 * 64 * 0.10, 0.01);
}

TEST(MeasuredThroughput, MarksACapacityThatNoTestReached) {
  const auto words = [](const analysis::Metrics& metrics) { return analysis::extrapolation_line({&metrics, ""}).words; };
  EXPECT_EQ(words(load_metrics({pool("type", "m6i.large")})), "");
  const auto predicts_but = [](const std::string& rest) { return testing::MatchesRegex("the model predicts [0-9,]+/s, but " + rest); };
  EXPECT_THAT(words(load_metrics({pool("type", "m7i.2xlarge")})), predicts_but("the largest known load test reached only 274/s"));
  EXPECT_THAT(words(load_metrics({pool("nodes", "12"), {"cluster.brokers", "12"}, {"cluster.partitions", "12"}})),
              predicts_but("the largest known load test reached only 480/s"));
  EXPECT_THAT(words(load_metrics({}, "kraft-three-zones")), predicts_but("no known load test confirms this throughput"));
}

}  // namespace nines::scenarios::hardware_test
