// The settings of a broker reach the scenario under all their names, or are named as not read.
#include "scenarios/reader/import/settings/broker_table.hpp"

#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/import/settings/spring_values.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace broker_table_test {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Keys = std::map<std::string, std::string>;

// `variables` is a YAML map, and `file` the text of a file of settings.
Deployment read(const std::string& variables, const std::string& file = "", std::string_view release = "8.9") {
  BrokerProperties properties;
  properties.add_variables(read_values({"env.yaml", '{' + variables + '}'}).value(), "");
  properties.add_file({.kind = Node::Kind::scalar, .place = {"application.yaml", 0, 0}, .text = file, .entries = {}}, "");
  Deployment deployment;
  EXPECT_THAT(read_broker_properties(properties, release, deployment), IsEmpty());
  return deployment;
}

Keys keys_of(const Deployment& deployment) {
  Keys keys;
  for (const ImportedSetting& setting : deployment.settings) keys[setting.key] = setting.value.value;
  return keys;
}

std::vector<std::string> unread_of(const Deployment& deployment) {
  std::vector<std::string> names;
  for (const UnreadSetting& setting : deployment.unread) names.push_back(setting.name + '=' + setting.value);
  return names;
}

TEST(SpringValues, HaveTheUnitsOfSpring) {
  EXPECT_EQ(spring_seconds("5m"), 300);
  EXPECT_EQ(spring_seconds("2500"), 2.5);
  EXPECT_EQ(spring_seconds("P1DT1H0.5S"), 90'000.5);
  EXPECT_EQ(spring_bytes("2GB"), 0x1p31);
  for (const char* wrong : {"", "5min", "1.5s", "P", "PT", "PT5", "-1s"}) EXPECT_EQ(spring_seconds(wrong), std::nullopt) << wrong;
  EXPECT_EQ(spring_bytes("2Gi"), std::nullopt);
}

TEST(SpringValues, OfSchedulesAreTheLongestGap) {
  EXPECT_EQ(schedule_seconds("PT30M"), 1800);
  EXPECT_EQ(schedule_seconds("0 10 * * * *"), 3600);
  EXPECT_EQ(schedule_seconds("0 0 */5 * * *"), 5 * 3600);
  EXPECT_EQ(schedule_seconds("0 0 2 * * MON-FRI"), 3 * 86'400);
  EXPECT_EQ(schedule_seconds("*/20 * * * * *"), 20);
  for (const char* wrong : {"0 0 2 1 * *", "0 * * * *", "0 61 * * * *", "0 */0 * * * *"}) EXPECT_EQ(schedule_seconds(wrong), std::nullopt) << wrong;
}

TEST(BrokerTable, ReadsASettingInEverySpelling) {
  const Keys expected{{"cluster.raft.electionTimeout", "8s"}};
  for (const char* variables : {"ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT: 8s", "CAMUNDA_CLUSTER_RAFT_ELECTIONTIMEOUT: PT8S",
                                "CAMUNDA_CLUSTER_RAFT_ELECTION_TIMEOUT: 8000", "JAVA_OPTS: -Dzeebe.broker.cluster.election-timeout=8s",
                                R"(SPRING_APPLICATION_JSON: '{"camunda": {"cluster": {"raft.electionTimeout": "8s"}}}')"})
    EXPECT_EQ(keys_of(read(variables)), expected) << variables;
  for (const char* file : {"camunda:\n  cluster.raft: {election-timeout: 8s}\n", "# old\r\nzeebe.broker.cluster.electionTimeout = 8s\r\n",
                           "camunda.cluster.raft.election-timeout: ${WAIT:3s}\n", "camunda.cluster.raft.election-timeout: ${OTHER:8s}\n"})
    EXPECT_EQ(keys_of(read("WAIT: 8s", file)), expected) << file;
}

TEST(BrokerTable, RanksSourcesAndNamesAsTheBrokerDoes) {
  const std::string file = "camunda.data.snapshot-period: 1m\n", key = "cluster.raft.snapshotPeriod";
  EXPECT_EQ(keys_of(read("CAMUNDA_DATA_SNAPSHOTPERIOD: 2m", file))[key], "2min");
  EXPECT_EQ(keys_of(read("JAVA_OPTS: -Dcamunda.data.snapshot-period=3m, CAMUNDA_DATA_SNAPSHOTPERIOD: 2m", file))[key], "3min");
  const Deployment now = read("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: 4m", file), before = read("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: 4m", file, "8.7");
  EXPECT_EQ(keys_of(now)[key], "1min");
  EXPECT_THAT(now.warnings.at(0).what, HasSubstr("set CAMUNDA_DATA_SNAPSHOTPERIOD"));
  EXPECT_EQ(keys_of(before)[key], "4min");
  EXPECT_THAT(before.warnings.at(0).what, HasSubstr("Camunda 8.7 does not read it"));
  EXPECT_EQ(keys_of(read("", file, "8.10"))[key], "1min");
}

TEST(BrokerTable, ReadsLimitsOnlyIfTheyAreSwitchedOn) {
  const std::string limit = "ZEEBE_BROKER_FLOWCONTROL_WRITE_LIMIT: 900";
  EXPECT_THAT(keys_of(read(limit)), IsEmpty());
  EXPECT_EQ(keys_of(read(limit + ", ZEEBE_BROKER_FLOWCONTROL_WRITE_ENABLED: true")), (Keys{{"cluster.flowControl.writes.limit", "900/s"}}));
  EXPECT_EQ(keys_of(read("ZEEBE_BROKER_BACKPRESSURE_ALGORITHM: FIXED, ZEEBE_BROKER_BACKPRESSURE_AIMD_MAXLIMIT: 500")),
            (Keys{{"cluster.flowControl.requests.fixed", "20"}}));
  EXPECT_EQ(keys_of(read("CAMUNDA_PROCESSING_FLOWCONTROL_REQUEST_ENABLED: false")), (Keys{{"cluster.flowControl.requests", "off"}}));
}

TEST(BrokerTable, NamesWhatItCannotReadAndNeverASecret) {
  EXPECT_THAT(unread_of(read("ZEEBE_BROKER_DATA_BACKUP_STORE: GCS, ZEEBE_BROKER_DATA_BACKUP_S3_SECRETKEY: hush, ZEEBE_BROKER_CLUSTER_NODEID: 1, "
                             "ZEEBE_BROKER_EXPORTERS_MINE_CLASSNAME: org.example.Mine, ZEEBE_BROKER_EXPORTERS_MINE_ARGS_URL: 'x://me:hush@host'")),
              ElementsAre("ZEEBE_BROKER_DATA_BACKUP_STORE=GCS", "ZEEBE_BROKER_EXPORTERS_MINE_CLASSNAME=org.example.Mine"));
  for (const char* variable :
       {"ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT: soon", "ZEEBE_BROKER_CLUSTER_HEARTBEATINTERVAL: 5s", "ZEEBE_BROKER_BACKPRESSURE_ALGORITHM: gradient2",
        "ZEEBE_BROKER_BACKPRESSURE_AIMD_MINLIMIT: 200", "CAMUNDA_CLUSTER_RAFT_MINSTEPDOWNFAILURECOUNT: 9", "CAMUNDA_SYSTEM_CPUTHREADCOUNT: 8"}) {
    const Deployment deployment = read(variable);
    EXPECT_THAT(deployment.settings, IsEmpty()) << variable;
    EXPECT_EQ(deployment.unread.size(), 1u) << variable;
  }
  EXPECT_THAT(unread_of(read("", "spring.config.activate.on-profile: dev\ncamunda.cluster.size: 1\n")), ElementsAre("camunda.cluster.size=1"));
  EXPECT_THAT(read("", "camunda:\n  cluster: [size\n").unread.at(0).advice, HasSubstr("not valid YAML"));
}

TEST(BrokerTable, FindsTheStorageByItsTypeOrItsExporter) {
  const auto storage = [](const std::string& variables) {
    BrokerProperties properties;
    properties.add_variables(read_values({"env.yaml", "env: [" + variables + ']'}).value().entries.at(0).value, "");
    return storage_of(properties).value;
  };
  const std::string exporter = "ZEEBE_BROKER_EXPORTERS_X_CLASSNAME=io.camunda.zeebe.exporter.opensearch.OpensearchExporter";
  EXPECT_EQ(storage(""), "");
  EXPECT_EQ(storage(exporter), "opensearch");
  EXPECT_EQ(storage("CAMUNDA_DATA_SECONDARYSTORAGE_TYPE=rdbms, " + exporter), "rdbms");
}

TEST(BrokerTable, WritesAScenarioWithAllItsSettings) {
  const Imported imported = import_helm({R"(orchestration:
  data: {secondaryStorage: {type: rdbms}, disk: {freeSpace: {processing: 6GB}}}
  extraConfiguration:
    - file: tuning.yaml
      content: |
        camunda:
          cluster:
            membership: {failure-timeout: 20s}
            raft: {election-timeout: 6s, heartbeat-interval: 600ms, priority-election-enabled: false, flush-delay: 2s, max-appends-per-follower: 9,
                   max-append-batch-size: 64KB, request-timeout: 7s, max-quorum-response-timeout: 9s, snapshot-chunk-size: 8MB,
                   snapshot-request-timeout: 20s, prefer-snapshot-replication-threshold: 500}
          processing.flow-control:
            request.aimd: {request-timeout: 1s, initial-limit: 50, min-limit: 5, max-limit: 80, backoff-ratio: 0.5}
            write: {enabled: true, limit: 3000, throttle: {enabled: true, minimum-limit: 200, resolution: 30s}}
          data.primary-storage:
            rocks-db.memory-limit: 256MB
            backup: {store: S3, schedule: PT2H, continuous: true}
)"});
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.election_timeout, 6s);
  EXPECT_EQ(cluster.profile.election_timeout_max, 12s);
  EXPECT_EQ(cluster.profile.heartbeat, 600ms);
  EXPECT_FALSE(cluster.profile.priority_election);
  EXPECT_EQ(cluster.profile.flush.delay, 2s);
  EXPECT_EQ(cluster.profile.leader_gone_after, 21s);
  EXPECT_EQ(cluster.profile.append_window, 9);
  EXPECT_EQ(cluster.footprint.free_for_commands, 6LL << 30);
  EXPECT_EQ(cluster.footprint.memory_per_replica, 256LL << 20);
  EXPECT_EQ(imported.scenario.operations->backup->every, 2h);
  EXPECT_TRUE(imported.scenario.operations->backup->continuous);
  EXPECT_THAT(imported.text, HasSubstr("# a.yaml:14 orchestration.extraConfiguration tuning.yaml camunda.processing.flow-control.write.limit"));
  EXPECT_THAT(imported.warnings, Not(HasSubstr("is not read")));
}

TEST(BrokerTable, ReadsOldVariablesOfValuesAndNamesTheirBackupStore) {
  const Imported imported = import_helm(
      {"zeebe:\n  env:\n    - {name: ZEEBE_BROKER_CLUSTER_RAFT_ENABLEPRIORITYELECTION, value: 'false'}\n"
       "    - {name: ZEEBE_BROKER_CLUSTER_RAFT_FLUSH_ENABLED, value: 'false'}\n    - {name: ZEEBE_BROKER_DATA_BACKUP_STORE, value: AZURE}\n"});
  EXPECT_FALSE(imported.scenario.clusters.at(0).profile.priority_election);
  EXPECT_EQ(imported.scenario.clusters.at(0).profile.flush.delay, 30s);
  EXPECT_THAT(imported.warnings, HasSubstr("writes can be lost if machines crash"));
  EXPECT_THAT(imported.warnings, HasSubstr("a.yaml:5:53: ZEEBE_BROKER_DATA_BACKUP_STORE is not read"));
}

TEST(BrokerTable, WarnsOfFewerThreadsThanTheThroughputAssumes) {
  const std::string large = "orchestration: {partitionCount: 18, resources: {limits: {cpu: 8}}";
  EXPECT_THAT(import_helm({large + "}\n"}).warnings, HasSubstr("orchestration.cpuThreadCount is not read; the throughput assumes 6 threads"));
  EXPECT_THAT(import_helm({large + ", cpuThreadCount: 6}\n"}).warnings, Not(HasSubstr("cpuThreadCount")));
}

TEST(BrokerTable, ReadsAFixedListOfReplicas) {
  const std::string head = "camunda.cluster:\n  size: 3\n  partition-count: 1\n  replication-factor: 2\n  partitioning:\n    scheme: FIXED\n";
  const Deployment fixed = read("", head + "    fixed: [{partitionId: 1, nodes: [{nodeId: 2, priority: 5}, {nodeId: 0}]}]\n");
  ASSERT_EQ(fixed.replicas.value.size(), 1u);
  EXPECT_EQ(fixed.replicas.value[0].at(0).broker, 2);
  EXPECT_EQ(fixed.replicas.value[0].at(1).priority, 1);
  EXPECT_THAT(fixed.unread, IsEmpty());
  EXPECT_THAT(unread_of(read("", head)), ElementsAre("camunda.cluster.partitioning.scheme=FIXED"));
}

}  // namespace broker_table_test
}  // namespace nines::scenarios
