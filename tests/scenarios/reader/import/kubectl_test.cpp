#include "scenarios/reader/import/kubernetes/kubectl.hpp"

#include <cstdlib>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace kubectl_test {

using testing::HasSubstr;
using testing::Not;

SourceFile list(const std::string& name) { return {name, text_of(source_tree() / "tests/scenarios/reader/import/kubectl" / name)}; }

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
  return text;
}

// For each partition, the zones of its replicas in the simulated world. The primary replica comes first.
std::vector<std::vector<std::string>> zones_of_partitions(const Imported& imported) {
  const auto world = to_world(imported.scenario);
  std::vector<std::vector<std::string>> all;
  for (const auto& partition : world.clusters.at(0).partitions) {
    auto& zones = all.emplace_back();
    for (const auto& replica : partition)
      zones.push_back(world.topology.zones[world.topology.nodes[world.brokers[replica.broker.index()].node.index()].zone.index()].name);
  }
  return all;
}

TEST(ImportKubectl, FindsBrokersOnTheirZones) {
  const Imported imported = import_kubectl({list("nodes.json"), list("pods.json"), list("statefulsets.json")});
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "zeebe-8.7");
  EXPECT_EQ(cluster.brokers, 3);
  EXPECT_EQ(cluster.partitions, 3);
  EXPECT_EQ(cluster.replication, 3);
  EXPECT_EQ(cluster.spread, Spread::zone);
  EXPECT_EQ(cluster.placement, Placement::round_robin);
  EXPECT_DOUBLE_EQ(cluster.cpu_limit, 0.96);
  // camunda-zeebe-0 runs in zone c, camunda-zeebe-1 in a, and camunda-zeebe-2 in b.
  EXPECT_THAT(zones_of_partitions(imported).at(0), testing::ElementsAre("eu-west-1/eu-west-1c", "eu-west-1/eu-west-1a", "eu-west-1/eu-west-1b"));
  EXPECT_EQ(imported.scenario.topology.pools.at(0).disk.size_bytes, 64LL << 30);
  EXPECT_EQ(imported.scenario.topology.pools.at(0).disk.type, "gp2");
  EXPECT_THAT(imported.text, HasSubstr("secondaryStorage: {kind: elasticsearch, replicas: 1, nodePool: "));
  EXPECT_THAT(imported.text, HasSubstr("gateway: {replicas: 2}"));
  EXPECT_THAT(imported.text, HasSubstr("connectors: off"));
  EXPECT_THAT(imported.text, HasSubstr("identityProvider: off"));
  EXPECT_TRUE(cluster.has_services);
  EXPECT_THAT(imported.warnings, HasSubstr("Elasticsearch has only one node"));
  EXPECT_THAT(imported.warnings, Not(HasSubstr("the loss of the zone")));
}

TEST(ImportKubectl, DoesNotCareForTheOrderOfTheLists) {
  const Imported one = import_kubectl({list("nodes.json"), list("pods.json"), list("statefulsets.json")});
  const Imported other = import_kubectl({list("statefulsets.json"), list("pods.json"), list("nodes.json")});
  EXPECT_EQ(one.text.substr(one.text.find('\n')), other.text.substr(other.text.find('\n')));
}

// Zones a, b and c have 3, 2 and 1 of the six brokers, in an order that follows no spread rule.
TEST(ImportKubectl, PlacesPartitionsOneByOneWhereNoRuleSaysWhereBrokersAre) {
  const Imported imported = import_kubectl({list("skewed_nodes.json"), list("skewed_pods.json")});
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.placement, Placement::fixed);
  const std::vector<std::string> zone_of{"a", "b", "a", "c", "a", "b"};  // Indexed by Zeebe's broker number.
  const auto zones = zones_of_partitions(imported);
  ASSERT_EQ(zones.size(), 6u);
  for (std::size_t p = 0; p < 6; ++p)
    for (std::size_t r = 0; r < 3; ++r) EXPECT_EQ(zones[p][r], "eu-west-1/eu-west-1" + zone_of[(p + r) % 6]) << "partition " << p + 1;
  EXPECT_THAT(imported.warnings, HasSubstr("the loss of the zone eu-west-1/eu-west-1a stops 3 of 6 partitions"));
  EXPECT_THAT(imported.text, HasSubstr("type: m6i.2xlarge"));
}

TEST(ImportKubectl, ReadsConfigurationsAndTwoRegions) {
  const Imported imported = import_kubectl({list("london.json"), list("paris.json")});
  const Cluster& cluster = imported.scenario.clusters.at(0);
  EXPECT_EQ(cluster.profile.name, "zeebe-8.9");
  EXPECT_EQ(cluster.brokers, 4);
  EXPECT_EQ(cluster.partitions, 4);
  EXPECT_EQ(cluster.replication, 4);
  EXPECT_EQ(cluster.spread, Spread::zone);
  EXPECT_THAT(imported.text, HasSubstr("# london.json:"));
  EXPECT_THAT(imported.warnings, HasSubstr("the loss of the region eu-west-2 stops 4 of 4 partitions"));
  EXPECT_THAT(import_kubectl({list("london.json")}).errors,
              HasSubstr("the cluster has 4 brokers, but the lists have 2 pods. Give the lists of its other regions as well"));
}

TEST(ImportKubectl, OfOneMachineWithoutLabelsSaysWhatIsMissing) {
  const Imported imported = import_kubectl({list("kind.json")});
  EXPECT_THAT(imported.warnings, HasSubstr("the pod 'camunda-zeebe-2' is not scheduled"));
  EXPECT_THAT(imported.warnings, HasSubstr("without the label topology.kubernetes.io/zone"));
  EXPECT_THAT(imported.warnings, HasSubstr("1 node for 3 brokers"));
  EXPECT_THAT(imported.warnings, HasSubstr("all brokers run in the zone unlabelled/unlabelled"));
  EXPECT_THAT(import_kubectl({list("kind.json")}, {.regions = {"here"}}).text, HasSubstr("{name: here, zones: [unlabelled]}"));
}

TEST(ImportKubectl, KeepsBrokersTogetherThatShareANode) {
  const SourceFile pods = list("pods.json");
  // First, broker 0 runs in zone c, and brokers 1 and 2 share a node in zone a. Then six brokers run on three nodes, two on each.
  const Imported uneven = import_kubectl({list("nodes.json"), {"pods.json", replaced(pods.text, "ip-10-0-4-1", "ip-10-0-0-1")}});
  EXPECT_THAT(uneven.warnings, HasSubstr("some nodes run more brokers than others"));
  std::string six = list("skewed_pods.json").text;
  for (const auto& [from, to] : {std::pair("node-0\"", "node-2\""), std::pair("node-1\"", "node-3\""), std::pair("node-4\"", "node-5\"")})
    six = replaced(six, from, to);
  const Imported even = import_kubectl({list("skewed_nodes.json"), {"pods.json", six}});
  EXPECT_THAT(even.warnings, Not(HasSubstr("some nodes run more brokers")));
  const auto world = to_world(even.scenario);
  std::map<std::size_t, int> brokers_on;
  for (const auto& broker : world.brokers) ++brokers_on[broker.node.index()];
  EXPECT_EQ(brokers_on.size(), 3u);
  for (const auto& [node, brokers] : brokers_on) EXPECT_EQ(brokers, 2);
}

std::string utf16(const std::string& text, bool little) {
  std::string out = little ? "\xFF\xFE" : "\xFE\xFF";
  for (const char c : text) out += little ? std::string{c, '\0'} : std::string{'\0', c};
  return out;
}

// The three files as one, as `>>` of a shell writes them.
TEST(ImportKubectl, ReadsSeveralListsOfOneFile) {
  const std::string nodes = list("nodes.json").text, pods = list("pods.json").text, sets = list("statefulsets.json").text;
  const Imported expected = import_kubectl({list("nodes.json"), list("pods.json"), list("statefulsets.json")});
  const auto values_of = [](const Imported& imported) {  // Without the comments, which name the files.
    std::string values;
    std::istringstream lines(imported.text);
    for (std::string line; std::getline(lines, line);)
      values += line.substr(0, line.find(" #")).substr(0, line.starts_with('#') ? 0 : line.size()) + '\n';
    return std::regex_replace(values, std::regex(" +\n"), "\n");
  };
  const std::string appended = nodes + pods + sets, separated = "---\n" + nodes + "\n---\n" + pods + "---\n" + sets;
  for (const std::string& text :
       {appended, separated, "\xEF\xBB\xBF" + appended, utf16(appended, true), utf16(separated, false), utf16(nodes, true) + utf16(pods + sets, true)}) {
    const Imported imported = import_kubectl({{"all.json", text}});
    EXPECT_EQ(imported.errors, "");
    EXPECT_EQ(values_of(imported), values_of(expected));
  }
}

const std::string yaml_node =
    "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Node\n  metadata:\n    name: n1\n    labels: {topology.kubernetes.io/zone: ZONE}\n  spec: "
    "{providerID: 'PROVIDER'}\nkind: List\n";
const std::string yaml_pod =
    "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Pod\n  metadata: {name: zeebe-0, namespace: c, labels: {app.kubernetes.io/component: "
    "zeebe-broker}}\n"
    "  spec:\n    nodeName: n1\n    nodeSelector: {node.kubernetes.io/instance-type: TYPE}\n    containers: [{image: 'camunda/zeebe:8.7.3'}]\nkind: "
    "List\n";

TEST(ImportKubectl, TakesRegionAndMachineFromWhatTheListsSay) {
  const auto import = [](const std::string& zone, const std::string& provider, const std::string& type) {
    return import_kubectl({{"all.yaml", replaced(replaced(yaml_node, "ZONE", zone), "PROVIDER", provider) + replaced(yaml_pod, "TYPE", type)}});
  };
  const Imported aws = import("''", "aws:///eu-central-1a/i-0123", "m6i.xlarge");
  EXPECT_THAT(aws.text, HasSubstr("{prices: aws}"));
  EXPECT_THAT(aws.text, HasSubstr("{name: eu-central-1, zones: [eu-central-1a]}"));
  const Imported google = import("europe-west1-b", "gce://project/europe-west1-b/node-1", "n2-standard-4");
  EXPECT_THAT(google.text, HasSubstr("{prices: gcp}"));
  EXPECT_THAT(google.text, HasSubstr("{name: europe-west1, zones: [europe-west1-b]}"));
  const Imported azure = import("westeurope-1", "azure:///subscriptions/0", "Standard_D4s_v5");
  EXPECT_THAT(azure.text, HasSubstr("{prices: azure}"));
  EXPECT_THAT(azure.text, HasSubstr("{name: westeurope, zones: [westeurope-1]}"));
  const Imported none = import("''", "k3s://box-1", "k3s");
  EXPECT_THAT(none.warnings,
              HasSubstr("the nodes have no label with their machine type and region, so the scenario has no prices; to get prices, add for "
                        "example --machine m6i.xlarge --region eu-central-1"));
}

// A NodeList from `kubectl get --raw` does not repeat the kind for each item.
TEST(ImportKubectl, ReadsListsOfOneKind) {
  const std::string nodes = R"({"kind": "NodeList", "items": [{"metadata": {"name": "n1", "labels": {"topology.kubernetes.io/zone": "eu-central-1a"}}}]})";
  const Imported imported =
      import_kubectl({{"nodes.json", nodes}, {"pods.yaml", replaced(replaced(yaml_pod, "  kind: Pod\n", ""), "kind: List", "kind: PodList")}});
  EXPECT_EQ(imported.errors, "");
  EXPECT_EQ(imported.scenario.clusters.at(0).brokers, 1);
}

TEST(ImportKubectl, CountsControlPlanesThatRunBrokers) {
  const std::string text =
      replaced(list("nodes.json").text, "\"kubernetes.io/hostname\"", "\"node-role.kubernetes.io/control-plane\": \"\", \"kubernetes.io/hostname\"");
  ASSERT_NE(text, list("nodes.json").text);
  const Imported imported = import_kubectl({{"nodes.json", text}, list("pods.json")});
  EXPECT_THAT(imported.warnings, Not(HasSubstr("one node failure stops several")));
}

TEST(ImportKubectl, ReadsTheDiskFromTheStorageClass) {
  const std::string claim =
      "---\nkind: PersistentVolumeClaim\nmetadata: {name: data-zeebe-0, namespace: c}\nspec: {storageClassName: fast}\nstatus: {capacity: {storage: "
      "128Gi}}\n"
      "---\nkind: StorageClass\nmetadata: {name: fast}\nparameters: {type: PARAMETER}\n";
  const auto disk = [&](const std::string& parameter) {
    const Imported imported = import_kubectl({{"all.yaml", yaml_node + yaml_pod + replaced(claim, "PARAMETER", parameter)}});
    EXPECT_EQ(imported.errors, "");
    return imported.scenario.topology.pools.at(0).disk;
  };
  EXPECT_EQ(disk("pd-ssd").type, "pd-ssd");
  EXPECT_EQ(disk("Premium_LRS").type, "premium-ssd");
  EXPECT_EQ(disk("PremiumV2_LRS").type, "premium-ssd-v2");
  EXPECT_EQ(disk("pd-balanced").type, "pd-balanced");
  EXPECT_EQ(disk("gp2").type, "gp2");
  EXPECT_EQ(disk("gp2").size_bytes, 128LL << 30);
}

TEST(ImportKubectl, TakesTheVersionFromATagWithADigestAndTheDiskFromTheVolume) {
  const std::string text =
      "kind: List\napiVersion: v1\nitems:\n"
      "- {kind: Node, metadata: {name: n0, labels: {topology.kubernetes.io/region: eu-central-1, topology.kubernetes.io/zone: eu-central-1a}}}\n"
      "- kind: Pod\n  metadata: {name: zeebe-0, namespace: c, labels: {app.kubernetes.io/component: zeebe-broker}}\n  spec:\n    nodeName: n0\n"
      "    containers:\n    - name: zeebe\n      image: camunda/zeebe:8.6.5@sha256:0123\n"
      "      env: [{name: ZEEBE_BROKER_CLUSTER_CLUSTERSIZE, value: \"1\"}]\n"
      "      volumeMounts: [{name: data, mountPath: /usr/local/zeebe/data}]\n    volumes: [{name: data, emptyDir: {}}]\n";
  const Imported own = import_kubectl({{"all.yaml", text}});
  EXPECT_EQ(own.scenario.clusters.at(0).profile.name, "zeebe-8.6");
  EXPECT_EQ(own.scenario.topology.pools.at(0).disk.type, "local-nvme");
  const Imported memory = import_kubectl({{"all.yaml", replaced(text, "emptyDir: {}", "emptyDir: {medium: Memory}")}});
  EXPECT_EQ(memory.scenario.topology.pools.at(0).disk.type, "memory");
}

TEST(ImportKubectl, ReadsTheCompression) {
  const std::string text =
      "kind: List\napiVersion: v1\nitems:\n"
      "- {kind: Node, metadata: {name: n0, labels: {topology.kubernetes.io/region: eu-central-1, topology.kubernetes.io/zone: eu-central-1a}}}\n"
      "- kind: Pod\n  metadata: {name: zeebe-0, namespace: c, labels: {app.kubernetes.io/component: zeebe-broker}}\n  spec:\n    nodeName: n0\n"
      "    containers: [{name: zeebe, image: 'camunda/zeebe:8.6.5', env: [{name: ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION, value: GZIP}]}]\n";
  EXPECT_EQ(import_kubectl({{"all.yaml", text}}).scenario.clusters.at(0).compression, Compression::gzip);
  EXPECT_EQ(import_kubectl({{"all.yaml", replaced(text, "GZIP", "NONE")}}).scenario.clusters.at(0).compression, Compression::none);
}

TEST(ImportKubectl, AssumesTheChartsNumbersWhereNothingSaysThem) {
  const Imported imported =
      import_kubectl({list("nodes.json"), {"pods.json", replaced(list("pods.json").text, "ZEEBE_BROKER_CLUSTER_PART", "OTHER_")}});
  EXPECT_EQ(imported.scenario.clusters.at(0).partitions, 3);
  EXPECT_THAT(imported.warnings, HasSubstr("do not set the number of partitions, so the scenario assumes 3"));
}

TEST(ImportKubectl, IsRefusedWithEveryErrorAtItsPlace) {
  const auto pods = [](const std::string& from, const std::string& to) {
    return import_kubectl({list("nodes.json"), {"pods.json", replaced(list("pods.json").text, from, to)}}).errors;
  };
  EXPECT_EQ(import_kubectl({{"a.json", ""}}).errors, "a.json:0:0: the file is empty; create it with 'kubectl get nodes -o json'\n");
  EXPECT_THAT(import_kubectl({{"a.json", "{\"items\": []}"}}).errors,
              HasSubstr("a.json:1:1: 'kind' is missing, so this is not the output of 'kubectl get ... -o json'"));
  EXPECT_THAT(import_kubectl({{"a.json", "{\"kind\": \"List\", \"items\": [}"}}).errors, HasSubstr("a.json:1:28"));
  EXPECT_THAT(import_kubectl({list("pods.json")}).errors, HasSubstr("no nodes"));
  EXPECT_THAT(import_kubectl({list("nodes.json")}).errors, HasSubstr("none of 0 pods is a Zeebe broker"));
  EXPECT_THAT(import_kubectl({list("nodes.json"), list("nodes.json"), list("pods.json")}).errors, HasSubstr("is listed twice"));
  EXPECT_THAT(pods("ip-10-0-4-1.ec2", "elsewhere"), HasSubstr("pods.json:"));
  EXPECT_THAT(pods("ip-10-0-4-1.ec2", "elsewhere"), HasSubstr("which is in no list of nodes"));
  EXPECT_THAT(pods("camunda-zeebe-1\"", "camunda-zeebe-7\""), HasSubstr("the pod camunda/camunda-zeebe-1 is missing"));
  EXPECT_THAT(pods("camunda-zeebe-1\"", "camunda-zeebe\""), HasSubstr("is not named like the pods of a StatefulSet"));
  EXPECT_THAT(pods("\"value\": \"3\"", "\"value\": \"three\""), HasSubstr("expected a whole number from 1 to 2000, not 'three'"));
  EXPECT_THAT(pods("960m", "fast"), HasSubstr("resources.limits.cpu: expected a quantity"));
  EXPECT_THAT(pods("\"value\": \"3\"", "\"value\": \"4\""), HasSubstr("the cluster has 4 brokers, but the lists have 3 pods"));
}

// Compares the complete text of an import. `NINES_GOLDEN=1 tests_scenarios --gtest_filter='*AsAWholeReads*'` writes the expected text again.
TEST(ImportKubectl, AsAWholeReadsAsTheGoldenText) {
  const Imported imported = import_kubectl({list("skewed_nodes.json"), list("skewed_pods.json")});
  const auto path = source_tree() / "tests/scenarios/reader/import/golden/kubectl.txt";
  const std::string now = imported.warnings + '\n' + imported.text;
  if (std::getenv("NINES_GOLDEN") != nullptr) std::ofstream(path) << now;
  EXPECT_EQ(text_of(path), now);
}

}  // namespace kubectl_test
}  // namespace nines::scenarios
