#include <string>
#include <tuple>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace strimzi_partitions_test {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::string resource(const char* kind, const char* name, const std::string& spec) {
  return fmt::format("---\napiVersion: kafka.strimzi.io/v1\nkind: {}\nmetadata: {{name: {}, labels: {{strimzi.io/cluster: bus}}}}\nspec: {{{}}}\n",
                     kind, name, spec);
}

std::string kafka(const std::string& config, const char* more = "version: 4.1.0, rack: {topologyKey: topology.kubernetes.io/zone}") {
  return resource("Kafka", "bus", fmt::format("kafka: {{{}, config: {{{}}}}}", more, config));
}

std::string pool(const char* name, int replicas, const char* roles) {
  return resource("KafkaNodePool", name, fmt::format("replicas: {}, roles: [{}], storage: {{type: persistent-claim, size: 900Gi}}", replicas, roles));
}

std::string combined() { return pool("all", 3, "controller, broker"); }

Imported with_partitions(const std::string& text) { return import_files({{"all.yaml", text}}, {.profile = "kafka-4"}); }

world::InSyncRules rules_of(const Imported& imported) { return product_of(imported.scenario.clusters.at(0)).in_sync.value().rules; }

TEST(StrimziPartitions, AreOnTheBrokersAndTheControllersGetAPoolOfTheirOwn) {
  const Imported imported = with_partitions(kafka("default.replication.factor: 3, min.insync.replicas: 2, broker.session.timeout.ms: 6000") +
                                            pool("data", 18, "broker") + pool("votes", 5, "controller"));
  ASSERT_EQ(imported.errors, "");
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(std::tuple(cluster.profile_name, cluster.brokers, cluster.replication, cluster.controllers, cluster.controller_pool),
            std::tuple("kafka-4", 18, 3, 5, "controllers"));
  EXPECT_EQ(rules_of(imported).min_replicas, 2);
  EXPECT_EQ(rules_of(imported).session, 6s);
  EXPECT_THAT(imported.text, HasSubstr("placement: across-zones"));
  EXPECT_THAT(imported.warnings, AllOf(HasSubstr("no KafkaTopic"), Not(HasSubstr("do not vote")), Not(HasSubstr("rack is not read"))));
}

TEST(StrimziPartitions, HaveKafkasDefaultsWithoutSettings) {
  const Imported imported = with_partitions(kafka("", "version: 4.0.0") + combined());
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(std::tuple(cluster.replication, cluster.controllers, cluster.controller_pool), std::tuple(1, 3, ""));
  EXPECT_FALSE(rules_of(imported).eligible_leaders);
  EXPECT_THAT(imported.text, HasSubstr("placement: random"));
}

TEST(StrimziPartitions, AreThoseOfAllTopics) {
  const Imported imported =
      with_partitions(kafka("default.replication.factor: 3") + combined() + resource("KafkaTopic", "logs", "partitions: 10, replicas: 1") +
                      resource("KafkaTopic", "orders", "partitions: 6, config: {min.insync.replicas: 2}") +
                      resource("KafkaTopic", "bills", "partitions: 6, replicas: 3, config: {min.insync.replicas: 2}"));
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(std::tuple(cluster.partitions, cluster.replication), std::tuple(22, 3));
  ASSERT_EQ(cluster.topics.size(), 3U);
  EXPECT_EQ(std::tuple(cluster.topics[0].name, cluster.topics[0].replication), std::tuple("logs", 1));
  EXPECT_EQ(std::tuple(cluster.topics[1].replication, cluster.topics[1].min_replicas), std::tuple(3, 2));
  EXPECT_THAT(imported.warnings, Not(HasSubstr("not read")));
}

TEST(StrimziPartitions, FollowTheRulesOfTheOperator) {
  const auto text_of = [](const char* config, const char* more) { return with_partitions(kafka(config, more) + combined()).text; };
  EXPECT_THAT(text_of("", "rack: {type: environment-variable, envVarName: RACK}"), HasSubstr("placement: across-zones"));
  EXPECT_THAT(text_of("broker.rack: a", "version: 4.1.0"), HasSubstr("placement: random"));
  EXPECT_THAT(text_of("", "version: 4.1.0, metadataVersion: 3.9-IV0"), HasSubstr("eligibleLeaders: false"));
  EXPECT_THAT(text_of("", "version: 4.1.0, metadataVersion: 4.1-IV1"), Not(HasSubstr("eligibleLeaders")));
  EXPECT_THAT(text_of("", "template: {pod: {terminationGracePeriodSeconds: 1}}"), HasSubstr("stopTimeout: 1s"));
  EXPECT_THAT(text_of("num.io.threads: 2", "version: 4.1.0"), HasSubstr(" num.io.threads\n"));
}

TEST(StrimziPartitions, NameMirrorsAndTopicsOfNoCluster) {
  const std::string stray = "---\n{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: stray}}\n";
  EXPECT_THAT(with_partitions(kafka("") + combined() + stray + resource("KafkaMirrorMaker2", "copy", "replicas: 2")).warnings,
              AllOf(HasSubstr("the topic stray is not read"), HasSubstr("KafkaMirrorMaker2 copy is not read")));
}

TEST(StrimziPartitions, NameEachValueThatAScenarioCannotHave) {
  for (const std::string setting :
       {"min.insync.replicas: 99", "log.retention.ms: -1", "broker.session.timeout.ms: 1000", "replica.selector.class: Ours",
        "log.flush.interval.messages: 1000", "replica.fetch.max.bytes: 0", "unclean.leader.election.enable: maybe", "log.retention.bytes: much",
        "log.cleanup.policy: compact", "offsets.topic.replication.factor: 4"}) {
    const Imported imported = with_partitions(kafka(setting) + combined());
    EXPECT_EQ(imported.errors, "") << setting;
    EXPECT_THAT(imported.warnings, HasSubstr(setting.substr(0, setting.find(':')) + " is not read"));
  }
}

TEST(StrimziPartitions, IncludeTopicsThatRepeatASettingOfTheBrokers) {
  const Imported imported = with_partitions(kafka("min.insync.replicas: 2, default.replication.factor: 3, log.retention.minutes: 30") + combined() +
                                            resource("KafkaTopic", "a", "partitions: 12, config: {cleanup.policy: compact}") +
                                            resource("KafkaTopic", "b", "partitions: 10, config: {min.insync.replicas: 2}"));
  EXPECT_EQ(imported.scenario.clusters.at(0).partitions, 22);
  EXPECT_EQ(imported.scenario.clusters.at(0).footprint.retention, 30min);
  EXPECT_THAT(imported.warnings, HasSubstr("cleanup.policy is not read"));
}

TEST(StrimziPartitions, HaveAllVolumesOfABrokerAndWarnOfControllersWithoutOne) {
  const std::string volumes = "[{id: 0, type: persistent-claim, size: 100Gi}, {id: 1, type: persistent-claim, size: 150Gi}]";
  const Imported imported =
      with_partitions(kafka("") + resource("KafkaNodePool", "data", "replicas: 3, roles: [broker], storage: {type: jbod, volumes: " + volumes + '}') +
                      resource("KafkaNodePool", "votes", "replicas: 3, roles: [controller], storage: {type: ephemeral}"));
  EXPECT_THAT(imported.text, HasSubstr("size: 250Gi"));
  EXPECT_THAT(imported.warnings,
              AllOf(HasSubstr("2 volumes of a broker are modelled as one disk"), HasSubstr("the controllers have no persistent volume")));
}

TEST(StrimziPartitions, NeedBothRolesAndKafka) {
  EXPECT_THAT(with_partitions(kafka("") + pool("data", 3, "broker")).errors, HasSubstr("has the role controller"));
  EXPECT_THAT(with_partitions(kafka("") + pool("votes", 3, "controller")).errors, HasSubstr("has the role broker"));
  EXPECT_THAT(with_partitions(kafka("") + combined() + resource("KafkaTopic", "big", "replicas: 4")).warnings,
              HasSubstr("replicas of big is not read"));
  EXPECT_THAT(with_partitions("services: {etcd: {image: bitnami/etcd}}").errors, HasSubstr("do not describe Kafka"));
}

TEST(StrimziPartitions, AreMentionedByTheImportOfTheControllers) {
  EXPECT_THAT(import_files({{"all.yaml", kafka("") + combined()}}).warnings, HasSubstr("--profile kafka-4"));
}

}  // namespace strimzi_partitions_test
}  // namespace nines::scenarios
