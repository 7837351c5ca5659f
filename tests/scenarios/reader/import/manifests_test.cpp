#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace manifests_test {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::string with(std::string text, const std::string& from, const std::string& to) {
  const std::size_t at = text.find(from);
  EXPECT_NE(at, std::string::npos) << from;
  return at == std::string::npos ? text : text.replace(at, from.size(), to);
}

// The shape of the output of `helm template`: empty documents, a test hook, and a ConfigMap of Optimize that looks like values.
const std::string rendered = R"(---
# Source: chart/templates/nothing.yaml
---
kind: ConfigMap
apiVersion: v1
metadata: {name: reports}
data:
  environment-config.yaml: |
    zeebe: {enabled: true, partitionCount: 99}
---
kind: ConfigMap
apiVersion: v1
metadata: {name: settings}
data:
  startup.sh: |
    export NODE_ID=$[${K8S_NAME##*-} * 1 + 0]
    	exec camunda
  application.yaml: |
    camunda:
      cluster:
        size: "6"
        partition-count: "9"
        replication-factor: "3"
      data.secondary-storage.type: elasticsearch
  unused.yaml: "camunda.cluster.partition-count: 77"
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: flow-zeebe}
spec:
  replicas: 6
  template:
    metadata: {labels: {app.kubernetes.io/component: zeebe-broker}}
    spec:
      containers:
        - image: camunda/camunda:8.8.3
          env: []
          resources:
            limits:
              cpu: 2500m
              memory: 4Gi
          volumeMounts: [{name: files, mountPath: /usr/local/camunda/config}, {name: data, mountPath: /usr/local/camunda/data}]
      volumes: [{name: files, configMap: {name: settings}}]
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app.kubernetes.io/component: zeebe-broker}}}
  volumeClaimTemplates:
    - {metadata: {name: logs}, spec: {resources: {requests: {storage: 1Gi}}}}
    - {metadata: {name: data}, spec: {resources: {requests: {storage: 80Gi}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: flow-test, labels: {app.kubernetes.io/component: zeebe-broker}, annotations: {helm.sh/hook: test-success}}
spec: {containers: [{image: busybox}]}
)";

Imported import_text(const std::string& text) { return import_files({{"all.yaml", text}}); }

std::string workload(const std::string& name, int replicas, const std::string& container, const std::string& more = {}) {
  return "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: " + name + "}\nspec:\n  replicas: " + std::to_string(replicas) +
         "\n  template: {spec: {containers: [{" + container + "}]" + more +
         "}}\n  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 15Gi}}}}]\n";
}

TEST(ImportManifests, ReadsTheBrokersAndOnlyTheFilesThatTheyLoad) {
  const Imported imported = import_text(rendered);
  ASSERT_EQ(imported.errors, "");
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "zeebe-8.8");
  EXPECT_EQ(std::tuple(cluster.brokers, cluster.partitions, cluster.replication), std::tuple(6, 9, 3));
  EXPECT_EQ(cluster.spread, Spread::scheduler);
  EXPECT_DOUBLE_EQ(cluster.cpu_limit, 2.5);
  EXPECT_EQ(imported.scenario.topology.pools.at(0).disk.size_bytes, 80LL << 30);
  EXPECT_THAT(imported.text, AllOf(HasSubstr("memory: 4096Mi"), HasSubstr("secondaryStorage: {kind: elasticsearch, runs: external}")));
}

TEST(ImportManifests, KnowsTheLineThatEachValueComesFrom) {
  auto deployment = read_deployment({{"all.yaml", rendered}}, {}, catalogs());
  ASSERT_TRUE(deployment);
  const auto scenario = imported_scenario(*deployment);
  const auto line_of = [&](const std::string& text, const std::string& part) {
    return std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(text.find(part)), '\n');
  };
  for (const auto& [written, source] :
       {std::pair("  replication:", "replication-factor"), std::pair("memory:", "memory:"), std::pair("size: 80Gi", "80Gi")})
    EXPECT_EQ(scenario->sources.at(static_cast<std::size_t>(line_of(scenario->text, written))).line, line_of(rendered, source) + 1) << written;
}

TEST(ImportManifests, EvaluatesSelectors) {
  const Imported missed = import_text(with(rendered, "matchLabels: {app.kubernetes.io/component: zeebe-broker}", "matchLabels: {app: zeebe}"));
  EXPECT_EQ(missed.scenario.clusters.at(0).spread, Spread::node);
  EXPECT_THAT(missed.warnings, HasSubstr("may all run in one zone"));
  const std::string budget =
      "---\nkind: PodDisruptionBudget\nmetadata: {name: flow-zeebe}\nspec: {minAvailable: 4, selector: {matchLabels: {app.kubernetes.io/component: ";
  EXPECT_THAT(import_text(rendered + budget + "zeebe-broker}}}\n").text, HasSubstr("maxUnavailable: 2"));
  const Imported other = import_text(rendered + budget + "zeebe}}}\n");
  EXPECT_THAT(other.text, Not(HasSubstr("maxUnavailable")));
  EXPECT_THAT(other.warnings, HasSubstr("does not select the brokers' pods"));
}

TEST(ImportManifests, ReadsVariablesFromConfigMapsAndNamesWhatIsMissing) {
  const std::string text = with(rendered, "env: []", "envFrom: [{configMapRef: {name: tuning}}]");
  EXPECT_THAT(import_text(text).warnings, HasSubstr("the ConfigMap 'tuning' is not read"));
  EXPECT_THAT(import_text(text + "---\nkind: ConfigMap\nmetadata: {name: tuning}\ndata: {CAMUNDA_CLUSTER_PARTITIONCOUNT: '12'}\n").text,
              HasSubstr("partitions: 12"));
  const Imported imports = import_text(with(rendered, "env: []", "env: [{name: SPRING_CONFIG_IMPORT, value: 'file:config/unused.yaml'}]"));
  EXPECT_THAT(imports.text, HasSubstr("partitions: 77"));
}

TEST(ImportManifests, OfOneRegionStandForAllRegions) {
  const std::string half = with(rendered, "replicas: 6", "replicas: 3");
  EXPECT_THAT(import_text(half).errors, HasSubstr("the cluster has a size of 6, and 3 brokers start"));
  const Imported imported = import_text(with(half, "* 1 + 0", "* 2 + 0") + workload("search", 3, "image: 'elasticsearch:8.19.0'"));
  EXPECT_EQ(imported.scenario.topology.regions.size(), 2u);
  EXPECT_EQ(imported.scenario.clusters.at(0).brokers, 6);
  EXPECT_THAT(imported.text, HasSubstr("secondaryStorage: {kind: elasticsearch, replicas: 6"));
}

TEST(ImportManifests, FindsTheComponentsOfOperators) {
  const std::string operated =
      "---\napiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nmetadata: {name: es}\nspec: {nodeSets: [{count: 2}, {count: 3}]}\n"
      "---\napiVersion: k8s.keycloak.org/v2alpha1\nkind: Keycloak\nmetadata: {name: login}\nspec: {instances: 2}\n";
  const Imported imported = import_text(with(rendered, "env: []", "env: [{name: CAMUNDA_SECURITY_AUTHENTICATION_METHOD, value: oidc}]") + operated +
                                        workload("calls", 2, "image: 'camunda/connectors-bundle:8.8.1'"));
  EXPECT_THAT(imported.text, AllOf(HasSubstr("secondaryStorage: {kind: elasticsearch, replicas: 5}"), HasSubstr("connectors: {replicas: 2}"),
                                   HasSubstr("identityProvider: {kind: keycloak, replicas: 2, runs: process}"), HasSubstr("optimize: off")));
  const SourceFile values{"values.yaml", "orchestration: {data: {secondaryStorage: {type: elasticsearch}}}"};
  const Imported both = import_files({values, {"more.yaml", operated}});
  EXPECT_THAT(both.text, HasSubstr("secondaryStorage: {kind: elasticsearch, replicas: 5}"));
  EXPECT_THAT(both.warnings, HasSubstr("the workload login is not read"));
  EXPECT_THAT(import_files({values, {"all.yaml", rendered}}).errors, HasSubstr("also described by the Helm values in values.yaml"));
}

TEST(ImportManifests, ReadsSpotNodesAndThePodsOfEck) {
  const std::string node =
      "- {kind: Node, metadata: {name: NAME, labels: {topology.kubernetes.io/zone: eu-west-1a, node.kubernetes.io/instance-type: m6i.xlarge, "
      "karpenter.sh/capacity-type: spot}}}\n";
  const Imported imported =
      import_kubectl({{"all.yaml", "kind: List\nitems:\n" + with(node, "NAME", "one") + with(with(node, "NAME", "two"), "spot", "on-demand") +
                                       "- {kind: Pod, metadata: {name: z-0}, spec: {nodeName: one, containers: [{image: 'camunda/camunda:8.9.1'}]}}\n"
                                       "- {kind: Pod, metadata: {name: s-es-a-0, labels: {common.k8s.elastic.co/type: elasticsearch}}, spec: "
                                       "{nodeName: one, containers: [{image: own}]}}\n"}});
  EXPECT_THAT(imported.text, AllOf(HasSubstr("brokers-eu-west-1a: {purchase: spot}"), Not(HasSubstr("others-eu-west-1a: {purchase")),
                                   HasSubstr("secondaryStorage: {kind: elasticsearch, replicas: 1, nodePool: brokers-eu-west-1a}")));
  EXPECT_THAT(imported.warnings, HasSubstr("Elasticsearch has only one node"));
  EXPECT_THAT(import_text(with(rendered, "      volumes:", "      nodeSelector: {cloud.google.com/gke-spot: 'true'}\n      volumes:")).text,
              HasSubstr("{purchase: spot}"));
}

const std::string eksctl = R"(apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: prod, region: eu-west-1}
availabilityZones: [eu-west-1a, eu-west-1b]
managedNodeGroups:
  - {name: general, instanceType: m6i.2xlarge, desiredCapacity: 8}
  - {name: engine, instanceTypes: [c6i.2xlarge], minSize: 6, spot: true, labels: {use: engine}, taints: [{key: engine, effect: NoSchedule}]}
)";

TEST(ImportEksctl, GivesTheBrokersTheNodesThatTheirRulesAllow) {
  const Imported general = import_files({{"all.yaml", rendered}, {"eks.yaml", eksctl}});
  EXPECT_THAT(general.text,
              AllOf(HasSubstr("{name: eu-west-1, zones: [eu-west-1a, eu-west-1b]}"), HasSubstr("nodePool: brokers-general"), HasSubstr("{prices: aws}")));
  EXPECT_EQ(general.scenario.topology.pools.at(0).nodes, 8);
  EXPECT_THAT(general.warnings, HasSubstr("the loss of the zone eu-west-1/eu-west-1a stops"));
  const std::string values = "orchestration:\n  nodeSelector: {use: engine}\n";
  const Imported engine = import_files({{"eks.yaml", eksctl}, {"values.yaml", values + "  tolerations: [{key: engine, operator: Exists}]\n"}});
  EXPECT_THAT(engine.text, AllOf(HasSubstr("nodePool: brokers-engine"), HasSubstr("brokers-engine: {purchase: spot}"), HasSubstr("nodePool: others-general")));
  EXPECT_THAT(import_files({{"eks.yaml", eksctl}, {"values.yaml", values}}).warnings, HasSubstr("no node matches the brokers' node selector"));
  EXPECT_THAT(import_files({{"eks.yaml", eksctl}}).errors, HasSubstr("describes only nodes"));
  EXPECT_THAT(import_files({{"all.yaml", rendered}, {"eks.yaml", with(eksctl, "8}", "many}")}}).errors,
              HasSubstr("eks.yaml:6:65: desiredCapacity: expected a whole"));
}

TEST(ImportEksctl, QuotesNamesThatYamlTakesForSomethingElse) {
  EXPECT_THAT(import_files({{"all.yaml", rendered}, {"eks.yaml", with(eksctl, "m6i.2xlarge", "no")}}).text, HasSubstr("type: \"no\""));
}

TEST(ImportEksctl, AListOfNodesServesValuesToo) {
  const Imported imported = import_files({{"values.yaml", "orchestration: {clusterSize: 3}"},
                                          {"nodes.json", text_of(source_tree() / "tests/scenarios/reader/import/kubectl/nodes.json")}});
  EXPECT_THAT(imported.text,
              AllOf(HasSubstr("{name: eu-west-1, zones: [eu-west-1a, eu-west-1b, eu-west-1c]}"), HasSubstr("read: the list of nodes")));
}

TEST(ImportProducts, ReadsEtcdWithItsTimers) {
  const Imported imported =
      import_text(workload("kv", 5,
                           "image: 'quay.io/coreos/etcd:v3.4.30', args: [--election-timeout, '2500', --heartbeat-interval=$(BEAT)], "
                           "env: [{name: BEAT, value: '250'}, {name: ETCD_UNSAFE_NO_FSYNC, value: 'true'}]"));
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "etcd-3.4");
  EXPECT_EQ(std::tuple(cluster.brokers, cluster.partitions, cluster.replication), std::tuple(5, 1, 5));
  EXPECT_THAT(imported.text, AllOf(HasSubstr("electionTimeout: 2500ms"), HasSubstr("heartbeat: 250ms"), HasSubstr("size: 15Gi"), HasSubstr("spread: node")));
  EXPECT_THAT(imported.warnings, HasSubstr("ETCD_UNSAFE_NO_FSYNC is not read"));
}

TEST(ImportProducts, ChecksTimersAgainstEachOther) {
  const auto with_timeout = [](const std::string& ms) {
    return import_text(workload("kv", 3, "image: etcd, args: [--heartbeat-interval=300, --election-timeout=" + ms + ']'));
  };
  EXPECT_THAT(with_timeout("2000").text, HasSubstr("electionTimeout: 1800ms"));
  EXPECT_THAT(with_timeout("400").errors, HasSubstr("too short for a heartbeat of 300 ms"));
}

TEST(ImportProducts, KnowsEveryProductThatHasAProfile) {
  for (const auto& [container, expected] : std::vector<std::pair<std::string, std::string>>{
           {"image: 'redpandadata/redpanda:v24.2.1', args: [--set, redpanda.default_topic_partitions=7]", "partitions: 7"},
           {"image: 'hashicorp/consul:1.19', args: [agent, -server, '-hcl=performance { raft_multiplier = 2 }']", "electionTimeout: 2s"},
           {"image: 'cockroachdb/cockroach:v24.1.0'", "profile: cockroachdb"},
           {"image: 'redpandadata/redpanda:v24.2.1', args: [--set, redpanda.enable_rack_awareness=false]", "placement: random"},
           {"image: 'quay.io/coreos/etcd:v3.6.1'", "profile: etcd-3.6"},
           {"image: 'quay.io/coreos/etcd:v3.7.4'", "profile: etcd-3.7"},
           {"image: 'nats:2.15.3', args: [-js]", "profile: nats-2.15"},
           {"image: 'nats:2.9.25-alpine', args: [-js]", "profile: nats-2.9"},
           {"image: 'nats:2.12.1', args: [--jetstream, --sync_interval=always]", "flushDelay: 0s"},
           {"image: 'rabbitmq:4.1.3-management'", "profile: rabbitmq-4"},
           {"image: 'pingcap/tikv:v8.1.0'", "profile: tikv"},
           {"image: 'apache/kafka:4.0.0', env: [{name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}]", "profile: kafka-kraft-4"}})
    EXPECT_THAT(import_text(workload("it", 3, container)).text, AllOf(HasSubstr(expected), HasSubstr("brokers: 3"))) << container;
  const std::string etcd = workload("kv", 3, "image: etcd");
  EXPECT_THAT(import_text(etcd + workload("log", 3, "image: redpanda")).errors, HasSubstr("the files describe etcd and Redpanda"));
  EXPECT_THAT(import_text(etcd + workload("other", 3, "image: etcd")).warnings, HasSubstr("the cluster of other is not read"));
  EXPECT_THAT(import_text(workload("core", 3, "image: 'nats:2.12.1'")).errors, HasSubstr("none of these resources runs a broker"));
  EXPECT_THAT(import_text(workload("web", 3, "image: nginx")).errors, HasSubstr("none of these resources runs a broker"));
}

TEST(ImportProducts, ReadsTheResourceOfRabbitMqsOperator) {
  const std::string head = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: mq}\n";
  EXPECT_THAT(import_text(head).text, AllOf(HasSubstr("profile: rabbitmq-4"), HasSubstr("brokers: 1"), HasSubstr("10Gi")));
  const std::string spec = R"(spec:
  replicas: 5
  persistence: {storage: 200Gi}
  rabbitmq:
    additionalConfig: |
      quorum_queue.initial_cluster_size = 5
)";
  EXPECT_THAT(import_text(head + spec).text, AllOf(HasSubstr("brokers: 5"), HasSubstr("replication: 5"), HasSubstr("200Gi")));
  EXPECT_THAT(import_text(head + spec + workload("mq-server", 3, "image: rabbitmq")).text, HasSubstr("brokers: 3"));
  EXPECT_THAT(import_text(head + "spec: {replicas: many}\n").errors, HasSubstr("RabbitmqCluster mq"));
}

TEST(ImportProducts, ReadsMajorReleasesSyncIntervalsAndPairsOfNodes) {
  EXPECT_THAT(import_text(workload("mq", 3, "image: 'rabbitmq:3-management'")).warnings, HasSubstr("RabbitMQ 3 has no profile"));
  EXPECT_THAT(import_text(workload("mq", 3, "image: 'rabbitmq:4-management'")).warnings, testing::Not(HasSubstr("has no profile")));
  EXPECT_THAT(import_text(workload("mq", 2, "image: rabbitmq")).text, HasSubstr("replication: 2"));
  EXPECT_THAT(import_text(workload("js", 3, "image: nats, args: [-js, --sync_interval=10s]")).text, HasSubstr("flushDelay: 10000ms"));
  EXPECT_THAT(import_text(workload("js", 3, "image: nats, args: [-js, --sync_interval=1m]")).text, HasSubstr("flushDelay: 60000ms"));
}

TEST(ImportProducts, TakesTheControllersOfStrimzi) {
  const std::string head = "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: ";
  const std::string kafka =
      head + "Kafka\nmetadata: {name: bus}\nspec: {kafka: {version: 4.0.0, config: {controller.quorum.fetch.timeout.ms: 3000}}}\n";
  const std::string pool = head + "KafkaNodePool\nmetadata: {labels: {strimzi.io/cluster: bus}, name: ";
  const Imported imported = import_text(
      kafka + pool + "a}\nspec: {replicas: 7, roles: [broker], storage: {type: persistent-claim, size: 900Gi}}\n" + pool +
      "b}\nspec: {replicas: 3, roles: [controller], storage: {type: jbod, volumes: [{size: 5Gi}, {size: 12Gi, kraftMetadata: shared}]}}\n");
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "kafka-kraft-4");
  EXPECT_EQ(std::tuple(cluster.brokers, cluster.partitions, cluster.replication), std::tuple(3, 1, 3));
  EXPECT_THAT(imported.text, AllOf(HasSubstr("size: 12Gi"), HasSubstr("electionTimeout: 3000ms"), HasSubstr("maxUnavailable: 1")));
  EXPECT_THAT(imported.warnings, HasSubstr("the 7 brokers of Kafka do not vote"));
  EXPECT_THAT(import_text(kafka).errors, HasSubstr("has no node pools"));
  EXPECT_THAT(import_text(with(kafka, "spec: {", "spec: {zookeeper: {replicas: 3}, ")).errors, HasSubstr("uses ZooKeeper"));
}

TEST(ImportManifests, AreNeverSearchedForValues) {
  const Errors errors = other_forms_than_values({{"all.yaml", rendered}, {"values.yaml", "zeebe: {clusterSize: 3}"}}, catalogs());
  ASSERT_EQ(errors.size(), 1u);
  EXPECT_EQ(errors.front().what, "this is a file of Kubernetes resources, not a file of Helm values; use 'nines import all.yaml'");
}

TEST(ImportManifests, RefuseAPatchAndNameASecretOfVariables) {
  const std::string engine = workload("engine", 1, "image: camunda/zeebe, envFrom: [{secretRef: {name: tuning}}]");
  EXPECT_THAT(import_text(engine).text, HasSubstr("the variables of the Secret tuning"));
  const SourceFile patch{"patch.yaml", workload("engine", 1, "name: zeebe, env: [{name: ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT, value: '2'}]")};
  EXPECT_THAT(import_files({{"all.yaml", engine}, patch}).errors, HasSubstr("patch.yaml:2:1: this is a patch of an earlier workload"));
}

TEST(ImportManifests, AreFoundInTheReportOfADryRun) {
  const Imported imported = import_text("NAME: kv\nHOOKS:\n" + workload("check", 1, "image: etcd") + "MANIFEST:\n" +
                                        workload("kv", 5, "image: etcd") + "\nNOTES:\n * a: b: c\n");
  EXPECT_THAT(imported.text, testing::ContainsRegex("brokers: 5 +# all.yaml:17 "));
}

TEST(ImportManifests, CountOnlyMastersAndDataNodesOfElasticsearch) {
  const auto nodes = [](const std::string& name, int count, const std::string& roles) {
    return workload(name, count, "image: elasticsearch, env: [{name: node.roles, value: '" + roles + "'}]");
  };
  const std::string engine = workload("engine", 1, "image: 'camunda/camunda:8.8.0'");
  const std::string of_operator =
      "---\napiVersion: elasticsearch.k8s.elastic.co/v1\nkind: Elasticsearch\nspec:\n  nodeSets:\n  - {count: 3, config: {node.roles: [master]}}\n"
      "  - {count: 1, config: {node.roles: [data_hot]}}\n  - {count: 2, config: {node.roles: []}}\n";
  for (const Imported& imported : {import_text(engine + nodes("a", 3, "master") + nodes("b", 1, "data") + nodes("c", 2, "")), import_text(engine + of_operator),
                                   import_helm({"elasticsearch: {enabled: true, master: {masterOnly: true}, data: {replicaCount: 1}}"})}) {
    EXPECT_THAT(imported.text, HasSubstr("{kind: elasticsearch, replicas: 4}"));
    EXPECT_THAT(imported.warnings, HasSubstr("the number of data nodes of the secondary storage is not read"));
  }
}

TEST(ImportEksctl, LeavesOutWindowsAndGuessesNoTypeOfALaunchTemplate) {
  const Imported imported =
      import_files({{"kv.yaml", workload("kv", 3, "image: etcd")},
                    {"eks.yaml",
                     "apiVersion: eksctl.io/v1alpha5\nmetadata: {region: eu-west-1}\nmanagedNodeGroups:\n"
                     "- {name: a, amiFamily: WindowsServer2022CoreContainer}\n- {name: b, minSize: 3, launchTemplate: {id: lt-1}}\n"}});
  EXPECT_EQ(imported.scenario.topology.pools.size(), 1u);
  EXPECT_THAT(imported.text, Not(HasSubstr("m5.large")));
  EXPECT_THAT(imported.warnings, HasSubstr("launchTemplate of b is not read"));
}

TEST(ImportProducts, ReadsTheVariablesOfBitnamisConsul) {
  const std::string servers = workload(
      "kv", 3,
      "image: bitnami/consul, command: [run], env: [{name: CONSUL_BOOTSTRAP_EXPECT, value: '3'}, {name: CONSUL_RAFT_MULTIPLIER, value: '2'}]");
  EXPECT_THAT(import_text(servers).text, AllOf(HasSubstr("brokers: 3"), HasSubstr("electionTimeout: 2s")));
  EXPECT_THAT(import_text(with(servers, "value: '3'", "value: '5'")).errors, HasSubstr("the cluster has a size of 5, and 3 brokers start"));
}

TEST(ImportProducts, APoolOfStrimziInheritsEachPartOfTheTemplate) {
  const Imported imported = import_text(R"(apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    rack: {topologyKey: topology.kubernetes.io/zone}
    template: {pod: {topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {}}]}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: bus}}
spec: {replicas: 3, roles: [controller, broker], template: {podSet: {metadata: {labels: {team: a}}}}}
)");
  EXPECT_THAT(imported.text, HasSubstr("spread: scheduler"));
  EXPECT_THAT(imported.warnings, HasSubstr("rack is not read"));
}

}  // namespace manifests_test
}  // namespace nines::scenarios
