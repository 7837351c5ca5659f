#include "sim/server/examples.hpp"

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"

namespace nines::scenarios::serve {
namespace {

struct ExampleRow {
  const char *group = "", *name = "", *title = "";
};
constexpr ExampleRow example_rows[] = {
    {"Camunda: zones", "camunda-three-zones", "Three zones"},
    {"Camunda: zones", "camunda-three-zones-by-node", "Three zones, spread by node only"},
    {"Camunda: zones", "camunda-two-zones", "Two zones"},
    {"Camunda: zones", "camunda-two-zones-by-node", "Two zones, spread by node only"},
    {"Camunda: zones", "camunda-single-zone", "One zone"},
    {"Camunda: zones", "camunda-single-node", "One machine"},

    {"Camunda: brokers and replicas", "camunda-five-brokers", "Five brokers"},
    {"Camunda: brokers and replicas", "camunda-six-brokers", "Six brokers"},
    {"Camunda: brokers and replicas", "camunda-seven-brokers", "Seven brokers"},
    {"Camunda: brokers and replicas", "camunda-replication-one", "One replica"},
    {"Camunda: brokers and replicas", "camunda-replication-two", "Two replicas"},
    {"Camunda: brokers and replicas", "camunda-replication-five", "Five replicas"},

    {"Camunda: regions and recovery", "camunda-single-node-backups", "One machine with backups"},
    {"Camunda: regions and recovery", "camunda-backups-elsewhere", "Backups in another region"},
    {"Camunda: regions and recovery", "camunda-cold-standby", "Cold standby"},
    {"Camunda: regions and recovery", "camunda-two-regions", "Two regions without failover"},
    {"Camunda: regions and recovery", "camunda-two-regions-failover", "Two regions with failover"},
    {"Camunda: regions and recovery", "camunda-two-regions-storage", "Two regions with secondary storage"},
    {"Camunda: regions and recovery", "camunda-three-regions", "Three regions"},
    {"Camunda: regions and recovery", "camunda-three-regions-2-2-1", "Three regions, replicas 2-2-1"},

    {"Camunda: platforms", "camunda-eks", "Amazon EKS"},
    {"Camunda: platforms", "camunda-aks", "Azure AKS"},
    {"Camunda: platforms", "camunda-gke", "Google GKE"},
    {"Camunda: platforms", "camunda-openshift", "OpenShift"},
    {"Camunda: platforms", "camunda-vms", "Virtual machines"},
    {"Camunda: platforms", "camunda-bare-metal", "Own servers"},
    {"Camunda: platforms", "camunda-local", "A developer's machine"},

    {"Camunda: components", "camunda-one-program", "One program (8.9)"},
    {"Camunda: components", "camunda-separate-programs", "Separate services (8.7)"},
    {"Camunda: components", "camunda-connectors-and-optimize", "Connectors and Optimize"},
    {"Camunda: components", "camunda-storage-external", "Managed secondary storage"},
    {"Camunda: components", "camunda-storage-one-node", "Secondary storage on one node"},

    {"Camunda: login and management", "camunda-identity-bundled", "Bundled identity provider"},
    {"Camunda: login and management", "camunda-identity-external", "The company's identity provider"},
    {"Camunda: login and management", "camunda-identity-of-management", "Login through the management cluster"},
    {"Camunda: login and management", "camunda-management-one", "Management of one cluster"},
    {"Camunda: login and management", "camunda-management-three", "Management of three clusters"},
    {"Camunda: login and management", "camunda-management-external", "Management with the company's login"},

    {"Camunda: incidents", "camunda-grows", "A zone fails during scaling"},
    {"Camunda: incidents", "camunda-large-state-upgrade", "An upgrade with a large state"},
    {"Camunda: incidents", "camunda-march-2026", "Two zones are lost for good"},
    {"Camunda: incidents", "camunda-night-without-storage", "A night without Elasticsearch"},
    {"Camunda: incidents", "camunda-retries", "Retries near capacity"},

    {"Kafka and Redpanda", "kafka-three-zones", "Kafka in three zones"},
    {"Kafka and Redpanda", "kafka-two-sites", "Kafka at two sites"},
    {"Kafka and Redpanda", "kafka-follower-fetching", "Kafka with follower fetching"},
    {"Kafka and Redpanda", "kraft-three-zones", "KRaft controllers"},
    {"Kafka and Redpanda", "redpanda-three-zones", "Redpanda in three zones"},

    {"Other products", "etcd-three-zones", "etcd in three zones"},
    {"Other products", "etcd-five-nodes", "etcd with five members"},
    {"Other products", "consul-redundancy-zones", "Consul with redundancy zones"},
    {"Other products", "nats-three-zones", "NATS JetStream in three zones"},
    {"Other products", "rabbitmq-three-zones", "RabbitMQ in three zones"},
    {"Other products", "nuraft-two-sites", "NuRaft at two sites"},
    {"Other products", "nuraft-two-sites-witness", "NuRaft with a witness"},
};

std::string example_text(const std::string& name) { return library_file(name).value_or(SourceFile{}).text; }

std::string example_question(const std::string& name) {
  Node root = parse_yaml(example_text(name), name).value_or(Node{});
  return tree::text_at(tree::entry(&root, "metadata"), "question");
}

}  // namespace

std::vector<LibraryExample> library_examples() {
  std::vector<std::string> untitled = library_names();
  std::vector<LibraryExample> all;
  all.reserve(untitled.size());
  for (const ExampleRow& row : example_rows)
    if (std::erase(untitled, row.name) > 0) all.push_back({row.group, row.name, row.title, example_question(row.name)});
  for (const std::string& name : untitled) all.push_back({"More", name, name, example_question(name)});
  return all;
}

std::string library_name_of(const std::string& text) {
  for (const std::string& name : library_names())
    if (example_text(name) == text) return name;
  return {};
}

}  // namespace nines::scenarios::serve
