// Designs whose disks, memory or quota are too small get an alarm, and stay valid.
#include <gmock/gmock.h>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace footprint_test {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Scenario read(const std::string& name, const std::vector<Setting>& settings) {
  const auto file = library_file(name);
  return read_scenario(file->text, file->name, embedded_catalogs(), settings).value();
}

std::vector<std::string> obstacles(const std::vector<Setting>& settings, const std::string& name = "camunda-three-zones") {
  const Scenario scenario = read(name, settings);
  return cannot_work(scenario, to_world(scenario), 0);
}

TEST(Footprint, AStateMustFitItsDisk) {
  EXPECT_THAT(obstacles({{"cluster.state", "100GiB"}}),
              testing::Contains(HasSubstr("The state of 3 replicas needs a disk of 303 GiB, but brokers-0 has 64 GiB")));
  EXPECT_THAT(obstacles({{"cluster.state", "20GiB"}}), Not(testing::Contains(HasSubstr("needs a disk"))));
  EXPECT_THAT(obstacles({{"topology.nodePools.brokers.disk.size", "1Gi"}}), ElementsAre(HasSubstr("A broker needs a disk of 2.7 GiB")));
}

TEST(Footprint, DataInMemoryGetAnAlarm) {
  EXPECT_THAT(obstacles({{"topology.nodePools.brokers.disk.type", "memory"}}), ElementsAre(HasSubstr("keep their data in memory")));
}

TEST(Footprint, AnAssumedStateNeverFillsADiskAndALargerDiskLastsLonger) {
  Duration shorter{0};
  for (const char* size : {"3Gi", "4Gi", "5Gi", "6Gi", "8Gi", "9Gi"}) {
    const std::vector<Setting> settings{{"topology.nodePools.brokers.disk.size", size}};
    EXPECT_THAT(obstacles(settings), IsEmpty()) << size;
    const Scenario scenario = read("camunda-three-zones", settings);
    const world::Options world = to_world(scenario);
    const Duration lasts = world.services.exporters.at(0).fills_after;
    EXPECT_GT(lasts, std::exchange(shorter, lasts)) << size;
    EXPECT_NEAR(BrokerDisks(scenario, world, 0).size_for(lasts), static_cast<double>(scenario.topology.pools[0].disk.size_bytes), 10) << size;
  }
}

// The load writes 21.2 GiB an hour. A disk of 64 GiB has 61.5 GiB for it, without the state and the 2 GiB that must stay free.
TEST(Footprint, TheLogBetweenContinuousBackupsMustFit) {
  const auto with = [](std::vector<Setting> settings) {
    settings.insert(settings.begin(), {{"cluster.load.processInstances", "50/s"},
                                       {"cluster.load.tasksPerInstance", "10"},
                                       {"cluster.state", "160MiB"},
                                       {"operations.backup", "{every: 1h, continuous: true}"}});
    return obstacles(settings);
  };
  EXPECT_THAT(with({{"operations.backup.every", "170min"}}), IsEmpty());
  EXPECT_THAT(with({{"operations.backup.every", "180min"}}),
              ElementsAre(AllOf(HasSubstr("continuous backups needs a disk of 66 GiB"), HasSubstr("174 min"))));
  EXPECT_THAT(with({{"operations.backup.every", "180min"}, {"topology.nodePools.brokers.disk.size", "66Gi"}}), IsEmpty());
  EXPECT_THAT(with({{"cluster.spread", "none"}, {"operations.platform", "vm"}}), ElementsAre(HasSubstr("needs a disk of 67 GiB")));
}

// 7 days at 5,000 appends of 1 KiB a second are 2,884 GiB, and 5 GiB stay free.
TEST(Footprint, TheRetentionMustFit) {
  const Setting load{"cluster.load.appends", "5000/s"};
  EXPECT_THAT(obstacles({load}, "redpanda-three-zones"), ElementsAre(HasSubstr("The retention of 7 days needs a disk of 2,889 GiB")));
  EXPECT_THAT(obstacles({load, {"cluster.footprint.retention", "1h"}}, "redpanda-three-zones"), IsEmpty());
}

TEST(Footprint, EtcdHasAQuotaAndKeepsNothingFree) {
  const Setting state{"cluster.state", "6GiB"};
  EXPECT_THAT(obstacles({state}, "etcd-three-zones"), ElementsAre(HasSubstr("The state of 6 GiB exceeds the quota of 2 GiB")));
  EXPECT_THAT(obstacles({state, {"cluster.footprint.quota", "8GiB"}}, "etcd-three-zones"), IsEmpty());
  EXPECT_THAT(obstacles({{"topology.nodePools.members.disk.size", "2Gi"}}, "etcd-three-zones"), IsEmpty());
}

// The chart of 8.7 gives a broker with three replicas 1,920 MiB, and an m6i.xlarge has 16 GiB.
TEST(Footprint, TheReplicasMustFitTheMemoryOfBrokerAndMachine) {
  const Setting limit{"cluster.resources.memory", "1920Mi"};
  EXPECT_THAT(obstacles({limit}), IsEmpty());
  EXPECT_THAT(obstacles({limit, {"cluster.partitions", "6"}}), ElementsAre(HasSubstr("reserve 3 GiB of memory, but it has only 1.9 GiB")));
  EXPECT_THAT(obstacles({limit, {"cluster.partitions", "6"}, {"cluster.footprint.memoryPerReplica", "64MiB"}}), IsEmpty());
  EXPECT_THAT(obstacles({{"cluster.partitions", "36"}}), ElementsAre(HasSubstr("The replicas on brokers-0 reserve 18 GiB")));
}

TEST(Footprint, AnUpdateMustEndBeforeTheNextIsDue) {
  EXPECT_THAT(obstacles({{"operations.upgrades", "{every: 1day, pause: 1day}"}}), ElementsAre(HasSubstr("one is due every 24 h")));
  EXPECT_THAT(obstacles({{"operations.upgrades", "{every: 7days, pause: 1day}"}}), IsEmpty());
}

TEST(Footprint, NoScenarioOfTheLibraryHasAnObstacle) {
  for (const std::string& name : library_names()) {
    const Scenario scenario = read(name, {});
    for (const analysis::Alarm& alarm : obstacles_of(scenario, to_world(scenario))) ADD_FAILURE() << name << ": " << alarm.text;
  }
}

}  // namespace footprint_test
}  // namespace nines::scenarios
