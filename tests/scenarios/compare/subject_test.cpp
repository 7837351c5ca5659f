// Which changes of a deployment's files can affect data, quorum or capacity, and what the gate prints of them.
#include <algorithm>
#include <random>
#include <set>
#include <sstream>

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/split.hpp>
#include <gmock/gmock.h>

#include "scenarios/compare/files/account.hpp"
#include "scenarios/compare/files/subject.hpp"
#include "scenarios/compare/unjudged.hpp"
#include "scenarios/import/from.hpp"
#include "scenarios/import/values.hpp"
#include "scenarios/text/files.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/source_path.hpp"

namespace nines::scenarios::subject_test {

using enum FileChange::Status;

constexpr const char* etcd = R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keys}
spec:
  replicas: 3
  selector: {matchLabels: {app: keys}}
  template:
    metadata: {labels: {app: keys}}
    spec:
      containers:
        - name: server
          image: etcd:v3.6.4
          args: [--data-dir=/data]
          resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {cpu: 2, memory: 4Gi}}
          livenessProbe: {tcpSocket: {port: 2379}, failureThreshold: 3}
          volumeMounts: [{name: data, mountPath: /data}]
        - {name: helper, image: "helper:1"}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 30Gi}}}}]
)";
constexpr const char* values = R"(orchestration:
  image: {tag: 8.9.13}
  clusterSize: "3"
  partitionCount: "6"
  env: [{name: ZEEBE_BROKER_NETWORK_ADVERTISEDHOST, value: here}]
  data: {secondaryStorage: {type: elasticsearch, elasticsearch: {url: "https://es.example:9200"}}}
optimize: {database: {elasticsearch: {url: {host: es.example}}}}
)";
constexpr const char* queues = R"(apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: jobs}
spec:
  replicas: 3
  image: rabbitmq:4.2.1
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = pause_minority
      default_user = a
)";

constexpr const char* project = R"(services:
  engine:
    image: camunda/zeebe:8.7.4
    container_name: first
    restart: always
    ports: ["26500:26500", "26502:26502"]
    environment: {ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: "http://index:9200"}
    volumes: ["records:/usr/local/zeebe/data", "/etc/localtime:/etc/localtime:ro"]
    depends_on: {index: {condition: service_started}}
  index:
    image: elasticsearch:8.17.4
    container_name: finder
    environment: {network.publish_host: finder}
    healthcheck: {test: [CMD, "true"]}
  prepare: {image: "shell:1", restart: "no", volumes: ["records:/records"]}
  shop: {image: "${HOST:-example.org}/shop:1", ports: ["81:80"], volumes: ["carts:/carts", "/etc/localtime:/etc/localtime:ro"]}
  blog: {image: "blog:1", ports: ["82:80"]}
volumes: {records: {labels: {a: b}}, carts: {labels: {a: c}}}
)";
constexpr const char* kafka = R"(apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: log, annotations: {strimzi.io/kraft: enabled, a: b}}
spec:
  kafka: {version: 4.1.0, metadataVersion: 4.0-IV3, config: {num.io.threads: 8}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: log}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 50Gi, deleteClaim: true}}
)";
constexpr const char* old_values = R"(zeebe: {image: {tag: 8.7.4}}
zeebe-gateway: {env: [{name: THREADS, value: "2"}]}
elasticsearch: {image: {tag: 8.17.4}}
postgresql: {enabled: false}
)";

Source imported(const std::string& text) {
  return with_basis({.scenario = {"cluster.yaml", text}}, {}).and_then([](Inputs all) { return Source::of(std::move(all)); }).value();
}

std::vector<FileChange> changes_between(const std::string& before, const std::string& after, Caution caution = Caution::subject) {
  return file_changes(imported(before), imported(after), {}, caution);
}

FileChange::Status gravest(const std::string& before, const std::string& after, Caution caution = Caution::subject) {
  const std::vector<FileChange> all = changes_between(before, after, caution);
  EXPECT_FALSE(all.empty());
  return all.empty() ? inert : std::ranges::max(all, {}, &FileChange::status).status;
}

std::string with(std::string text, const std::string& old, const std::string& now) {
  boost::algorithm::replace_first(text, old, now);
  return text;
}

std::string resource(const std::string& kind, const std::string& rest, const std::string& name = "own") {
  return "---\n{apiVersion: example.org/v1, kind: " + kind + ", metadata: {name: " + name + "}, " + rest + "}\n";
}

struct Edit {
  const char* text;
  const char* old;
  const char* now;
};

TEST(GateSubject, AnUnknownChangeOutsideTheSubjectOrInTheSafeDirectionIsMinor) {
  for (const auto& [text, old, now] :
       std::initializer_list<Edit>{{etcd, "[--data", "[--client-cert-auth, --auth-token=jwt, --data"},
                                   {etcd, "{name: keys}", "{name: keys, annotations: {example.org/owner: a}}"},
                                   {etcd, "helper:1", "helper:2"},
                                   {etcd, "memory: 2Gi", "memory: 3Gi"},
                                   {etcd, "cpu: 500m", "cpu: 0.5"},
                                   {etcd, "{cpu: 2, ", "{"},
                                   {etcd, "failureThreshold: 3", "failureThreshold: 9"},
                                   {etcd, "v3.6.4", "v3.6.4@sha256:ab"},
                                   {queues, "default_user = a", "default_user = b"},
                                   {values, "optimize: {", "global: {ingress: {className: a}}\nidentity: {firstUser: {username: a}}\noptimize: {"},
                                   {values, "  env:", "  security: {authentication: {method: oidc}}\n  env:"},
                                   {values, "  env:", "  pvcSize: 32Gi\n  env:"},
                                   {values, "ZEEBE_BROKER_NETWORK", "CAMUNDA_CLUSTER_NETWORK"}}) {
    EXPECT_EQ(gravest(text, with(text, old, now)), minor) << now;
    EXPECT_EQ(gravest(text, with(text, old, now), Caution::all_changes), may_matter) << now;
  }
}

TEST(GateSubject, AnUnknownChangeWithinTheSubjectMayMatter) {
  for (const auto& [text, old, now] : std::initializer_list<Edit>{
           {etcd, "[--data", "[--peer-client-cert-auth, --data"},
           {etcd, "[--data", "[--unheard-of=1, --data"},
           {etcd, "[--data", "[--cipher-suites=a, --data"},
           {etcd, "args:", "env: [{name: JMX_OPTS, value: -Xmx64m}]\n          args:"},
           {etcd, "{name: keys}", "{name: keys, annotations: {argocd.argoproj.io/sync-options: Replace=true}}"},
           {etcd, "{labels: {app: keys}}", "{labels: {app: keys}, annotations: {sidecar.istio.io/inject: a}}"},
           {etcd, R"("helper:1"})", R"("helper:1", volumeMounts: [{name: data, mountPath: /old}]})"},
           {etcd, "args:", "securityContext: {runAsUser: 7}\n          args:"},
           {etcd, "args:", "envFrom: [{secretRef: {name: users}}]\n          args:"},
           {etcd, "args:", "command: [sh, -c, \"PASSWORD=a rm -r /data\\netcd\"]\n          args:"},
           {etcd, "memory: 2Gi", "memory: 5Gi"},
           {etcd, "memory: 2Gi", "memory: 1Gi"},
           {etcd, "failureThreshold: 3", "failureThreshold: 1"},
           {queues, "default_user = a", "default_user = a\n      log.index.size = 1"},
           {values, "host: es.example", "host: other.example"},
           {values, "elasticsearch: {url: \"", "elasticsearch: {auth: {username: a}, url: \""},
           {values, "ZEEBE_BROKER_NETWORK_ADVERTISEDHOST, value: here", "CAMUNDA_CLUSTER_NETWORK_ADVERTISEDHOST, value: there"},
           {values, "ZEEBE_BROKER_NETWORK", "CAMUNDA_NETWORK"}})
    EXPECT_EQ(gravest(text, with(text, old, now)), may_matter) << now;
}

void expect_all(FileChange::Status status, std::initializer_list<Edit> edits) {
  for (const auto& [text, old, now] : edits) EXPECT_EQ(gravest(text, with(text, old, now)), status) << old << " -> " << now;
}

TEST(GateSubject, AnImageMayMoveOrRiseIfItKeepsItsProgramAndItsData) {
  const std::string init = with(etcd, "      containers:", "      initContainers: [{name: a, image: \"shell:1.2.3\"}]\n      containers:");
  const std::string bitnami = with(etcd, "etcd:v3.6.4", "bitnami/etcd:3.6.4"), floating = with(etcd, "etcd:v3.6.4", "etcd:latest");
  const std::string tool = with(init, "shell:1.2.3", "backup:1.2.3-etcd-3.6.4"), unpinned = with(project, "8.17.4", "8.17");
  expect_all(minor, {{etcd, "etcd:v", "docker.io/library/etcd:v"},
                     {bitnami.c_str(), "bitnami/", "bitnamilegacy/"},
                     {bitnami.c_str(), "bitnami/", "mirror.example/hub/bitnami/"},
                     {init.c_str(), "1.2.3", "1.4.0"},
                     {tool.c_str(), "1.2.3", "1.2.4"},
                     {project, "8.17.4", "8.18.0"},
                     {project, "shop:1", "shop:2"},
                     {old_values, "8.17.4", "8.17.9, repository: bitnamilegacy/elasticsearch"},
                     {old_values, "8.7.4", "8.7.4, registry: mirror.example"}});
  expect_all(may_matter, {{etcd, "etcd:v", "stranger/etcd:v"},
                          {bitnami.c_str(), "bitnami/", ""},
                          {floating.c_str(), "etcd:l", "docker.io/library/etcd:l"},
                          {init.c_str(), "1.2.3", "2.0.0"},
                          {init.c_str(), "1.2.3", "1.2.2"},
                          {init.c_str(), "1.2.3", "1.2.4-alpine"},
                          {tool.c_str(), "1.2.3", "1.3.0"},
                          {tool.c_str(), "1.2.3-etcd-3.6.4", "1.2.4-etcd-3.5.4"},
                          {project, "8.17.4", "9.0.0"},
                          {project, "8.17.4", "8.18.0-rc1"},
                          {unpinned.c_str(), "8.17", "8.17@sha256:ab"},
                          {old_values, "8.7.4", "8.7.4, registry: example.org/stranger"}});
}

TEST(GateSubject, ADefaultOrAnEmptySectionHasNoEffect) {
  expect_all(minor, {{etcd, "failureThreshold: 3", "periodSeconds: 10"},
                     {etcd, "failureThreshold: 3", "failureThreshold: 3, timeoutSeconds: 5"},
                     {etcd, "args:", "env: []\n          securityContext: {}\n          args:"},
                     {values, "  env:", "  resources: {}\n  env:"}});
  const std::string patch = std::string(etcd) + "---\n{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: keys}, spec: {replicas: 3}}\n";
  const std::vector<FileChange> of_patch =
      stray_changes({"patch.yaml", patch.substr(patch.find("---"))},
                    {"patch.yaml", with(patch.substr(patch.find("---")), "3}", "3, updateStrategy: {type: RollingUpdate}}")}, Caution::subject);
  ASSERT_EQ(of_patch.size(), 1);
  EXPECT_EQ(of_patch.front().status, may_matter);
  expect_all(may_matter, {{etcd, "failureThreshold: 3", "failureThreshold: 3, periodSeconds: 2"},
                          {etcd, "      containers:", "      volumes: [{name: a, emptyDir: {}}]\n      containers:"},
                          {etcd, "      containers:", "      terminationGracePeriodSeconds: 5\n      containers:"},
                          {values, "  env:", "  resources: null\n  env:"},
                          {queues, "  replicas:", "  resources: {}\n  replicas:"}});
}

TEST(GateSubject, AComposeServiceIsJudgedWithTheOthersInView) {
  const std::string waiting = with(project, "    healthcheck: {test: [CMD, \"true\"]}\n", "");
  expect_all(minor, {{project, "always", "unless-stopped"},
                     {project, "    restart: always", "    init: true\n    restart: always"},
                     {project, "name: first", "name: second"},
                     {project, "26500:26500", "127.0.0.1:26500:26500"},
                     {project, "service_started", "service_healthy"},
                     {project, "carts: {", "carts: {driver: other, "},
                     {project, "82:80", "81:80"}});
  expect_all(may_matter, {{project, "always", "on-failure"},
                          {project, "    restart: always\n", ""},
                          {project, "\"no\"", "always"},
                          {project, "name: finder", "name: seeker"},
                          {project, "name: first", "name: index"},
                          {project, "26502:26502", "127.0.0.1:26502:26502"},
                          {project, "service_started", "service_completed_successfully"},
                          {waiting.c_str(), "service_started", "service_healthy"},
                          {project, "records: {", "records: {driver: other, "},
                          {project, "carts: {", "carts: {name: own_records, "},
                          {project, "82:80", "26502:80"}});
}

TEST(GateSubject, AnUpgradeOfKafkaMayBeFinished) {
  const std::string earlier = with(kafka, "4.1.0", "4.0.0");
  expect_all(minor, {{kafka, "4.0-IV3", "4.1-IV1"},
                     {kafka, "metadataVersion: 4.0-IV3, ", ""},
                     {kafka, "strimzi.io/kraft: enabled, ", ""},
                     {kafka, "threads: 8", "threads: 8, inter.broker.protocol.version: '3.9'"},
                     {kafka, "threads: 8", "threads: 8, auto.create.topics.enable: false"},
                     {kafka, "deleteClaim: true", "deleteClaim: false"}});
  expect_all(may_matter, {{kafka, "4.0-IV3", "4.2-IV0"},
                          {kafka, "4.0-IV3", "4.0-IV1"},
                          {kafka, "4.0-IV3", "3.9-IV0"},
                          {kafka, "a: b", "strimzi.io/pause-reconciliation: 'true', a: b"},
                          {kafka, "threads: 8", "threads: 8, auto.create.topics.enable: true"},
                          {earlier.c_str(), "strimzi.io/kraft: enabled, ", ""}});
}

TEST(GateSubject, OnlyAPreferenceThatSpreadsTheOwnPodsIsSafe) {
  const std::string preferring =
      with(etcd, "      containers:",
           "      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 9, podAffinityTerm: "
           "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app:  keys}}}}]}}\n      containers:");
  EXPECT_EQ(gravest(etcd, preferring), minor);
  EXPECT_EQ(gravest(preferring, etcd), may_matter);
  EXPECT_EQ(gravest(etcd, with(preferring, "podAntiAffinity", "podAffinity")), may_matter);
  EXPECT_EQ(gravest(etcd, with(preferring, "app:  keys", "app: other")), may_matter);
  EXPECT_EQ(gravest(preferring, with(preferring, "app:  keys", "app: keys, name: keys")), may_matter);
}

TEST(GateSubject, TheChartsOldKeysAreJudgedByWhatReadsThem) {
  const std::string on_database = with(values, "type: elasticsearch", "type: rdbms") + "postgresql: {enabled: true}\n";
  expect_all(minor, {{old_values, "zeebe-gateway", "zeebeGateway"}, {old_values, "enabled: false", "enabled: true"}});
  expect_all(may_matter, {{old_values, R"(zeebe-gateway: {env: [{name: THREADS, value: "2")", R"(zeebeGateway: {env: [{name: THREADS, value: "1")"},
                          {on_database.c_str(), "enabled: true", "enabled: false"}});
}

TEST(GateSubject, ServersWithAPrivateImageAreNoOtherProgram) {
  const std::string own = with(etcd, "image: etcd:v3.6.4", "image: example.org/own:1\n          command: [etcd]");
  expect_all(may_matter, {{own.c_str(), "[--data", "[--unheard-of=1, --data"}, {own.c_str(), "memory: 4Gi", "memory: 3Gi"}});
  EXPECT_EQ(gravest(own, with(own, "[--data", "[--force-new-cluster, --data")), harmful);
}

TEST(GateSubject, AServerIsFoundByThePathOfItsProgram) {
  const std::string placeholder =
      with(etcd, "image: etcd:v3.6.4", "image: placeholder\n          command: [sh, -c, exec /opt/db/cockroach start --join=a]");
  EXPECT_EQ(imported(placeholder).scenario().clusters.front().profile_name, "cockroachdb");
  EXPECT_FALSE(with_basis({.scenario = {"cluster.yaml", with(placeholder, "exec /opt", "echo /opt")}}, {}));
}

TEST(GateSubject, AResourceIsJudgedByWhatItReaches) {
  for (const std::string& added : {resource("Ingress", "spec: {a: b}"), resource("KafkaUser", "spec: {a: b}"),
                                   resource("Service", "spec: {type: LoadBalancer}"), resource("Stream", "spec: {replicas: 3}")})
    EXPECT_EQ(gravest(etcd, etcd + added), minor) << added;
  for (const std::string& added : {resource("NetworkPolicy", "spec: {ingress: []}"), resource("Service", "spec: {clusterIP: None}"),
                                   resource("Stream", "spec: {name: a}"), resource("Unheard", "spec: {users: a}")})
    EXPECT_EQ(gravest(etcd, etcd + added), may_matter) << added;
  for (const auto& [name, status] : {std::pair{"clients", minor}, {"elasticsearch", may_matter}})
    EXPECT_EQ(gravest(etcd + resource("Secret", "data: {password: a}", name), etcd + resource("Secret", "data: {password: b}", name)), status);
}

TEST(GateSubject, ARenamedSettingCountsOnlyForAReleaseThatReadsIt) {
  const std::string earlier = with(values, "8.9.13", "8.8.3");
  EXPECT_EQ(gravest(earlier, with(earlier, "ZEEBE_BROKER_NETWORK", "CAMUNDA_CLUSTER_NETWORK")), may_matter);
}

TEST(GateSubject, AProtectionEndsWithTheReleaseThatIgnoresIt) {
  const std::string later = with(queues, "4.2.1", "4.3.2");
  EXPECT_EQ(gravest(queues, with(queues, "pause_minority", "autoheal")), harmful);
  EXPECT_EQ(gravest(later, with(later, "pause_minority", "autoheal")), minor);
  EXPECT_EQ(gravest(later, with(later, "      cluster_partition_handling = pause_minority\n", "")), minor);
}

TEST(GateSubject, AStreamWithoutAStorageIsInMemory) {
  EXPECT_EQ(gravest(etcd + resource("Stream", "spec: {name: a, storage: file}"), etcd + resource("Stream", "spec: {name: a}")), harmful);
}

TEST(GateSubject, ANewInitContainerIsOneChange) {
  const std::string after =
      with(etcd, "      containers:", "      initContainers: [{name: wait, image: a, args: [--first-flag, --next-flag]}]\n      containers:");
  const std::vector<FileChange> all = changes_between(etcd, after);
  ASSERT_EQ(all.size(), 1);
  EXPECT_EQ(all.front().name, "StatefulSet keys: spec.template.spec.initContainers.wait");
  EXPECT_EQ(all.front().action, "added");
}

// tests/real/helm_gate/record_reach.py has found these values with Helm.
TEST(GateSubject, NoValueOfCamundasChartThatReachesTheBrokersIsCalledUnrelated) {
  std::istringstream lines(read_text(source_path("tests/real/helm_gate/reach.tsv"), 1 << 20).value());
  int count = 0;
  for (std::string chart, value, reached; lines >> chart >> value && std::getline(lines, reached); ++count) {
    std::vector<std::string> steps;
    boost::algorithm::split(steps, "values." + value, [](char c) { return c == '.'; });
    KeyPath path;
    for (const std::string& step : steps) path = path.below(step, RawTree().child(step));
    EXPECT_EQ(why_unrelated(path), std::nullopt) << chart << ": " << value << " changes" << reached;
  }
  EXPECT_GT(count, 50);
}

TEST(GateSubject, NamesThatLookAlikeGetDifferentWords) {
  const std::vector<std::string> names{"a.b", "a-b", "A.b", "東京", "大阪", "München", "Mönchen", "alone"};
  const Confirmations all(names);
  std::set<std::string> words;
  for (const std::string& name : names) words.insert(all.of(name));
  EXPECT_EQ(words.size(), names.size());
  EXPECT_EQ(all.of("alone"), "change:alone");
}

// Each secret is planted where it looks like a key or a flag. Half of them are made of plain words.
TEST(GateSubject, NoPartOfASecretIsPrintedAsAKey) {
  const auto in_file = [](const std::string& name, const std::string& lines) {
    return std::string(etcd) + "---\nkind: ConfigMap\napiVersion: v1\nmetadata: {name: own}\ndata:\n  " + name + ": |\n    " + lines + '\n';
  };
  const std::vector<std::string> places{in_file("password.txt", "SECRET=a"),
                                        in_file("value", "SECRET: a"),
                                        in_file("db-credentials.yaml", "SECRET: a"),
                                        in_file("server.properties", "ssl.key.password=a\\\n    SECRET=a"),
                                        in_file("server.properties", "greeting=a\\\n    SECRET=a"),
                                        in_file("server.properties", "sasl.jaas.config=Module required \\\n    user=a \\\n    SECRET=a"),
                                        in_file("server.conf", "password: \"a\n    SECRET=a\""),
                                        in_file("start.sh", "tool --password \\\n    --SECRET"),
                                        with(etcd, "[--data", "[--auth, --SECRET, --data"),
                                        with(etcd, "[--data", "[-a, --SECRET=a, --data"),
                                        with(etcd, "args:", "command: [ctl, add_user, bob, --SECRET]\n          args:"),
                                        with(etcd, "args:", "env: [{name: DB_PWD, value: '{SECRET: a}'}]\n          args:")};
  std::mt19937_64 dice(testing_worlds::test_seed());
  for (const std::string& place : places)
    for (const std::string_view letters : {"qxzj", "qxzjQXZJ0189"}) {
      std::string secret = "q";
      while (secret.size() < 16) secret += secret.size() == 8 ? '-' : letters[dice() % letters.size()];
      for (const FileChange& change : changes_between(with(place, "SECRET", "other-one"), with(place, "SECRET", secret)))
        for (const std::string& part : {secret.substr(0, 8), secret.substr(9)})
          EXPECT_THAT(lowered(change.text() + change.word + change.section), testing::Not(testing::HasSubstr(lowered(part)))) << place;
    }
}

TEST(Subject, AVolumeOfConfigurationIsMinorIfOnlySidecarsMountIt) {
  using boost::algorithm::replace_first_copy;
  const auto with_volume = [](const std::string& text, const std::string& source) {
    return replace_first_copy(text, "      containers:", "      volumes: [{name: extra, " + source + "}]\n      containers:");
  };
  const std::string mount = "{name: extra, mountPath: /extra}";
  const std::string in_sidecar = replace_first_copy(std::string(etcd), "\"helper:1\"", "\"helper:1\", volumeMounts: [" + mount + ']');
  const std::string in_server = replace_first_copy(std::string(etcd), "/data}]", "/data}, " + mount + ']');
  EXPECT_EQ(gravest(with_volume(in_sidecar, "configMap: {name: a}"), etcd), minor);
  EXPECT_EQ(gravest(with_volume(in_sidecar, "hostPath: {path: /a}"), etcd), may_matter);
  EXPECT_EQ(gravest(with_volume(in_server, "configMap: {name: a}"), with_volume(in_server, "configMap: {name: b}")), may_matter);
}

TEST(Subject, OnlyAServiceForMetricsMayBeRemoved) {
  const auto with_service = [](const std::string& name) {
    return etcd + ("---\n{apiVersion: v1, kind: Service, metadata: {name: " + name + "}, spec: {selector: {app: keys}}}\n");
  };
  const auto naming_it = [](const std::string& text) {
    return boost::algorithm::replace_first_copy(text, "  replicas:", "  serviceName: keys-metrics\n  replicas:");
  };
  EXPECT_EQ(gravest(with_service("keys-metrics"), etcd), minor);
  EXPECT_EQ(gravest(with_service("keys-0"), etcd), may_matter);
  EXPECT_EQ(gravest(naming_it(with_service("keys-metrics")), naming_it(etcd)), may_matter);
}

TEST(Subject, AVendorsTagIsJudgedAsTheReleaseThatItStandsFor) {
  const auto with_tag = [](const std::string& tag) {
    return "services: {log: {image: 'confluentinc/cp-kafka:" + tag + "', environment: {KAFKA_PROCESS_ROLES: 'broker,controller'}}}";
  };
  EXPECT_EQ(gravest(with_tag("7.6.1"), with_tag("7.7.0")), judged);
  EXPECT_EQ(gravest(with_tag("7.6.1"), with_tag("7.7.0-ubi")), may_matter);
}

constexpr const char* lone_kafka = R"(services:
  log:
    image: apache/kafka:4.1.0
    ports: ["9094:9094"]
    healthcheck: {test: [CMD, "true"]}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@log:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: VOTES
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_LISTENERS: INSIDE://:9092,VOTES://:9093,OUTSIDE://:9094
      KAFKA_ADVERTISED_LISTENERS: INSIDE://log:9092,OUTSIDE://localhost:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,VOTES:PLAINTEXT,OUTSIDE:PLAINTEXT
  topics:
    image: apache/kafka:4.0.0
    command: kafka-topics.sh --create --topic orders --bootstrap-server log:9092
    depends_on: {log: {condition: service_started}}
)";

TEST(GateSubject, AListenerOfKafkaMattersOnlyIfTheServersUseIt) {
  const std::string spread = with(lone_kafka, "1@log:9093", "1@log:9093,2@two.example:9093,3@three.example:9093");
  const std::string with_file = with(lone_kafka, "    ports:", "    env_file: more.env\n    ports:");
  expect_all(minor, {{lone_kafka, "localhost:9094", "log.example:9094"},
                     {lone_kafka, "INSIDE://log:", "INSIDE://localhost:"},
                     {lone_kafka, "9094:9094", "19094:9094"},
                     {spread.c_str(), "localhost:9094", "log.example:9094"}});
  expect_all(may_matter, {{lone_kafka, "VOTES://:9093", "VOTES://:9095"},
                          {lone_kafka, "OUTSIDE://:9094", "OUTSIDE://:9092"},
                          {lone_kafka, ",OUTSIDE:PLAINTEXT", ""},
                          {lone_kafka, "INSIDE:PLAINTEXT", "INSIDE:SSL"},
                          {lone_kafka, "NAME: INSIDE", "NAME: MISSING"},
                          {with_file.c_str(), "localhost:9094", "log.example:9094"},
                          {spread.c_str(), "INSIDE://log:", "INSIDE://localhost:"},
                          {spread.c_str(), "NAME: INSIDE", "NAME: OUTSIDE"},
                          {spread.c_str(), "9094:9094", "19094:9094"}});
}

TEST(GateSubject, AClientInTheProductsImageMattersOnlyByWhatItRuns) {
  expect_all(minor, {{lone_kafka, "service_started", "service_healthy"}, {lone_kafka, "4.0.0", "latest"}});
  expect_all(may_matter, {{lone_kafka, "--create", "--delete"}});
  const std::string named = with(lone_kafka, "1@log:9093", "1@log:9093,2@topics:9093");
  EXPECT_EQ(gravest(named, with(named, "4.0.0", "latest")), may_matter);
}

TEST(GateSubject, AClientMayCreateTopicsWithEnoughReplicas) {
  const std::string alone = std::string(lone_kafka).substr(0, std::string(lone_kafka).find("  topics:"));
  const std::string spread = with(alone, "1@log:9093", "1@log:9093,2@two.example:9093,3@three.example:9093");
  const auto client = [](const std::string& options, const std::string& keys = "") {
    return "  topics: {image: 'apache/kafka:4.1.0', command: 'kafka-topics.sh --topic a " + options + "'" + keys + "}\n";
  };
  EXPECT_EQ(gravest(alone, alone + client("--create --replication-factor 1")), minor);
  EXPECT_EQ(gravest(spread, spread + client("--create --replication-factor 3")), minor);
  EXPECT_EQ(gravest(alone + client("--create"), alone + client("--create && kafka-topics.sh --create --topic b")), minor);
  for (const char* options : {"--create --replication-factor 1", "--create --replication-factor=1", "--delete", "--create --alter",
                              "--create --config retention.ms=1", "--create && kafka-delete-records.sh"})
    EXPECT_EQ(gravest(spread, spread + client(options)), may_matter) << options;
  EXPECT_EQ(gravest(alone, alone + client("--create", ", volumes: ['./more.sh:/more.sh']")), may_matter);
  EXPECT_EQ(gravest(spread + client("--create --replication-factor 3"), spread + client("--create --replication-factor 2")), may_matter);
}

TEST(GateSubject, AServiceNextToTheBrokersMayRestartAndNameItsOwnVolume) {
  const std::string served = with(project, "    container_name: finder", "    ports: ['9200:9200']");
  const std::string named = with(project, "records: {", "records: {name: journal, ");
  const std::string limited = with(project, "    restart: always", "    ulimits: {nofile: 4096}");
  expect_all(minor, {{served.c_str(), "    ports: ['92", "    restart: always\n    ports: ['92"},
                     {project, "carts: {", "carts: {name: shop-carts, "},
                     {limited.c_str(), "4096", "65536"}});
  expect_all(may_matter, {{named.c_str(), "carts: {", "carts: {name: journal, "},
                          {project, "carts: {", "carts: {name: '${NAME}', "},
                          {project, "records: {", "records: {name: journal, "},
                          {limited.c_str(), "4096", "1024"}});
}

TEST(GateSubject, NetworksMayChangeWhileTheClustersServicesShareOne) {
  const auto joining = [](const std::string& text, const std::string& image, const std::string& names) {
    return with(text, "    image: " + image, "    networks: " + names + "\n    image: " + image);
  };
  const std::string plain = with(project, "  prepare:", "  # ");
  const std::string declared = plain + "networks: {inner: {driver: bridge}, outer: {external: true}}\n";
  const auto both = [&](const std::string& names) { return joining(joining(declared, "camunda", names), "elastic", names); };
  EXPECT_EQ(gravest(plain, plain + "networks: {default: {driver: bridge}}\n"), minor);
  EXPECT_EQ(gravest(declared, both("[inner]")), minor);
  EXPECT_EQ(gravest(both("[inner]"), both("{inner: {}, outer: {}}")), minor);
  EXPECT_EQ(gravest(declared, joining(declared, "camunda", "[inner]")), may_matter);
  EXPECT_EQ(gravest(both("[inner, outer]"), both("[inner]")), may_matter);
  EXPECT_EQ(gravest(declared, both("[missing]")), may_matter);
  EXPECT_EQ(gravest(both("{inner: {aliases: [a]}}"), both("[inner]")), may_matter);
  EXPECT_EQ(gravest(both("[inner]"), with(both("[inner]"), "driver: bridge", "internal: true")), may_matter);
  EXPECT_EQ(gravest(both("[inner]"), with(both("[inner]"), "inner: {driver: bridge}, ", "")), may_matter);
}

TEST(GateSubject, ANewClusterOfAnotherProductIsCheckedOnlyForDangerousSettings) {
  const auto adding = [](const std::string& services) { return with(project, "  blog:", services + "\n  blog:"); };
  const std::string keeper = "  keeper: {image: 'zookeeper:3.8.1'}";
  const std::string log = "\n  log: {image: 'confluentinc/cp-kafka:7.4.1', environment: {KAFKA_ZOOKEEPER_CONNECT: 'keeper:2181'}}";
  EXPECT_EQ(gravest(project, adding(keeper + log)), minor);
  EXPECT_EQ(gravest(project, adding(keeper + log), Caution::all_changes), may_matter);
  EXPECT_EQ(gravest(adding(keeper + log), project), may_matter);
  EXPECT_EQ(gravest(project, adding(keeper)), may_matter);
  EXPECT_EQ(gravest(project, adding("  keys: {image: 'etcd:v3.6.4', command: etcd --unsafe-no-fsync}")), harmful);
  EXPECT_EQ(gravest(project, adding("  keys: {image: 'etcd:v3.6.4', volumes: ['records:/data']}")), may_matter);
}

TEST(GateSubject, ASearchEngineBelongsOnlyToACamundaOrToBrokersThatNameIt) {
  const std::string beside = lone_kafka + std::string("  index: {image: 'elasticsearch:8.17.4'}\n");
  const std::string named = with(beside, "KAFKA_NODE_ID: 1", "KAFKA_NODE_ID: 1\n      SINK: index:9200");
  const std::string unnamed = with(project, "http://index:9200", "${ADDRESS}");
  EXPECT_EQ(gravest(beside, with(beside, "8.17.4", "9.0.0")), minor);
  EXPECT_EQ(gravest(named, with(named, "8.17.4", "9.0.0")), may_matter);
  EXPECT_EQ(gravest(unnamed, with(unnamed, "8.17.4", "9.0.0")), may_matter);
}

TEST(GateSubject, AnotherNotationOfAServiceOrAResourceHasNoEffect) {
  const char* jobs = "services:\n  jobs:\n    image: rabbitmq\n";
  expect_all(minor, {{jobs, "rabbitmq", "rabbitmq:latest"},
                     {jobs, "rabbitmq", "rabbitmq:management"},
                     {jobs, "    image", "    volumes:\n    image"},
                     {kafka, "io/v1beta2", "io/v1"}});
  EXPECT_EQ(gravest(with(jobs, "rabbitmq", "rabbitmq:management"), jobs), may_matter);
  expect_all(judged, {{queues, "4.2.1", "4.2.2-management"}});
  expect_all(may_matter, {{jobs, "rabbitmq", "rabbitmq:3-management"},
                          {jobs, "    image", "    entrypoint: []\n    image"},
                          {kafka, "io/v1beta2", "io/v1beta1"},
                          {etcd, "apps/v1", "apps/v2"}});
}

TEST(GateSubject, AVariableMayBeRewrittenIfItGivesTheSameValueInEveryEnvironment) {
  const auto server = [](const std::string& image, const std::string& value) {
    return "services: {keys: {image: '" + image + "', environment: {ETCD_NAME: '" + value + "', B: '${SHARED:-a}'}}}";
  };
  const auto of_value = [&](const char* was, const char* is) { return gravest(server("etcd:v3.6.4", was), server("etcd:v3.6.4", is)); };
  const auto of_image = [&](const char* was, const char* is) { return gravest(server(was, "a"), server(is, "a")); };
  EXPECT_EQ(of_value("a:1", "${MEMBER:-a}:1"), minor);
  EXPECT_EQ(of_value("${MEMBER:?Set it}", "${MEMBER:?Name the member}"), minor);
  EXPECT_EQ(of_value("${MEMBER:-a}", "${MEMBER:?}"), minor);
  EXPECT_EQ(of_value("a", "${MEMBER:-b}"), may_matter);
  EXPECT_EQ(of_value("a", "${MEMBER:?}"), may_matter);
  EXPECT_EQ(of_value("a", "${SHARED:-a}"), may_matter);
  EXPECT_EQ(of_value("a", "${HOSTNAME:-a}"), may_matter);
  EXPECT_EQ(of_value("${MEMBER:-a}", "a"), may_matter);
  EXPECT_EQ(of_value("${MEMBER:-a}", "${OTHER:-a}"), may_matter);
  EXPECT_EQ(of_value("${MEMBER:-a}", "${MEMBER-a}"), may_matter);
  EXPECT_EQ(of_value("${MEMBER}", "${MEMBER:-a}"), may_matter);
  EXPECT_EQ(of_value("$$MEMBER", "$MEMBER"), may_matter);
  EXPECT_EQ(of_image("etcd:v3.6.4", "${IMAGE:-etcd:v3.6.4}"), minor);
  EXPECT_EQ(of_image("etcd:${TAG}", "etcd:${TAG:-v3.6.4}"), minor);
  EXPECT_EQ(of_image("etcd:v${TAG:?}", "etcd:${TAG:-latest}"), may_matter);
  EXPECT_EQ(gravest(server("etcd:v3.6.4", "a"), server("etcd:v3.6.4", "${MEMBER:-a}"), Caution::all_changes), may_matter);
}

TEST(GateSubject, ANewVariableGetsItsValueFromTheEnvFile) {
  const auto source_of = [](const std::string& value, const std::string& variables) {
    Inputs inputs{.scenario = {"compose.yaml", "services: {keys: {image: 'etcd:v3.6.4', environment: {ETCD_NAME: '" + value + "'}}}"}};
    inputs.reader = [variables](const std::string&, std::size_t) -> Result<std::string> { return variables; };
    return Source::of(with_basis(std::move(inputs), {}).value()).value();
  };
  const auto status_with = [&](const std::string& variables) {
    return file_changes(source_of("a", variables), source_of("${MEMBER:-a}", variables), {}, Caution::subject).at(0).status;
  };
  EXPECT_EQ(status_with("MEMBER=a\n"), minor);
  EXPECT_EQ(status_with("MEMBER=b\n"), may_matter);
}

TEST(GateSubject, AServiceThatTheDefaultOfAVariableNamesBelongsToTheCluster) {
  const std::string named = with(project, "http://index:9200", "http://${PROXY:-blog}:9200");
  EXPECT_EQ(gravest(named, with(named, "blog:1", "blog:2")), may_matter);
}

TEST(GateSubject, JoiningANetworkDoesNotReferToTheServiceOfThatName) {
  const std::string joined = with(project, "    restart: always", "    networks: [blog]") + "networks: {blog: {}}\n";
  EXPECT_EQ(gravest(joined, with(joined, "blog:1", "blog:2")), minor);
  EXPECT_EQ(gravest(joined, with(joined, "blog: {}", "blog: {driver: overlay}")), may_matter);
}

TEST(GateSubject, KafkasSecurityMattersOnlyIfTheServersUseIt) {
  const auto setting = [](const std::string& text, const std::string& line) {
    return with(text, "      KAFKA_NODE_ID", "      " + line + "\n      KAFKA_NODE_ID");
  };
  const std::string outside = with(lone_kafka, "OUTSIDE:PLAINTEXT", "OUTSIDE:SASL_SSL");
  const std::string inside = with(outside, "INSIDE:PLAINTEXT", "INSIDE:SASL_SSL"), voters = with(outside, "VOTES:PLAINTEXT", "VOTES:SSL");
  const std::string keystore = "KAFKA_SSL_KEYSTORE_LOCATION: /a.jks", own = "KAFKA_LISTENER_NAME_OUTSIDE_PLAIN_SASL_JAAS_CONFIG: a";
  EXPECT_EQ(gravest(outside, setting(outside, keystore)), minor);
  EXPECT_EQ(gravest(outside, setting(outside, "KAFKA_SASL_ENABLED_MECHANISMS: PLAIN")), minor);
  EXPECT_EQ(gravest(inside, setting(inside, own)), minor);
  EXPECT_EQ(gravest(setting(outside, keystore), lone_kafka), minor);
  EXPECT_EQ(gravest(setting(outside, keystore), outside), may_matter);
  EXPECT_EQ(gravest(setting(outside, own), outside), may_matter);
  EXPECT_EQ(gravest(inside, setting(inside, keystore)), may_matter);
  EXPECT_EQ(gravest(voters, setting(voters, keystore)), may_matter);
  const std::string extended = with(outside, "    ports:", "    extends: {service: base}\n    ports:") + "  base: {environment: {A: b}}\n";
  EXPECT_EQ(gravest(extended, setting(extended, keystore)), may_matter);
  EXPECT_EQ(gravest(inside, setting(inside, with(own, "OUTSIDE", "INSIDE"))), may_matter);

  const std::string users = setting(inside, "KAFKA_SUPER_USERS: User:log;User:admin");
  EXPECT_EQ(gravest(inside, users), minor);
  EXPECT_EQ(gravest(users, with(users, "User:admin", "User:shop;User:admin")), minor);
  EXPECT_EQ(gravest(users, with(users, "User:log;", "")), may_matter);
}

TEST(GateSubject, KafkaMayGainMonitoringTopicsAndExplicitDefaults) {
  const std::string spread =
      with(lone_kafka, "  topics:", "  second: {image: 'apache/kafka:4.1.0', environment: {KAFKA_PROCESS_ROLES: broker}}\n  topics:");
  const std::string watched = with(spread, "\"9094:9094\"", "\"9094:9094\", \"9101:9101\"");
  const std::string listed = with(spread, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_CREATE_TOPICS: a:1:1");
  const std::string with_file = with(lone_kafka, "    ports:", "    env_file: more.env\n    ports:");
  expect_all(minor, {{lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_JMX_PORT: 9101"},
                     {lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: a"},
                     {lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_DELETE_TOPIC_ENABLE: 'true'"},
                     {lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_CREATE_TOPICS: a:1:1"},
                     {watched.c_str(), ", \"9101:9101\"", ""},
                     {listed.c_str(), "a:1:1", "a:1:1,b:6:2:compact"}});
  expect_all(may_matter, {{lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_JMX_PORT: 9093"},
                          {with_file.c_str(), "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_DELETE_TOPIC_ENABLE: 'true'"},
                          {watched.c_str(), "\"9094:9094\", ", ""},
                          {listed.c_str(), "a:1:1", "a:1:1,b:6:1"},
                          {listed.c_str(), "a:1:1", "b:6:2"}});
}

constexpr const char* redpanda = R"(services:
  log:
    image: redpandadata/redpanda:v24.2.7
    command: redpanda start --kafka-addr a://0.0.0.0:9092,b://0.0.0.0:19092 --rpc-addr log:33145
    ports: ["19092:19092", "33145:33145"]
  tool:
    image: redpandadata/redpanda:v24.1.1
    command: topic create orders -X brokers=log:9092
  console: {image: "redpandadata/console:v2.8.4", volumes: ["./license:/etc/redpanda:ro"]}
)";

TEST(GateSubject, RedpandasClientAndConsoleAreNoMembersOfTheCluster) {
  const std::string licensed = with(redpanda, "command: topic create orders -X brokers=log:9092",
                                    "volumes: ['./license:/etc/redpanda']\n    command: [cluster, license set, -X a=b]");
  const std::string second = with(redpanda, "topic create orders -X brokers=", "rpk redpanda start --seeds ");
  expect_all(minor, {{redpanda, "v24.1.1", "latest"},
                     {redpanda, "19092:19092", "29092:19092"},
                     {redpanda, "create orders", "create orders carts -r 3"},
                     {licensed.c_str(), "v2.8.4", "v3.0.0"}});
  expect_all(may_matter, {{redpanda, "33145:33145", "43145:33145"},
                          {redpanda, "create orders", "delete orders"},
                          {redpanda, "create orders", "create orders -c retention.ms=1"},
                          {licensed.c_str(), "license set", "config set a b"},
                          {second.c_str(), "v24.1.1", "latest"}});
}

TEST(GateSubject, AnArgumentWithABlankIsJudgedByItsFlag) {
  const char* listed = "services: {log: {image: 'redpanda:v24.2.7', command: [redpanda start, --smp, '1', --memory 1G]}}";
  expect_all(minor, {{listed, "--smp,", "--advertise-kafka-addr log:9092, --smp,"}});
  expect_all(may_matter, {{listed, "--smp,", "--rpc-addr log:1, --smp,"},
                          {listed, "--smp, '1'", "--smp 1"},
                          {listed, "--smp, '1'", "--smp 1, --advertise-kafka-addr=log:9092"}});
}

TEST(GateSubject, AVersionInTheNameOfAnImageDoesNotHideItsProgram) {
  const auto status_with = [](const std::string& image) {
    const std::string named = with(project, "blog:1", image);
    return gravest(named, with(named, "  blog: {", "  blog: {command: other, "));
  };
  EXPECT_EQ(status_with("blog-${BLOG_VERSION}"), minor);
  EXPECT_EQ(status_with("blog-${PROGRAM}"), may_matter);
  EXPECT_EQ(status_with("zookeeper-${VERSION}"), may_matter);
}

TEST(GateSubject, AClientOfASingleBrokerMayCreateOtherTopics) {
  const std::string sending = with(lone_kafka, "    command:", "    volumes: ['./a.json:/a.json']\n    command:");
  expect_all(minor, {{lone_kafka, "orders", "carts"}, {sending.c_str(), "./a.json", "./b.json"}});
  expect_all(may_matter, {{sending.c_str(), "./a.json", "./a.sh"}});
}

TEST(GateSubject, AnApplicationThatReadsTheBrokersCertificatesIsNoPartOfTheCluster) {
  const auto status_if_both_mount = [](const std::string& mount) {
    const std::string shared = with(with(project, "[\"records:/usr", "['" + mount + "', \"records:/usr"), "[\"carts:", "['" + mount + "', \"carts:");
    return gravest(shared, with(shared, "shop:1", "shop:2"));
  };
  EXPECT_EQ(status_if_both_mount("./keys/trust.jks:/trust.jks"), minor);
  EXPECT_EQ(status_if_both_mount("./certs:/certs:ro"), minor);
  EXPECT_EQ(status_if_both_mount("./certs:/certs"), may_matter);
  EXPECT_EQ(status_if_both_mount("./snapshots:/snapshots:ro"), may_matter);
}

TEST(GateSubject, AServerInComposeMayGainWhatTakesNothingFromIt) {
  const char* jobs = "services:\n  jobs:\n    image: rabbitmq:4.2.1\n    volumes: ['data:/var/lib/rabbitmq']\n";
  const std::string secured = with(jobs, "['data", "['./tls:/tls', 'data");
  const std::string called = with(project, "  blog: {", "  blog: {environment: {ENGINE: first}, ");
  const std::string profiled = with(project, "environment: {ZEEBE", "environment: {SPRING_PROFILES_ACTIVE: 'broker,auth', ZEEBE");
  expect_all(minor, {{jobs, "    volumes", "    restart: on-failure\n    volumes"},
                     {jobs, "    volumes", "    extra_hosts: ['host.docker.internal:host-gateway']\n    volumes"},
                     {jobs, "['data", "['./certs:/etc/rabbitmq/certs', 'data"},
                     {called.c_str(), "name: first", "name: second"},
                     {profiled.c_str(), "broker,auth", "broker,identity-auth"}});
  expect_all(may_matter, {{jobs, "    volumes", "    extra_hosts: ['peer:10.0.0.1']\n    volumes"},
                          {jobs, "['data", "['./certs:/var/lib/rabbitmq/certs', 'data"},
                          {secured.c_str(), "['./tls", "['./other.pem:/tls.pem', './tls"},
                          {profiled.c_str(), "broker,auth", "broker,restore"}});
}

TEST(GateSubject, ARecentZooKeeperMayMoveToALaterMinorRelease) {
  const auto status_of = [](const std::string& was, const std::string& is) {
    const auto file = [](const std::string& image) { return SourceFile{"compose.yaml", "services: {keeper: {image: '" + image + "'}}"}; };
    return stray_changes(file(was), file(is), Caution::subject).at(0).status;
  };
  EXPECT_EQ(status_of("zookeeper:3.6.2", "zookeeper:3.8.0"), minor);
  EXPECT_EQ(status_of("confluentinc/cp-zookeeper:7.2.1", "confluentinc/cp-zookeeper:7.8.0"), minor);
  EXPECT_EQ(status_of("zookeeper:3.4.14", "zookeeper:3.5.9"), may_matter);
  EXPECT_EQ(status_of("zookeeper:3.8.0", "zookeeper:3.6.2"), may_matter);
  EXPECT_EQ(status_of("confluentinc/cp-zookeeper:5.3.1", "confluentinc/cp-zookeeper:5.5.1"), may_matter);
}

}  // namespace nines::scenarios::subject_test
