// The gate names a step exactly if the programs look for their data in another place. The files are imported, but nothing is solved.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>
#include <string>
#include <tuple>
#include <vector>

#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>

#include "sim/commands/compare/transition.hpp"
#include "tests/scenarios/reader/import/imports.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace store_steps_test {

using boost::algorithm::replace_all_copy;

Basis basis_of(const SourceFile& file) {
  const auto deployment = read_deployment({file}, {}, catalogs());
  if (!deployment) ADD_FAILURE() << deployment.error().front().what << '\n' << file.text;
  Basis basis;
  if (deployment) std::tie(basis.stores, basis.stores_of_any_release) = std::tie(deployment->stores, deployment->stores_of_any_release);
  return basis;
}

// The labels of the steps. That of an uncertain step ends in '?', and that of a mere note in '.'.
std::string steps(const SourceFile& before, const SourceFile& after, const GateRules& rules = {}) {
  Transitions all;
  add_changes_of_stores(basis_of(before), basis_of(after), rules, all);
  std::string labels;
  for (const Transition& step : all)
    labels += (labels.empty() ? "" : "; ") + step.label + (step.is_uncertain ? "?" : step.confirmation.empty() ? "." : "");
  return labels;
}

std::string steps(const std::string& text, const std::string& from, const std::string& to) {
  EXPECT_THAT(text, testing::HasSubstr(from));
  return steps({"shop/a.yaml", text}, {"shop/a.yaml", replace_all_copy(text, from, to)});
}

// A container of each product, whose data are in FOLDER.
struct Server {
  const char *image, *arguments, *variable;
};
constexpr Server servers[] = {{"camunda/zeebe:8.7.1", "", "ZEEBE_BROKER_DATA_DIRECTORY"},
                              {"etcd:v3.6.2", "--data-dir=FOLDER", "UNUSED"},
                              {"apache/kafka:4.0.0", "", "KAFKA_LOG_DIRS"},
                              {"redpanda:v24.2.1", "start", "REDPANDA_DATA_DIRECTORY"},
                              {"nats:2.14.1", "-js, -sd, FOLDER", "UNUSED"},
                              {"rabbitmq:4.1", "", "RABBITMQ_MNESIA_BASE"},
                              {"consul:1.19", "agent, -server, -data-dir=FOLDER", "UNUSED"},
                              {"cockroachdb/cockroach:v24.1.0", "start, --store=path=FOLDER", "UNUSED"},
                              {"pingcap/tikv:v8.5.0", "--data-dir, FOLDER", "UNUSED"},
                              {"nomad:1.9.0", "agent, -server, -data-dir=FOLDER", "UNUSED"},
                              {"vault:1.19.0", "server", "VAULT_RAFT_PATH"}};

// The data are in the folder `mount` + `below` of the container. `owner` is a namespace or a project.
struct Layout {
  std::string owner = "prod", volume = "data", kind = "gp3", sub_path, mount = "/store", below;

  auto place_of_data() const { return std::tuple(owner, volume, kind, (sub_path.empty() ? "" : '/' + sub_path) + below); }
};

Layout with_a_drawn_change(Layout layout, std::mt19937_64& random) {
  const auto one_of = [&](std::vector<std::string> choices) { return choices[random() % choices.size()]; };
  switch (random() % 8) {
    case 0: layout.owner = one_of({"prod", "test"}); break;
    case 1: layout.volume = one_of({"data", "log"}); break;
    case 2: layout.kind = one_of({"gp3", "ceph"}); break;
    case 3: layout.sub_path = one_of({"", "a", "b"}); break;
    case 4: layout.below = one_of({"", "/a", "/b"}); break;
    case 5: std::tie(layout.sub_path, layout.below) = random() % 2 == 0 ? std::tuple("a", "") : std::tuple("", "/a"); break;
    default: layout.mount = one_of({"/store", "/srv/x", "/var/lib/y"});
  }
  return layout;
}

std::string as_stateful_set(const Server& server, const Layout& at) {
  return replace_all_copy(fmt::format(R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: main, namespace: {}}}
spec:
  serviceName: peers
  selector: {{matchLabels: {{app: main, tier: back}}}}
  template: {{spec: {{containers: [{{image: "{}", args: [{}], env: [{{name: {}, value: FOLDER}}],
                                 volumeMounts: [{{name: {}, mountPath: {}, subPath: "{}"}}]}}]}}}}
  volumeClaimTemplates: [{{metadata: {{name: {}}}, spec: {{storageClassName: {}, resources: {{requests: {{storage: 9Gi}}}}}}}}]
)",
                                      at.owner, server.image, server.arguments, server.variable, at.volume, at.mount, at.sub_path, at.volume, at.kind),
                          "FOLDER", at.mount + at.below);
}

std::string as_service(const Server& server, const Layout& at) {
  return replace_all_copy(fmt::format(R"(name: {}
services:
  one:
    image: {}
    command: [{}]
    environment: {{{}: FOLDER}}
    volumes: [{{type: volume, source: {}, target: {}, volume: {{subpath: "{}"}}}}]
volumes: {{{}: {{driver: {}}}}}
)",
                                      at.owner, server.image, server.arguments, server.variable, at.volume, at.mount, at.sub_path, at.volume, at.kind),
                          "FOLDER", at.mount + at.below);
}

TEST(StoreSteps, AreNamedExactlyIfTheDataOfAProductAreElsewhere) {
  std::mt19937_64 random(testing_worlds::test_seed());
  for (const Server& server : servers)
    for (const auto write : {as_stateful_set, as_service}) {
      Layout before;
      for (int draw = 0; draw < testing_worlds::sample_size(40); ++draw) {
        const Layout after = with_a_drawn_change(before, random);
        const std::string was = write(server, before), is = write(server, after), found = steps({"a.yaml", was}, {"a.yaml", is});
        EXPECT_EQ(found.empty(), before.place_of_data() == after.place_of_data()) << found << '\n' << was << is;
        EXPECT_THAT(found, testing::Not(testing::ContainsRegex("[?.]")));
        before = after;
      }
    }
}

TEST(StoreSteps, TheMountStandsForAFolderThatOnlyTheImageKnows) {
  const std::string set = as_stateful_set({"bitnami/etcd:3.5.9", "--debug", "UNUSED"}, {});
  EXPECT_EQ(steps(set, "mountPath: /store", "mountPath: /store/"), "");
  EXPECT_EQ(steps(set, "bitnami/", "bitnamilegacy/"), "");
  EXPECT_EQ(steps(set, "mountPath: /store", "mountPath: /srv"), "Another data folder");
  EXPECT_EQ(steps(set, "subPath: \"\"", "subPath: a"), "Another data folder");
  EXPECT_EQ(steps(set, "{name: data, mountPath: /store, subPath: \"\"}", ""), "Volumes no longer used");
  EXPECT_EQ(steps(set, "bitnami/", "quay.io/coreos/"), "Another data folder?");
  EXPECT_EQ(steps(set, "--debug", "--data-dir=/store"), "Another data folder?");
}

TEST(StoreSteps, AMountInsideOfTheFolderMayHideTheDataOfAnyProduct) {
  for (const Server& server : servers) {
    const std::string set = as_stateful_set(server, {}), service = as_service(server, {});
    EXPECT_EQ(steps(set, "volumeMounts: [", "volumeMounts: [{name: t, mountPath: /store/log}, "), "Another data folder?") << server.image;
    EXPECT_EQ(steps(set, "volumeMounts: [", "volumeMounts: [{name: t, mountPath: /stores}, "), "") << server.image;
    EXPECT_EQ(steps(service, "    volumes:", "    tmpfs: [/store/log]\n    volumes:"), "Another data folder?") << server.image;
  }
}

TEST(StoreSteps, TheFolderOfEtcdsLogAndTheWorkingDirectoryCount) {
  const std::string set = as_stateful_set({"etcd:v3.6.2", "--data-dir=FOLDER, --wal-dir=FOLDER/wal", "UNUSED"}, {});
  EXPECT_EQ(steps(set, "/store", "/srv"), "");
  EXPECT_EQ(steps(set, "/store/wal", "/store/log"), "Another data folder");
  EXPECT_EQ(steps(set, "/store/wal", "/wal"), "Another data folder");
  EXPECT_EQ(steps(set, ", --wal-dir=/store/wal", ""), "Another data folder?");
  EXPECT_EQ(steps(set, "args:", "workingDir: /srv, args:"), "") << "all paths are absolute";
  EXPECT_EQ(steps(as_stateful_set({"etcd:v3.6.2", "--debug", "UNUSED"}, {}), "args:", "workingDir: /srv, args:"), "Another data folder?");
}

TEST(StoreSteps, MembersCannotSwapTheirVolumes) {
  const auto file = [](const char* first, const char* second) {
    const auto member = [](const char* name, const char* volume) {
      return fmt::format("  {}: {{image: 'etcd:v3.6.2', volumes: ['{}:/data'], command: 'etcd --data-dir /data --initial-cluster {}'}}\n", name,
                         volume, "a=http://a:2380,b=http://b:2380");
    };
    return SourceFile{"shop/a.yaml", "services:\n" + member("a", first) + member("b", second)};
  };
  EXPECT_EQ(steps(file("./one", "two"), file("./one/", "two")), "");
  EXPECT_EQ(steps(file("./one", "two"), file("two", "./one")), "Members on other volumes");
}

TEST(StoreSteps, EachImageOfCamundaHasItsOwnFolder) {
  const std::string file = "services: {one: {image: 'camunda/zeebe:8.7.1', volumes: ['log:/usr/local/zeebe/data']}}";
  EXPECT_EQ(steps(file, "/zeebe", "/camunda"), "");
  EXPECT_EQ(steps(file, "/zeebe:", "/camunda:"), "Volumes no longer used");
  EXPECT_EQ(steps(file, "local/zeebe", "local/camunda"), "Volumes no longer used");
}

TEST(StoreSteps, ASettingMovesTheFolderOfCamunda) {
  const std::string values = "orchestration: {clusterSize: '3', env: [{name: TZ, value: /usr/local/camunda/data}]}";
  EXPECT_EQ(steps(values, "TZ", "ZEEBE_BROKER_DATA_DIRECTORY"), "");
  EXPECT_EQ(steps(values, "TZ, value: /usr/local/camunda/data", "ZEEBE_BROKER_DATA_DIRECTORY, value: data/log"), "Another data folder");
  EXPECT_EQ(steps("zeebe: {broker: {cluster: {clusterSize: 3}, data: {directory: /srv/a}}}", "/srv/a", "/srv/b"), "Another data folder");
}

TEST(StoreSteps, UpTo87TheExportersPrefixNamesTheIndices) {
  const std::string values = "zeebe: {clusterSize: '3'}\nglobal: {elasticsearch: {prefix: zeebe-record}}";
  EXPECT_EQ(steps(values, "zeebe-record", "other"), "Other indices or tables");
  EXPECT_EQ(steps(values, "prefix: zeebe-record", ""), "");
}

TEST(StoreSteps, ComposeNamesVolumesAfterTheProject) {
  const std::string file = "services: {one: {image: 'nats:2.14.1', command: -js -sd /bus, volumes: ['log:/bus']}}\nvolumes: {log: {}}\n";
  EXPECT_EQ(steps(file, "services", "name: shop\nservices"), "");
  EXPECT_EQ(steps(file, "services", "name: other\nservices"), "Renamed volumes");
  EXPECT_EQ(steps(file, "log: {}", "log: {name: shop_log, external: true}"), "");
  EXPECT_EQ(steps(file, "log: {}", "log: {external: true}"), "Renamed volumes");
  EXPECT_EQ(steps(file, "{one:", "{two:"), "");
  EXPECT_EQ(steps(file, "'log:", "'./log:"), "Renamed volumes");
  const std::string bound = replace_all_copy(file, "'log:", "'./log:");
  EXPECT_EQ(steps(bound, "'./log:/bus'", "{type: bind, source: '${PWD}/log/', target: /bus}"), "");
  EXPECT_EQ(steps(bound, "./log", "./other"), "Renamed volumes");
  for (const std::string& text : {file, bound}) {
    EXPECT_EQ(steps({"old/a.yaml", text}, {"new/a.yaml", text}), "");
    EXPECT_EQ(steps({"old/a.yaml", text}, {"new/a.yaml", text}, {.tolerances = {}, .has_real_paths = true}), "Renamed volumes");
  }
}

TEST(StoreSteps, TheSecondaryStorageOfComposeHasVolumesToo) {
  const std::string file = R"(services:
  one: {image: 'camunda/camunda:8.9.1', volumes: ['log:/usr/local/camunda/data']}
  search: {image: 'elasticsearch:8.19.0', volumes: ['index:/usr/share/elasticsearch/data']}
)";
  EXPECT_EQ(steps(file, "index:", "other:"), "Other volumes of the storage");
  EXPECT_EQ(steps(file, "elasticsearch/data", "data"), "Another folder of the storage");
  EXPECT_EQ(steps(file, "8.19.0", "8.17.2"), "Downgrade of the storage");
  EXPECT_EQ(steps(file, "8.19.0", "9.0.1"), "");
}

TEST(StoreSteps, RabbitMQKeepsItsDataUnderTheNameOfTheNode) {
  const std::string file = "services: {one: {image: 'rabbitmq:4.1', hostname: first, volumes: ['log:/var/lib/rabbitmq']}}";
  EXPECT_EQ(steps(file, "first", "second"), "Data under another node name");
  EXPECT_EQ(steps(file, "hostname", "container_name"), "Data under another node name");
  EXPECT_EQ(steps(file, "hostname: first", "environment: {RABBITMQ_NODENAME: rabbit@first}"), "");
}

TEST(StoreSteps, AClusterOfNatsDoesNotTakeOverASingleServer) {
  EXPECT_EQ(steps(as_stateful_set(servers[4], {}), "serviceName", "replicas: 3\n  serviceName"), "Another clustering mode");
  EXPECT_EQ(steps(as_stateful_set(servers[1], {}), "serviceName", "replicas: 3\n  serviceName"), "");
}

TEST(StoreSteps, AClaimMayBeBoundToAnotherVolume) {
  const std::string files =
      as_stateful_set(servers[1], {}) +
      "---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: first}, spec: {storageClassName: gp3, local: {path: /mnt/a}}}";
  EXPECT_EQ(steps(files, "/mnt/a", "/mnt/b"), "Members on other volumes");
  EXPECT_EQ(steps(files, "name: first", "name: second"), "");
}

TEST(StoreSteps, KubernetesRefusesToChangeSomeFields) {
  const std::string set = as_stateful_set(servers[1], {});
  EXPECT_EQ(steps(set, "peers", "others"), "Changed serviceName");
  EXPECT_EQ(steps(set, "tier: back", "tier: front"), "Changed selector");
  EXPECT_EQ(steps(set, "app: main, tier: back", "tier: 'back', app: main"), "");
  EXPECT_EQ(steps(set, "serviceName", "podManagementPolicy: Parallel\n  serviceName"), "Changed podManagementPolicy");
  EXPECT_EQ(steps(set, "serviceName", "podManagementPolicy: OrderedReady\n  serviceName"), "");
  EXPECT_EQ(steps(set, "storageClassName", "accessModes: [ReadWriteOncePod], storageClassName"), "Changed volumeClaimTemplates");
  EXPECT_EQ(steps(set, "storageClassName", "volumeMode: Filesystem, storageClassName"), "");
  EXPECT_EQ(steps(set, "9Gi}}}}", "9Gi}}}}, {metadata: {name: more}}"), "Changed volumeClaimTemplates.");
  EXPECT_EQ(steps(set, "serviceName", "ordinals: {start: 3}\n  serviceName"), "Renamed volumes");
  EXPECT_EQ(steps(set, ", namespace: prod", ""), "Namespace.");
}

TEST(StoreSteps, ValuesOfTheChartChangeThoseFieldsToo) {
  const std::string values = "orchestration: {clusterSize: '3'}\n";
  EXPECT_EQ(steps(values, "orchestration", "global: {labels: {team: a}}\norchestration"), "Changed selector");
  EXPECT_EQ(steps(values, "orchestration", "global: {labels: {app: camunda-platform}, commonLabels: {team: a}}\norchestration"), "");
  EXPECT_EQ(steps(values, "clusterSize", "pvcAnnotations: {team: a}, clusterSize"), "Changed volumeClaimTemplates");
  EXPECT_EQ(steps(values, "clusterSize", "pvcAccessModes: [ReadWriteOnce], clusterSize"), "");
}

TEST(StoreSteps, OperatorsNameTheirClaims) {
  const auto resource = [](const char* version, const char* kind, const char* spec) {
    return fmt::format("---\n{{apiVersion: {}/v1, kind: {}, metadata: {{name: main, labels: {{strimzi.io/cluster: log}}}}, spec: {}}}\n", version, kind, spec);
  };
  const std::string redpanda = resource("cluster.redpanda.com", "Redpanda", "{clusterSpec: {fullnameOverride: main}}");
  EXPECT_EQ(steps(redpanda, "fullnameOverride: main", ""), "");
  EXPECT_EQ(steps(redpanda, "Override: main", "Override: other"), "Renamed volumes");
  const std::string queues = resource("rabbitmq.com", "RabbitmqCluster", R"({override: {statefulSet: {spec: {template: {spec: {containers: [
    {name: rabbitmq, volumeMounts: [{name: persistence, mountPath: /var/lib/rabbitmq/mnesia/}]}]}}}}}})");
  EXPECT_EQ(steps(queues, "mnesia/", "mnesia/, subPath: a"), "Another data folder");
  const std::string keys =
      resource("etcd.improbable.io", "EtcdCluster", "{replicas: 3, storage: {volumeClaimTemplate: {spec: {storageClassName: a}}}}");
  EXPECT_EQ(steps(keys, "improbable", "aenix"), "Renamed volumes");
  const std::string controllers = resource("kafka.strimzi.io", "KafkaNodePool", "{roles: [controller], storage: {type: persistent-claim, size: 9Gi}}");
  const std::string brokers = resource("kafka.strimzi.io", "KafkaNodePool", R"({replicas: 4, roles: [broker], storage: {type: jbod, volumes: [
    {id: 0, type: persistent-claim, size: 9Gi}, {id: 1, type: persistent-claim, size: 9Gi}]}})");
  const std::string kafka = controllers + replace_all_copy(brokers, "name: main", "name: topics");
  EXPECT_EQ(steps(kafka, "topics", "other"), "Renamed volumes");
  EXPECT_EQ(steps(kafka, "id: 1", "id: 2"), "Renamed volumes");
  EXPECT_EQ(steps(kafka, "id: 1", "id: 1, class: gp3"), "Another storage class");
  EXPECT_EQ(steps(kafka, "replicas: 4", "replicas: 3"), "Volumes no longer used");
  EXPECT_EQ(steps(kafka, "replicas: 4", "replicas: 5"), "");
}

TEST(StoreSteps, EachToolNamesItsKubernetesCluster) {
  const std::string moved = "Another Kubernetes cluster", own = "server: 'https://kubernetes.default.svc'";
  const std::string argo = "{kind: Application, metadata: {name: a}, spec: {source: {chart: camunda-platform}, destination: {" + own + "}}}";
  EXPECT_EQ(steps(argo, own, "server: 'https://other.example'"), moved);
  EXPECT_EQ(steps(argo, own, "name: in-cluster"), "");
  EXPECT_EQ(steps(argo, own, "name: other"), moved + '?');
  const std::string flux = "{kind: HelmRelease, metadata: {name: a}, spec: {chart: {spec: {chart: camunda-platform}}, interval: 1m}}";
  EXPECT_EQ(steps(flux, "interval: 1m", "kubeConfig: {secretRef: {name: other}}"), moved);
  EXPECT_EQ(steps({"a.yaml", argo}, {"a.yaml", flux}), "");
  const std::string helmfile = "helmDefaults: {kubeContext: east}\nreleases: [{name: a, chart: camunda/camunda-platform}]";
  EXPECT_EQ(steps(helmfile, "east", "west"), moved);
  EXPECT_EQ(steps(helmfile, "name: a", "name: a, kubeContext: east"), "");
  EXPECT_EQ(steps(helmfile, "kubeContext: east", ""), moved + '?');
  const std::string crossplane =
      "{kind: Release, metadata: {name: a}, spec: {forProvider: {chart: {name: camunda-platform}}, providerConfigRef: {name: east}}}";
  EXPECT_EQ(steps(crossplane, "east", "west"), moved);
  const std::string generated = R"({kind: ApplicationSet, metadata: {name: a}, spec: {generators: [{list: {elements: [{url: east}]}}],
    template: {metadata: {name: a}, spec: {source: {chart: camunda-platform}, destination: {server: '{{url}}'}}}}})";
  EXPECT_EQ(steps(generated, "east", "west"), moved + '?');
}

}  // namespace store_steps_test
}  // namespace nines::scenarios
