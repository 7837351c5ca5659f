// Kafka's files as people save them, and the settings that Kafka really uses.
#include <tuple>

#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>
#include <gmock/gmock.h>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/import/kafka/images.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/comments.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios::kafka_files_test {

using testing::HasSubstr;
using testing::Not;

constexpr const char* server = R"(process.roles=broker,controller
node.id=1
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
log.dirs=/var/lib/kafka
default.replication.factor=3
min.insync.replicas=2
unclean.leader.election.enable=true
log.segment.bytes=536870912)";

std::string with(std::string text, const std::string& old, const std::string& now) {
  boost::algorithm::replace_all(text, old, now);
  return text;
}

TEST(KafkaFiles, PropertiesMayHaveAnySeparatorOfJavaAndContinuedLines) {
  const std::string clean = without_comments(import_files({{"server.properties", server}}).text);
  for (const std::string& text : {with(server, "=", ": "), with(server, "=", " "), with(server, ",", ", \\\n    "), with(server, "=3", "=+03"),
                                  with(server, "true", "TRUE "), with(server, "min.", "m\\u0069n.")})
    EXPECT_EQ(without_comments(import_files({{"server.properties", text}}).text), clean) << text;
}

TEST(KafkaFiles, AValueThatKafkaRefusesIsReported) {
  EXPECT_THAT(import_files({{"s.properties", with(server, "replicas=2", "replicas=2 # safe")}}).warnings, HasSubstr("s.properties:6:1: "));
  EXPECT_THAT(import_files({{"s.properties", with(server, "broker,controller", "[broker, controller]")}}).errors, HasSubstr("s.properties:1:1: "));
  EXPECT_THAT(import_files({{"s.properties", with(server, "/var/lib", "\\users")}}).errors, HasSubstr("s.properties:4:1: Java refuses"));
}

TEST(KafkaFiles, AreNotMistakenForHelmValuesThatQuoteThem) {
  for (const char* values : {"orchestration: {clusterSize: '3', podAnnotations: {a: b,\n  log.dirs: /data}}\n",
                             "orchestration:\n  clusterSize: '3'\n  podAnnotations:\n    a: |\n      Topic: a PartitionCount: 3\n"})
    EXPECT_THAT(import_files({{"values.yaml", values}}).text, HasSubstr("profile: camunda")) << values;
}

TEST(KafkaFiles, APartitionWithFewerReplicasThanItsTopicIsNamed) {
  const char* topics = "Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs:\n Topic: a Partition: 0 Leader: 2 Replicas: 2 Isr: 2\n";
  EXPECT_THAT(import_files({{"s.properties", server}, {"t.txt", topics}}).warnings, HasSubstr("t.txt:2:1: this partition has fewer"));
}

constexpr const char* defaults = "min.insync.replicas=2\ndefault.replication.factor=3\nnum.partitions=6\n";

std::vector<SourceFile> nodes_with(const std::string& of_brokers, const std::string& of_controller) {
  const std::string voters = "controller.quorum.voters=100@c:9093\n";
  std::vector<SourceFile> files;
  for (const int id : {1, 2, 3})
    files.push_back({fmt::format("b{}.properties", id), fmt::format("process.roles=broker\nnode.id={}\n{}{}", id, voters, of_brokers)});
  files.push_back({"c.properties", "process.roles=controller\nnode.id=100\n" + voters + of_controller});
  return files;
}

std::tuple<int, int, int> numbers_of(const Imported& imported) {
  const Cluster& cluster = imported.scenario.clusters.at(0);
  return {cluster.replication, product_of(cluster).in_sync.value().rules.min_replicas, cluster.partitions};
}

// Measured with Kafka 4.4.0.
TEST(KafkaControllers, DecideTheReplicasTheMinimumAndThePartitions) {
  const Imported silent = import_files(nodes_with(defaults, ""));
  EXPECT_EQ(numbers_of(silent), std::tuple(1, 1, 3));
  EXPECT_THAT(silent.warnings, HasSubstr("b1.properties:4:1: the controllers override min.insync.replicas"));
  const Imported own = import_files(nodes_with("", defaults));
  EXPECT_EQ(numbers_of(own), std::tuple(3, 2, 6));
  EXPECT_THAT(own.warnings, Not(testing::AnyOf(HasSubstr("controllers override"), HasSubstr("differs"))));
}

TEST(KafkaControllers, AreAskedForIfTheFilesLackThem) {
  std::vector<SourceFile> files = nodes_with(defaults, "");
  files.pop_back();
  const Imported imported = import_files(files);
  EXPECT_EQ(numbers_of(imported), std::tuple(3, 2, 6));
  EXPECT_THAT(imported.warnings, HasSubstr("the configuration of the controllers is not read"));
}

Imported composed(const std::string& image, const std::string& more) {
  constexpr const char* voters = "KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093, 2@b:9093, 3@c:9093'";
  std::string text = "services:\n";
  for (const char* name : {"a", "b", "c"})
    text += fmt::format("  {}: {{image: '{}', environment: {{KAFKA_PROCESS_ROLES: 'broker, controller', {}, {}}}}}\n", name, image, voters, more);
  return import_files({{"compose.yaml", text}}, {.profile = "kafka-4"});
}

TEST(KafkaImages, HaveTheReleaseOfTheirVendorsNumbers) {
  for (const auto& [image, release] : {std::pair("confluentinc/cp-kafka:7.6.2", "3.6"),
                                       {"confluentinc/cp-server:8.1.0", "4.1"},
                                       {"confluentinc/cp-kafka:6.2.1", "2.8"},
                                       {"confluentinc/cp-kafka:latest", ""},
                                       {"quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "3.9.0"},
                                       {"quay.io/strimzi/kafka:0.45.0", ""},
                                       {"mirror/confluent-kafka:7.6.1", "3.6"},
                                       {"own/kafka:2.13-2.8.1", "2.8.1"},
                                       {"own/kafka:2.12-2.5.0", ""},
                                       {"own/kafka:1.4.2", ""}})
    EXPECT_EQ(kafka_release_of_vendor(image_of(image)), release) << image;
  EXPECT_EQ(kafka_release_of_vendor(image_of("apache/kafka:4.1.0")), std::nullopt);
}

TEST(KafkaImages, RefuseWritesBelowTheMinimumBefore37) {
  const auto rejections = [](const char* image) { return rejections_of(composed(image, "KAFKA_MIN_INSYNC_REPLICAS: 2").scenario.clusters.at(0)); };
  ASSERT_EQ(rejections("confluentinc/cp-kafka:7.6.2").size(), 1U);
  EXPECT_THAT(rejections("apache/kafka:3.6.1").at(0).words.text, HasSubstr("refuses every write"));
  EXPECT_TRUE(rejections("confluentinc/cp-kafka:7.7.0").empty());
}

TEST(KafkaImages, IgnoreTheVariablesOfAnotherImage) {
  const Imported imported = composed("apache/kafka:4.1.0", "KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: 3");
  EXPECT_EQ(imported.scenario.clusters.at(0).replication, 1);
  EXPECT_THAT(imported.warnings, HasSubstr("this image ignores variables"));
  EXPECT_EQ(composed("bitnami/kafka:4.0.0", "KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: 3").scenario.clusters.at(0).replication, 3);
}

TEST(KafkaImages, WithAPrivateNameAreRecognisedByTheirConfiguration) {
  EXPECT_EQ(numbers_of(composed("registry.example/bus:17", "KAFKA_DEFAULT_REPLICATION_FACTOR: 3, KAFKA_NUM_PARTITIONS: 12")), std::tuple(3, 1, 12));
  const std::string manifests = R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  replicas: 3
  template:
    spec:
      containers: [{name: bus, image: "registry.example/bus:1.4.2", volumeMounts: [{name: own, mountPath: /config}]}]
      volumes: [{name: own, configMap: {name: own}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: own}
data:
  server.properties: |
    )" + with(server, "\n", "\n    ");
  const Imported imported = import_files({{"bus.yaml", manifests}}, {.profile = "kafka-4"});
  EXPECT_EQ(numbers_of(imported), std::tuple(3, 2, 3));
  EXPECT_THAT(imported.text, Not(HasSubstr("capsMinimum")));
}

}  // namespace nines::scenarios::kafka_files_test
