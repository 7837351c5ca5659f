#include "scenarios/reader/import/cluster_files.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace {

std::string manifest_of(const std::string& kind, const std::string& metadata, const std::string& rest = "") {
  return fmt::format("---\nkind: {}\nmetadata: {{name: {}}}\n{}\n", kind, metadata, rest);
}

std::string manifest_of_set(const std::string& name, const std::string& container = "image: 'etcd:v3.6.4'") {
  const std::string pod = fmt::format("{{metadata: {{labels: {{app: {}-pods}}}}, spec: {{containers: [{{{}}}]}}}}", name, container);
  return manifest_of("StatefulSet", name, "spec: {template: " + pod + '}');
}

std::string manifest_in_kafka(const std::string& kind, const std::string& name, const std::string& cluster) {
  return manifest_of(kind, name + ", labels: {strimzi.io/cluster: " + cluster + '}');
}

// The paths of each cluster. The order of the files must not matter.
std::string clusters_said(std::vector<SourceFile> files) {
  const auto said = [&] {
    std::vector<std::string> clusters;
    for (const ClusterFiles& cluster : clusters_among(files, embedded_catalogs()))
      clusters.push_back(fmt::format("{}", fmt::join(cluster.paths, " ")));
    return fmt::format("{}", fmt::join(clusters, " | "));
  };
  std::string first = said();
  std::ranges::reverse(files);
  EXPECT_EQ(said(), first);
  return first;
}

TEST(ClusterFiles, TheLabelOfAnOperatorJoinsItsResources) {
  EXPECT_EQ(clusters_said({{"a", manifest_in_kafka("KafkaTopic", "orders", "log")},
                           {"b", manifest_of("Kafka", "bus")},
                           {"c", manifest_of("Kafka", "log")},
                           {"d", manifest_in_kafka("KafkaNodePool", "one", "log")},
                           {"e", manifest_in_kafka("KafkaNodePool", "two", "bus")}}),
            "b e | c d a");
}

TEST(ClusterFiles, AnotherDirectoryIsAnotherEnvironment) {
  EXPECT_EQ(clusters_said({{"dev/a", manifest_of_set("keys")}, {"prod/b", manifest_of("Service", "keys")}}), "dev/a");
}

TEST(ClusterFiles, WorkloadsAreJoinedOnlyIfTheirSettingsJoinThem) {
  const std::string member = "image: 'etcd:v3.6.4', args: ['--initial-cluster=a=http://east-0.kv:1,b=http://west-0.kv:1']";
  EXPECT_EQ(clusters_said({{"a", manifest_of_set("east", member)}, {"b", manifest_of_set("locks")}, {"c", manifest_of_set("west", member)}}),
            "a c | b");
}

TEST(ClusterFiles, AFileWithoutServersFollowsItsReferencesOrBelongsToAllClusters) {
  const std::vector<SourceFile> files{{"a", manifest_of_set("keys", "image: 'etcd:v3.6.4', envFrom: [{configMapRef: {name: settings}}]")},
                                      {"b", manifest_of_set("locks")},
                                      {"c", manifest_of("ConfigMap", "settings")},
                                      {"d", manifest_of("PodDisruptionBudget", "few", "spec: {selector: {matchLabels: {app: locks-pods}}}")},
                                      {"e", manifest_of("NetworkPolicy", "closed")}};
  EXPECT_EQ(clusters_said(files), "a c e | b d e");
  EXPECT_THAT(clusters_among(files, embedded_catalogs()).front().unassigned, testing::ElementsAre("e"));
}

TEST(ClusterFiles, BrokersWithoutAVoteBelongToTheControllersThatTheyName) {
  const auto kafka = [](const std::string& name, const char* role, const char* voter) {
    return manifest_of_set(name, fmt::format("image: 'apache/kafka:4.1.0', env: [{{name: KAFKA_PROCESS_ROLES, "
                                             "value: {}}}, {{name: KAFKA_CONTROLLER_QUORUM_VOTERS, "
                                             "value: '0@{}-0.peers:9093'}}]",
                                             role, voter));
  };
  EXPECT_EQ(clusters_said({{"a", kafka("data", "broker", "log")}, {"b", kafka("bus", "controller", "bus")}, {"c", kafka("log", "controller", "log")}}),
            "b | c a");
}

TEST(ClusterFiles, VersionsOfOneResourceAreNotJoined) {
  const std::string space = manifest_of("Namespace", "shop");
  EXPECT_EQ(clusters_said({{"dev", manifest_of_set("keys") + space},
                           {"prod", manifest_of_set("keys") + space},
                           {"service", manifest_of("Service", "keys") + space},
                           {"small", manifest_of("ConfigMap", "keys", "data: {size: small}")},
                           {"large", manifest_of("ConfigMap", "keys", "data: {size: large}")}}),
            "dev service | prod service");
}

TEST(ClusterFiles, ATestOfHelmBelongsToTheCluster) {
  const std::string hook = manifest_of("Pod", "check, annotations: {helm.sh/hook: test}");
  EXPECT_EQ(clusters_said({{"a", hook}, {"b", manifest_of_set("keys")}}), "b a");
}

}  // namespace
}  // namespace nines::scenarios
