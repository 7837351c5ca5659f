// What the vendor of a release supports.
#include "scenarios/reader/translate/support.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::support_test {

std::string objection(const std::string& name, const std::vector<Setting>& settings) {
  const Source source = Source::open(name, settings).value();
  return unsupported(source.scenario(), to_world(source.scenario()), 0).value_or("");
}

TEST(VendorSupport, ThreeRegionsNeedCamunda810) {
  EXPECT_EQ(objection("camunda-three-regions", {{"cluster.profile", "camunda-8.9"}}),
            "The release camunda-8.9 supports at most 2 regions, not 3; that needs camunda-8.10.");
}

// A sweep shows the alarms of its designs, but not their warnings.
TEST(VendorSupport, ContinuousBackupsNeedCamunda89AndRoomForTheirLog) {
  const Setting hourly{"operations.backup", "{every: 1h, continuous: true}"}, daily{"operations.backup.every", "24h"};
  EXPECT_EQ(objection("camunda-three-zones", {hourly}), "");
  EXPECT_EQ(objection("camunda-three-zones", {hourly, {"cluster.profile", "zeebe-8.8"}}),
            "Continuous backups need Camunda 8.9 or later, not zeebe-8.8.");
  const Source seldom = Source::open("camunda-three-zones", {hourly, daily}).value();
  EXPECT_NE(cannot_work(seldom.scenario(), to_world(seldom.scenario()), 0).at(0).find("backups needs a disk of 193 GiB"), std::string::npos);
  EXPECT_EQ(objection("camunda-three-zones", {daily}), "");
}

TEST(VendorSupport, ArmProcessorsNeedCamunda89) {
  const Setting arm{"topology.nodePools.brokers.type", "m7g.large"};
  EXPECT_EQ(objection("camunda-three-zones", {arm, {"cluster.profile", "zeebe-8.8"}}),
            "The release zeebe-8.8 does not support the Arm processors of m7g.large in production; that needs camunda-8.9.");
  EXPECT_EQ(objection("camunda-three-zones", {arm}), "");
  EXPECT_EQ(objection("camunda-three-zones", {{"cluster.profile", "zeebe-8.8"}}), "");
}

TEST(VendorSupport, EtcdAsksForAnElectionTimeoutOfTenRoundTrips) {
  const auto with = [](const char* timeout) {
    return objection("camunda-three-regions", {{"cluster.profile", "etcd-3.5"},
                                               {"cluster.partitions", "1"},
                                               {"cluster.load", "none"},
                                               {"cluster.raft.electionTimeout", timeout},
                                               {"topology.distances", "[{between: [eu-central-1, eu-west-1], rtt: {p50: 200ms, p99: 200ms}}]"}});
  };
  EXPECT_EQ(with("1s"),
            "The tuning guide of etcd-3.5 asks for an election timeout of at least 10 round trips. That is 2 s here, but the timeout is 1 s.");
  EXPECT_EQ(with("2100ms"), "");
}

TEST(VendorSupport, CoversEveryScenarioOfTheLibrary) {
  int checked = 0;
  for (const SourceFile& file : embedded_files("library")) {
    const auto scenario = read_scenario(file.text, file.name, embedded_catalogs());
    if (!scenario) continue;  // A sweep.
    for (std::size_t c = 0; c < scenario->clusters.size(); ++c, ++checked)
      EXPECT_EQ(unsupported(*scenario, to_world(*scenario), c).value_or(""), "") << file.name;
  }
  EXPECT_GT(checked, 40);
}

}  // namespace nines::scenarios::support_test
