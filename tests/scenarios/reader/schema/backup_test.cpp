// Compares the size of continuous backups and the time of a restore with measurements: Zeebe chaos days, 2026-03-19 (three brokers, three partitions, 50 process
// instances a second).
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace backup_test {

Scenario read(const std::vector<Setting>& settings) {
  // The state has 160 MiB in each of three partitions, because about 0.48 GiB of each measured backup does not depend on the interval.
  std::vector<Setting> all{{"cluster.load.processInstances", "50/s"}, {"cluster.load.tasksPerInstance", "10"}, {"cluster.state", "160MiB"}};
  all.insert(all.end(), settings.begin(), settings.end());
  const auto scenario = read_scenario(text_of(source_tree() / "scenarios/library/camunda-three-zones.yaml"), "f.yaml", catalogs(), all);
  EXPECT_TRUE(scenario.has_value());
  return scenario.value_or(Scenario{});
}

double gib_of(const Scenario& scenario) { return backup_bytes(scenario, scenario.clusters.front()) / (1 << 30); }

// The tolerance of sizes is 5 %, because the measured ones deviate from a straight line by up to 0.17 GiB. Measured times deviate by up to 27 s
// (download) and 81 s (replay of the log).
TEST(Backup, SizeAndStepsBackAreThoseMeasured) {
  struct Measured {
    const char* every;
    double gib, download_s, replay_s;
  };
  for (const Measured& one : {Measured{"5min", 2.3, 42, 298}, {"15min", 5.8, 115, 442}, {"30min", 10.9, 129, 796}, {"1h", 21.7, 248, 1234}}) {
    const Scenario scenario = read({{"operations.backup.every", one.every}, {"operations.backup.continuous", "true"}});
    const double bytes = backup_bytes(scenario, scenario.clusters.front());
    EXPECT_NEAR(gib_of(scenario), one.gib, 0.05 * one.gib) << one.every;
    EXPECT_NEAR(download_of(*scenario.operations->backup, bytes).sample_mean_s(), one.download_s, 30) << one.every;
    EXPECT_NEAR(start_of(*scenario.operations->backup, bytes).sample_mean_s(), one.replay_s, 85) << one.every;
  }
}

TEST(Backup, ItsSizeMayBeGiven) {
  EXPECT_DOUBLE_EQ(gib_of(read({{"operations.backup.every", "1h"}, {"operations.backup.size", "3GiB"}})), 3);
  EXPECT_DOUBLE_EQ(gib_of(read({{"operations.backup.every", "1h"}, {"costs.backups.size", "4GiB"}})), 4);
}

// Such a backup is as large as a continuous one of five minutes, Zeebe's snapshot period. That was measured at 2.3 GiB.
TEST(Backup, AnOrdinaryOneIsTheStateAndTheLogSinceTheLastSnapshot) {
  for (const char* every : {"1h", "7days"})
    for (const char* disk : {"64Gi", "256Gi"})
      EXPECT_NEAR(gib_of(read({{"operations.backup.every", every}, {"topology.nodePools.brokers.disk.size", disk}})), 2.3, 0.1);
  EXPECT_NEAR(gib_of(read({{"operations.backup.every", "1h"}, {"cluster.raft.snapshotPeriod", "15min"}})), 5.8, 0.1);
}

std::string continuous_warnings(std::vector<Setting> settings) {
  settings.insert(settings.begin(), {{"operations.backup.every", "1h"}, {"operations.backup.continuous", "true"}});
  return lines(read(settings).warnings);
}

// The load writes 21.2 GiB an hour, and the disk has 64 GiB.
TEST(Backup, AContinuousOneHoldsAllLogSinceTheLastOne) {
  EXPECT_NEAR(gib_of(read({{"operations.backup.every", "24h"}, {"operations.backup.continuous", "true"}})), 24 * 21.2, 2) << "not cut to the disk";
}

TEST(Backup, ContinuousOnesWarnIfTheProductHasNone) {
  using testing::HasSubstr;
  EXPECT_THAT(continuous_warnings({{"cluster.profile", "camunda-8.8"}}), HasSubstr("need Camunda 8.9 or later"));
  EXPECT_THAT(continuous_warnings({{"cluster.profile", "etcd-3.5"}}), HasSubstr("etcd has no continuous backups"));
  EXPECT_THAT(continuous_warnings({{"cluster.components.secondaryStorage.kind", "opensearch"}}), HasSubstr("do not work with opensearch"));
  EXPECT_EQ(continuous_warnings({{"cluster.profile", "camunda-8.10"}, {"cluster.components.secondaryStorage.kind", "postgresql"}}), "");
}

TEST(Backup, WithoutLoadItIsTheState) {
  EXPECT_NEAR(gib_of(read({{"operations.backup.every", "1h"}, {"cluster.load", "none"}})), 3 * 160 / 1024.0, 1e-9);
}

}  // namespace backup_test
}  // namespace nines::scenarios
