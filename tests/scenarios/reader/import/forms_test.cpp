#include "scenarios/reader/import/forms.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace forms_test {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::tuple<int, int, int> size_of(const Imported& imported) {
  EXPECT_EQ(imported.errors, "");
  if (imported.scenario.clusters.empty()) return {};
  const Cluster& cluster = imported.scenario.clusters.front();
  return {cluster.brokers, cluster.partitions, cluster.replication};
}

const std::string one_service =
    "services:\n  engine:\n    image: camunda/camunda:8.8.2\n  calls:\n    image: camunda/connectors-bundle:8.8.2\n"
    "    depends_on:\n      orchestration: {condition: service_healthy}\n";
const std::string application = "camunda:\n  cluster:\n    size: 7\n    partition-count: 14\n    replication-factor: 3\n  operate: {identity: {}}\n";
const std::string status =
    "Cluster size: 3\nPartitions count: 2\nReplication factor: 2\nGateway version: 8.6.1\nBrokers:\n"
    "  Broker 0 - z-0.z.shop.svc:26501\n    Version: 8.6.1\n    Partition 1 : Follower, Healthy\n    Partition 2 : Follower, Healthy\n"
    "  Broker 1 - z-1.z.shop.svc:26501\n    Partition 1 : \x1b[32mLeader\x1b[0m, Healthy\n"
    "  Broker 2 - z-2.z.shop.svc:26501\n    Partition 2 : Leader, Healthy\n";

TEST(ImportForms, AreFoundByTheirContent) {
  for (const auto& [text, form] : std::vector<std::pair<std::string, Form>>{
           {"# mine\napiVersion: nines/v1\nkind: Scenario\n", Form::nines},
           {"orchestration: {clusterSize: 3}\n", Form::helm_values},
           {"apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec: {values: {zeebe: {clusterSize: 3}}}\n", Form::helm_values},
           {"apiVersion: v1\nkind: ConfigMap\ndata:\n  values.yaml: |\n    zeebe:\n      clusterSize: 3\n", Form::helm_values},
           {"apiVersion: v1\nkind: ConfigMap\ndata:\n  environment-config.yaml: |\n    zeebe:\n      partitionCount: 3\n", Form::manifests},
           {"{\n\t\"kind\": \"List\",\n\t\"items\": []\n}", Form::manifests},
           {one_service, Form::compose},
           {application, Form::application},
           {"zeebe.broker.cluster.clusterSize=3\n", Form::application},
           {"zeebe: {enabled: true, partitionCount: 3}\nes: {connection: {timeout: 1}}\n", Form::application},
           {status, Form::topology},
           {"apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n", Form::eksctl},
           {"name: a workflow\non: push\n", Form::unknown},
           {"a: [", Form::unknown}})
    EXPECT_EQ(form_of({"file", text}, catalogs()), form) << text;
}

TEST(ImportForms, AFileThatIsNotUnderstoodNeverBecomesACluster) {
  EXPECT_THAT(import_files({{"ci.yaml", "name: a workflow\n"}}).errors, HasSubstr("ci.yaml:1:1: the format of this file is not recognised"));
  EXPECT_THAT(import_files({{"a.yaml", application}, {"b.yaml", "colour: red\n"}}).errors, HasSubstr("b.yaml:1:1"));
  EXPECT_THAT(import_files({{"a.yaml", "camunda: {client: {mode: self-managed}}\n"}}).errors, HasSubstr("does not set the size of the cluster"));
  EXPECT_THAT(import_files({{"a.yaml", "services: {web: {image: nginx}}\n"}}).errors, HasSubstr("no service of this Compose file runs a broker"));
  EXPECT_THAT(import_files({{"a.yaml", "apiVersion: nines/v1\n"}}).errors, HasSubstr("this is already a nines file"));
}

TEST(ImportForms, GiveTheSameScenarioInEveryEncoding) {
  const std::string etcd = "# kv\n---\nkind: StatefulSet\nmetadata: {name: kv}\nspec:\n  template: {spec: {containers: [{image: etcd}]}}\n";
  const std::string nodes = "apiVersion: eksctl.io/v1alpha5\nmetadata:\n  region: eu-west-1\nnodeGroups:\n- name: a\n";
  for (const std::string& text : {one_service, application, status, etcd, fmt::format("{}---\n{}", etcd, nodes)}) {
    std::string windows, wide = "\xFF\xFE";
    for (const char c : text) windows += c == '\n' ? "\r\n" : std::string(1, c);
    for (const char c : windows) wide += std::string{c, '\0'};
    const std::string expected = import_files({{"a", text}}).text;
    EXPECT_NE(expected, "") << text;
    for (const std::string& saved : {"\xEF\xBB\xBF" + windows, wide}) EXPECT_EQ(import_files({{"a", saved}}).text, expected);
  }
}

TEST(ImportForms, StateTheirLimits) {
  std::string documents;
  for (int i = 0; i < 10'001; ++i) documents += "---\na: 1\n";
  EXPECT_THAT(import_kubectl({{"a", documents}}).errors, HasSubstr("more than 10,000 documents"));
  EXPECT_THAT(import_files({{"a", "services: " + std::string(70, '[') + std::string(70, ']')}}).errors, HasSubstr("nested more than 64 levels"));
  EXPECT_THAT(import_files({{"a", "services: {a: {extends: a}}"}}).errors, HasSubstr("nested more than 8 levels"));
}

TEST(ImportCompose, PutsAllServicesOnOneMachine) {
  const Imported imported = import_files({{"compose.yaml", one_service}});
  EXPECT_EQ(size_of(imported), std::tuple(1, 1, 1));
  EXPECT_EQ(imported.scenario.topology.pools.at(0).nodes, 1);
  EXPECT_THAT(imported.text, AllOf(HasSubstr("profile: camunda-8.8"), HasSubstr("platform: vm"), HasSubstr("connectors: {replicas: 1}")));
  EXPECT_THAT(imported.warnings, HasSubstr("Docker does not restart a broker"));
}

TEST(ImportCompose, ReadsTheFilesThatItNames) {
  const SourceFile compose{"dev/compose.yaml", R"(services:
  prepare: {image: 'camunda/camunda:${TAG}', entrypoint: [sh, -c, 'chown 1001 /data']}
  engine:
    image: camunda/camunda:${TAG}
    mem_limit: 2g
    configs: [{source: own, target: /usr/local/camunda/config/application.yaml}]
  db: {image: postgres}
  reports: {image: camunda/optimize, profiles: [full]}
configs: {own: {file: './conf/${FILE:-small}.yaml'}}
)"};
  const SourceFile settings{
      "dev/conf/small.yaml",
      "camunda.cluster.partition-count: 4\ncamunda.data.secondary-storage: {type: rdbms, rdbms.url: 'jdbc:postgresql://db/c'}\n"};
  const Imported imported = import_files({compose}, {}, {{"dev/.env", "# versions\nTAG=\"8.10.1\"\n"}, settings});
  EXPECT_EQ(size_of(imported), std::tuple(1, 4, 1));
  EXPECT_THAT(imported.text,
              AllOf(HasSubstr("profile: camunda-8.10"), HasSubstr("memory: 2048Mi"), HasSubstr("{kind: rdbms, replicas: 1}"), HasSubstr("optimize: off")));
  EXPECT_THAT(imported.warnings, HasSubstr("the service reports is not read"));
  EXPECT_THAT(import_files({compose}).warnings, AllOf(HasSubstr("the file ./conf/small.yaml is not read"), HasSubstr("the files name no release")));
  EXPECT_EQ(path_of_neighbour("dev/compose.yaml", "conf/../../secret"), std::nullopt);
}

TEST(ImportCompose, ReadsSeveralBrokersAndOverrides) {
  const SourceFile compose{"compose.yaml", R"(services:
  one:
    image: camunda/zeebe:8.6.3
    environment: [ZEEBE_BROKER_CLUSTER_CLUSTERSIZE=3, ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT=2, ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR=3]
  two: {extends: one}
  three: {extends: {service: one}}
  door: {image: 'camunda/zeebe:8.6.3', environment: {ZEEBE_STANDALONE_GATEWAY: 'true'}}
)"};
  const Imported imported = import_files({compose});
  EXPECT_EQ(size_of(imported), std::tuple(3, 2, 3));
  EXPECT_THAT(imported.text, AllOf(HasSubstr("spread: none"), HasSubstr("gateway: {replicas: 1}"), HasSubstr("secondaryStorage: off")));
  const Imported changed = import_files({compose, {"override.yaml", "services: {one: {environment: {ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: 5}}}"}});
  EXPECT_EQ(size_of(changed), std::tuple(3, 5, 3));
  EXPECT_THAT(changed.warnings, HasSubstr("the configuration of two is not read; it differs from that of one"));
  const Imported part = import_files({{"compose.yaml", one_service}, {"application.yaml", application}});
  EXPECT_EQ(part.scenario.topology.pools.at(0).nodes, 7);
  EXPECT_THAT(part.warnings, HasSubstr("the files start 1 of 7 brokers"));
}

TEST(ImportApplication, MarksReleasePlatformAndPlacesAsAssumed) {
  const Imported imported = import_files({{"application.yaml", application}});
  EXPECT_EQ(size_of(imported), std::tuple(7, 14, 3));
  for (const char* line : {"profile: camunda-8.9", "platform: kubernetes", "spread: scheduler", "nodes: 7"})
    EXPECT_THAT(imported.text, testing::ContainsRegex(std::string(line) + " +# assumed"));
  EXPECT_THAT(imported.warnings, HasSubstr("do not say where the brokers run"));
  const Imported old = import_files({{"a.properties", "zeebe.broker.cluster.clusterSize=3\nzeebe.broker.cluster.electionTimeout=4s\n"}});
  EXPECT_THAT(old.text, AllOf(HasSubstr("profile: camunda-8.7"), HasSubstr("electionTimeout: 4s")));
  EXPECT_THAT(old.warnings, HasSubstr("does not set the replication"));
}

TEST(ImportTopology, KeepsReplicasThatDifferFromRoundRobin) {
  const Imported imported = import_files({{"status.txt", status}});
  EXPECT_EQ(size_of(imported), std::tuple(3, 2, 2));
  EXPECT_THAT(imported.text,
              AllOf(HasSubstr("profile: camunda-8.6"), HasSubstr("{partition: 2, replicas: [{broker: 2, priority: 2}, {broker: 0, priority: 1}]}")));
  EXPECT_THAT(import_files({{"status.txt", status.substr(0, status.find("  Broker 2"))}}).warnings,
              HasSubstr("partition 2 is listed with 1 of 2 replicas"));
}

// The JSON of zbctl leaves out the id 0 and the role of a leader.
TEST(ImportTopology, ReadsJsonAndOverridesTheConfiguration) {
  const auto topology = [](const std::string& second) {
    return SourceFile{"t.json", R"({"clusterSize": 3, "partitionsCount": 1, "replicationFactor": 1, "gatewayVersion": "8.8.0", "brokers": [)"
                                R"({"partitions": [{"partitionId": 1}]}, {"nodeId": )" +
                                    second + "}]}"};
  };
  const Imported imported = import_files({topology("1")});
  EXPECT_EQ(size_of(imported), std::tuple(3, 1, 1));
  EXPECT_THAT(imported.text, Not(HasSubstr("placement")));
  EXPECT_THAT(import_files({topology("3")}).errors, HasSubstr("t.json:1:154: nodeId: expected a whole number from 0 to 2"));
  const Imported both = import_files({{"values.yaml", "orchestration: {partitionCount: 3}"}, topology("1")});
  EXPECT_EQ(size_of(both), std::tuple(3, 1, 1));
  EXPECT_THAT(both.warnings, HasSubstr("is 3 here and 1 in the running cluster"));
  EXPECT_THAT(import_files({{"values.yaml", "orchestration: {clusterSize: 4}"}, topology("1")}).errors,
              HasSubstr("the running cluster has 3 brokers"));
}

TEST(ImportForms, ValuesOfOtherChartsAreRefusedOrNamed) {
  const std::string dashboards = "grafana:\n  dashboards:\n    default:\n      zeebe: {url: 'https://example.org/zeebe.json'}\n";
  EXPECT_THAT(import_files({{"a.yaml", dashboards}}).errors, HasSubstr("For the values of another chart, import the output of 'helm template'"));
  EXPECT_THAT(import_files({{"a.yaml", "elasticsearch: {enabled: true}\n"}}).warnings,
              HasSubstr("a.yaml:1:1: these values could belong to any chart"));
  EXPECT_THAT(import_files({{"a.yaml", "orchestration: {pvcSize: 9Gi}\n"}}).warnings, Not(HasSubstr("any chart")));
  EXPECT_EQ(import_files({{"a.yaml", "zeebe:\n  pvcSize: 1Gi\n  pvcSize: 2Gi\n"}}).errors, "a.yaml:3:3: the key 'pvcSize' is listed twice\n");
}

TEST(ImportForms, NameTheCauseOfWrongWhiteSpace) {
  EXPECT_THAT(import_files({{"a", "services:\r  a:\r    image: camunda/zeebe\r"}}).errors,
              HasSubstr("a:1:10: the line ends with a bare carriage return"));
  EXPECT_THAT(import_files({{"a", application + "\xC2\xA0\xC2\xA0rest: {}\n"}}).errors, HasSubstr("a:7:1: a no-break space"));
}

TEST(ImportApplication, ReadsEverySyntaxOfProperties) {
  const Imported imported = import_files({{"a.properties",
                                           "camunda.cluster.size: 6\rcamunda.cluster.partition-count 9\r! a comment\r"
                                           "camunda.cluster.replication-factor = \\\r   5\r"}});
  EXPECT_EQ(size_of(imported), std::tuple(6, 9, 5));
  EXPECT_THAT(imported.text, HasSubstr("a.properties:4 camunda.cluster.replication-factor"));
  EXPECT_THAT(import_files({{"a.yaml", "camunda.cluster.size: 6\ncamunda.cluster.raft: [\n"}}).errors, HasSubstr("not valid YAML"));
}

TEST(ImportApplication, ReadsTheDocumentsOfActiveProfilesAndNamesMissingFiles) {
  const auto document = [](const std::string& profile, const std::string& setting) {
    return "---\nspring.config.activate.on-profile: " + profile + "\ncamunda.cluster." + setting + '\n';
  };
  const SourceFile main{"a.yaml", application + "spring: {profiles.active: '${STAGE:live}', config.import: 'optional:a.yml, file:/etc/raft.yaml'}\n" +
                                      document("trial, live", "size: 9") + document("laptop", "replication-factor: 1")};
  const Imported imported = import_files({main});
  EXPECT_EQ(size_of(imported), std::tuple(9, 14, 3));
  EXPECT_THAT(imported.warnings,
              AllOf(HasSubstr("only with the Spring profile 'laptop'"), HasSubstr("the file raft.yaml is not read"), Not(HasSubstr("a.yml"))));
  EXPECT_THAT(import_files({main, {"raft.yaml", "camunda.cluster.raft.election-timeout: 3s\n"}}).warnings, Not(HasSubstr("the file raft.yaml")));
}

TEST(ImportCompose, ReadsArgumentsAndFoldersOfSettings) {
  const SourceFile compose{"compose.yaml", R"(services:
  engine:
    image: camunda/camunda:8.8.2
    command: [--camunda.cluster.partition-count=5]
    environment: {CAMUNDA_CLUSTER_PARTITIONCOUNT: 2, SPRING_CONFIG_ADDITIONALLOCATION: /own/, SPRING_PROFILES_ACTIVE: 'broker,slow'}
    volumes: ['./settings:/own']
  other: {image: '${OTHER}'}
)"};
  const Imported imported = import_files({compose}, {}, {{"settings/application-slow.yml", "camunda.cluster.raft.election-timeout: 8s\n"}});
  EXPECT_EQ(size_of(imported), std::tuple(1, 5, 1));
  EXPECT_THAT(imported.text, HasSubstr("electionTimeout: 8s"));
  EXPECT_THAT(imported.warnings, HasSubstr("the image of the service other is not read"));
}

TEST(ImportCompose, CountsTheMembersThatOtherProductsList) {
  const auto services = [](const std::string& text) { return import_files({{"compose.yaml", "services:\n" + text}}); };
  const Imported part = services("  a: {image: etcd, command: 'etcd --initial-cluster a=http://a:1,a=http://a:2,b=http://b:1,c=http://c:1'}\n");
  EXPECT_EQ(size_of(part), std::tuple(3, 1, 3));
  EXPECT_THAT(part.warnings, HasSubstr("the files start 1 of 3 brokers"));
  const std::string kafka = "{image: apache/kafka, environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093'}}\n";
  EXPECT_THAT(services("  a: " + kafka + "  b: " + kafka).warnings,
              HasSubstr("the number of members is 1 in KAFKA_CONTROLLER_QUORUM_VOTERS, but the files start 2"));
  EXPECT_EQ(size_of(services("  a: " + kafka + "  shell: {image: apache/kafka, command: sleep 1d}\n")), std::tuple(1, 1, 1));
  EXPECT_THAT(services("  a: {image: redpanda}\n  b: {image: redpanda}\n").warnings, HasSubstr("the cluster of b is not read"));
}

TEST(ImportTopology, ReadsWhatTerminalsAndTicketsMakeOfIt) {
  const std::string json = "{\"clusterSize\": 2,\r\"partitionsCount\": 4, \"replicationFactor\": 1, \"brokers\": [\r]}\r";
  EXPECT_EQ(size_of(import_files({{"t", "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n" + json}})), std::tuple(2, 4, 1));
  EXPECT_EQ(size_of(import_files({{"t", "$ zbctl status\n    " + status}})), std::tuple(3, 2, 2));
}

TEST(ImportTopology, KnowsTwoRegionsAndWhatAFailoverLeaves) {
  const auto with_brokers = [](const std::vector<std::pair<int, const char*>>& brokers, const ImportSettings& settings = {}) {
    std::string text = fmt::format("Cluster size: {0}\nPartitions count: 1\nReplication factor: {0}\n", brokers.size());
    for (const auto& [id, in] : brokers) text += fmt::format("Broker {} - z-{}.z.{}.svc:26501\nPartition 1 : Follower, Healthy\n", id, id / 2, in);
    return import_files({{"status.txt", text}}, settings);
  };
  const Imported both = with_brokers({{0, "east"}, {1, "west"}, {2, "east"}, {3, "west"}});
  EXPECT_EQ(both.scenario.topology.regions.size(), 2u);
  EXPECT_THAT(both.warnings, AllOf(HasSubstr("alternate between 2 namespaces"), HasSubstr("the loss of the region")));
  EXPECT_EQ(with_brokers({{0, "east"}, {1, "west"}}, {.regions = {"eu-west-1"}}).scenario.topology.regions.size(), 1u);
  const Imported rest = with_brokers({{0, "east"}, {2, "east"}, {4, "east"}});
  EXPECT_EQ(size_of(rest), std::tuple(3, 1, 3));
  EXPECT_THAT(rest.warnings, HasSubstr("the ids of the brokers have gaps"));
}

}  // namespace forms_test
}  // namespace nines::scenarios
