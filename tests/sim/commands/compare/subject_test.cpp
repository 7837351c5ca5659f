// Which changes of a deployment's files can affect data, quorum or capacity, and what the gate prints of them.
#include <algorithm>
#include <random>
#include <set>
#include <sstream>

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/split.hpp>
#include <gmock/gmock.h>

#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/commands/compare/files/account.hpp"
#include "sim/commands/compare/files/subject.hpp"
#include "sim/commands/compare/unjudged.hpp"
#include "sim/run/source/from.hpp"
#include "tests/sim/commands/compare/subject_edits.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/source_path.hpp"

namespace nines::scenarios::subject_test {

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

}  // namespace nines::scenarios::subject_test
