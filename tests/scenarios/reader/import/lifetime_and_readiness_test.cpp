// The import reads how long the data live, and how long a rolling update waits for each pod.
#include <gmock/gmock.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios::lifetime_and_readiness_test {

using failure::Holder;
using When = failure::Readiness::When;

Scenario etcd_with(const std::string& container, const std::string& pod = "", const std::string& set = "") {
  const std::string text =
      "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: etcd}\nspec:\n  replicas: 3\n  " + set +
      "\n  template:\n    metadata: {labels: {app: etcd}}\n    spec:\n      " + pod +
      "\n      containers:\n        - name: etcd\n          image: quay.io/coreos/etcd:v3.5.17\n"
      "          args: [--data-dir, /var/run/etcd, '--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380']\n          " +
      container + '\n';
  const Imported imported = import_files({{"etcd.yaml", text}});
  if (!imported.errors.empty()) throw std::runtime_error(imported.errors);
  return imported.scenario;
}

std::optional<Holder> lifetime_of(const Scenario& scenario) { return scenario.topology.pools.front().disk.lifetime; }
failure::Readiness readiness_of(const Scenario& scenario) { return scenario.clusters.front().start.readiness; }

TEST(ImportLifetime, FollowsTheMountAtTheFolderOfTheData) {
  const std::string here = "volumeMounts: [{name: v, mountPath: /var/run}]", elsewhere = "volumeMounts: [{name: v, mountPath: /data}]";
  const std::string claim = "volumeClaimTemplates: [{metadata: {name: v}, spec: {resources: {requests: {storage: 8Gi}}}}]";
  EXPECT_EQ(lifetime_of(etcd_with("")), Holder::container);
  EXPECT_EQ(lifetime_of(etcd_with(here, "volumes: [{name: v, emptyDir: {}}]")), Holder::pod);
  EXPECT_EQ(lifetime_of(etcd_with(here, "volumes: [{name: v, emptyDir: {medium: Memory}}]")), Holder::pod);
  EXPECT_EQ(lifetime_of(etcd_with(elsewhere, "volumes: [{name: v, emptyDir: {}}]")), Holder::container);
  EXPECT_EQ(lifetime_of(etcd_with(elsewhere, "", claim)), Holder::container);
  EXPECT_EQ(lifetime_of(etcd_with(here, "", claim)), std::nullopt);
  EXPECT_EQ(lifetime_of(etcd_with(here, "volumes: [{name: v, hostPath: {path: /srv}}]")), std::nullopt);
}

TEST(ImportLifetime, FollowsThePersistenceTypeOfTheChart) {
  EXPECT_EQ(lifetime_of(import_helm({"orchestration: {persistenceType: local}\n"}).scenario), Holder::container);
  EXPECT_EQ(lifetime_of(import_helm({"orchestration: {persistenceType: memory}\n"}).scenario), Holder::pod);
}

TEST(ImportLifetime, ReachesThePoolOfSeparateControllers) {
  const auto pool = [](const std::string& role) {
    return "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {name: " + role +
           ", labels: {strimzi.io/cluster: k}}\nspec: {replicas: 3, roles: [" + role + "], storage: {type: ephemeral}}\n";
  };
  const std::string kafka = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: k}\nspec: {kafka: {version: 4.0.0}}\n";
  ImportSettings settings;
  settings.profile = "kafka-4";
  const Imported imported = import_files({{"kafka.yaml", kafka + pool("broker") + pool("controller")}}, settings);
  ASSERT_EQ(imported.scenario.topology.pools.size(), 2U) << imported.errors;
  for (const NodePool& one : imported.scenario.topology.pools) EXPECT_EQ(one.disk.lifetime, Holder::pod) << one.name;
}

TEST(ImportReadiness, APodWithoutAProbeIsReadyAtOnce) {
  const Scenario scenario = etcd_with("");
  EXPECT_EQ(readiness_of(scenario), (failure::Readiness{0s, When::running, false}));
  EXPECT_TRUE(std::ranges::find(scenario.faults, "rolling-upgrade", &failure::Mode::name)->rollout);
  EXPECT_EQ(readiness_of(etcd_with("", "", "minReadySeconds: 20")).delay, 20s);
}

TEST(ImportReadiness, OnlySomeProbesWaitForRaft) {
  const std::string timers = ", initialDelaySeconds: 5, periodSeconds: 4, successThreshold: 2}";
  EXPECT_EQ(readiness_of(etcd_with("readinessProbe: {httpGet: {path: /readyz, port: 1}" + timers)), (failure::Readiness{11s, When::joined, false}));
  EXPECT_EQ(readiness_of(etcd_with("readinessProbe: {httpGet: {path: /livez, port: 1}" + timers)), (failure::Readiness{9s, When::running, false}));
  // The port opens when the process is up, which takes etcd 2 s.
  EXPECT_EQ(readiness_of(etcd_with("readinessProbe: {tcpSocket: {port: 1}}")), (failure::Readiness{2s, When::running, false}));
  EXPECT_EQ(readiness_of(etcd_with("readinessProbe: {exec: {command: [sh, -c, 'nc -z localhost 2379']}}")).when, When::running);
}

TEST(ImportReadiness, NamesAnUpdateOfSeveralPodsAsUnread) {
  const std::string text = "updateStrategy: {rollingUpdate: {maxUnavailable: 3}}";
  EXPECT_THAT(etcd_with("", "", text).unread, testing::Contains(testing::Field(&Error::what, testing::HasSubstr("maxUnavailable"))));
}

TEST(ImportReadiness, AMistakeInItsKeysDoesNotStopTheImport) {
  EXPECT_TRUE(readiness_of(etcd_with("readinessProbe: {tcpSocket: {port: 1}, periodSeconds: often}")).is_assumed);
  EXPECT_TRUE(readiness_of(etcd_with("", "", "minReadySeconds: long")).is_assumed);
  EXPECT_EQ(import_helm({"orchestration: {readinessProbe: [1]}\n"}).errors, "");
}

TEST(ImportReadiness, StaysAssumedWhereTheFilesDoNotDecideIt) {
  EXPECT_TRUE(readiness_of(etcd_with("", "", "updateStrategy: {type: OnDelete}")).is_assumed);
  EXPECT_TRUE(readiness_of(import_helm({"orchestration: {clusterSize: '3'}\n"}).scenario).is_assumed);
  EXPECT_TRUE(readiness_of(import_helm({"orchestration: {readinessProbe: {periodSeconds: 30}}\n"}).scenario).is_assumed);
  EXPECT_EQ(readiness_of(import_helm({"orchestration: {readinessProbe: {periodSeconds: 10}}\n"}).scenario).delay, 35s);
  EXPECT_EQ(readiness_of(import_helm({"orchestration: {readinessProbe: {enabled: false}}\n"}).scenario).when, When::running);
}

}  // namespace nines::scenarios::lifetime_and_readiness_test
