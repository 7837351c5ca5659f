#include "scenarios/import/broker_settings.hpp"
#include "scenarios/import/probe.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// A setting of the cluster, with all the names that different versions use for it.
struct BrokerSetting {
  const char* what;
  int most;                                         // Of a setting that is a number.
  std::array<const char*, 4> variables;             // Environment variables.
  std::array<std::array<const char*, 4>, 3> paths;  // Paths in application.yaml; a shorter path ends with a null pointer.
};
constexpr BrokerSetting size{"clusterSize",
                             2000,
                             {"ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", "CAMUNDA_CLUSTER_SIZE", nullptr, nullptr},
                             {{{"camunda", "cluster", "size", nullptr}, {"zeebe", "broker", "cluster", "clusterSize"}, {nullptr, nullptr, nullptr, nullptr}}}};
constexpr BrokerSetting partitions{"partitions",
                                   20'000,
                                   {"ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", "CAMUNDA_CLUSTER_PARTITIONCOUNT", "CAMUNDA_CLUSTER_PARTITION_COUNT", nullptr},
                                   {{{"camunda", "cluster", "partition-count", nullptr},
                                     {"camunda", "cluster", "partitionCount", nullptr},
                                     {"zeebe", "broker", "cluster", "partitionsCount"}}}};
constexpr BrokerSetting replication_setting{
    "replication",
    15,
    {"ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", "CAMUNDA_CLUSTER_REPLICATIONFACTOR", "CAMUNDA_CLUSTER_REPLICATION_FACTOR", nullptr},
    {{{"camunda", "cluster", "replication-factor", nullptr},
      {"camunda", "cluster", "replicationFactor", nullptr},
      {"zeebe", "broker", "cluster", "replicationFactor"}}}};
constexpr BrokerSetting compression_setting{
    "compression",
    0,
    {"ZEEBE_BROKER_CLUSTER_MESSAGECOMPRESSION", "CAMUNDA_CLUSTER_COMPRESSIONALGORITHM", "CAMUNDA_CLUSTER_COMPRESSION_ALGORITHM", nullptr},
    {{{"camunda", "cluster", "compression-algorithm", nullptr},
      {"camunda", "cluster", "compressionAlgorithm", nullptr},
      {"zeebe", "broker", "cluster", "messageCompression"}}}};

std::string origin(const Node& node, const std::string& name) {
  return basename_of(node.place.file) + ':' + std::to_string(node.place.line) + ' ' + name;
}

// The value of a setting, and the name under which it was found.
struct FoundSetting {
  Node value;
  std::string name;
};

std::optional<FoundSetting> from_container(const Node& container, const BrokerSetting& setting) {
  const Node* env = container.find("env");
  if (env == nullptr) return std::nullopt;
  for (const Node& variable : env->items)
    for (const char* name : setting.variables) {
      const Node* value = variable.find("value");
      if (name != nullptr && value != nullptr && text_below(variable, {"name"}) == name) return FoundSetting{*value, name};
    }
  return std::nullopt;
}

// Reads a setting from an application.yaml inside a configuration map. Errors name the place of that text in the kubectl output.
std::optional<FoundSetting> from_configuration(const Node& text, const std::string& key, const BrokerSetting& setting) {
  const auto root = read_list(SourceFile{text.place.file, text.text});
  if (!root) return std::nullopt;  // Not YAML, so it belongs to another program.
  for (const auto& path : setting.paths) {
    const Node* at = path.front() == nullptr ? nullptr : &*root;
    std::string name;
    for (const char* level : path) {
      if (at == nullptr || level == nullptr) break;
      at = at->find(level);
      name += (name.empty() ? "" : ".") + std::string(level);
    }
    if (at == nullptr || at->kind != Node::Kind::scalar) continue;
    FoundSetting found{*at, harmless(key) + ' ' + name};
    found.value.place = text.place;
    return found;
  }
  return std::nullopt;
}

bool is_in_namespace_of_brokers(const Node& item, const Lists& lists) {
  const std::string in = text_below(item, {"metadata", "namespace"});
  return std::any_of(lists.brokers.begin(), lists.brokers.end(), [&](const BrokerPod& pod) { return pod.in == in; });
}

const Node* set_of(const Lists& lists) {
  for (const Node* set : lists.sets)
    for (const auto& pod : lists.brokers)
      if (text_below(*set, {"metadata", "name"}) == pod.set && text_below(*set, {"metadata", "namespace"}) == pod.in) return set;
  return nullptr;
}

// Looks in the pods, then in their statefulset, then in the configuration maps. An empty value does not count.
std::optional<FoundSetting> find_setting(const Lists& lists, const BrokerSetting& setting) {
  const auto counts = [](const std::optional<FoundSetting>& found) {
    return found && (found->value.kind != Node::Kind::scalar || !found->value.text.empty());
  };
  for (const auto& pod : lists.brokers)
    if (auto found = from_container(*pod.container, setting); counts(found)) return found;
  const Node* set = set_of(lists);
  const Node* containers = set == nullptr ? nullptr : below(*set, {"spec", "template", "spec", "containers"});
  if (containers != nullptr)
    for (const Node& container : containers->items)
      if (auto found = from_container(container, setting); counts(found)) return found;
  for (const Node* configuration : lists.configurations) {
    const Node* data = configuration->find("data");
    if (data == nullptr || !is_in_namespace_of_brokers(*configuration, lists)) continue;
    for (const auto& entry : data->entries)
      if (entry.value.kind == Node::Kind::scalar && entry.value.text.find("cluster:") != std::string::npos)
        if (auto found = from_configuration(entry.value, entry.key, setting); counts(found)) return found;
  }
  return std::nullopt;
}

Result<void> read_number(const Lists& lists, const BrokerSetting& setting, Said<int>& out) {
  const auto found = find_setting(lists, setting);
  if (!found) return {};
  const auto& [node, name] = *found;
  const auto value = node.kind == Node::Kind::scalar ? read_whole(node.text) : std::nullopt;
  if (!value || *value < 1 || *value > setting.most)
    return fail(node.place, name + ": expected a whole number from 1 to " + std::to_string(setting.most) + ", not '" + harmless(node.text) + "'");
  out = {static_cast<int>(*value), origin(node, name), node.place, true};
  return {};
}

void assume(const char* what, Said<int>& out, Deployment& deployment, int brokers) {
  if (!out.how.empty()) return;
  out.value = std::min(3, brokers);
  out.how = "assumed: the chart's default";
  deployment.warnings.push_back({{},
                                 std::string("no variable of the pods and no configuration says the ") + what + ": taken for " + std::to_string(out.value) +
                                     "; since Camunda 8.8 they stand in a configuration: add what 'kubectl get configmaps -o json' prints"});
}

// Takes the version from an image name: "camunda/zeebe:8.5.25" gives 8.5.
std::string version_of(std::string image) {
  image.resize(std::min(image.find('@'), image.size()));  // A digest may follow the tag.
  const std::size_t colon = image.find_last_of(':');
  if (colon == std::string::npos) return {};
  const std::string tag = image.substr(colon + (image.compare(colon + 1, 1, "v") == 0 ? 2 : 1));
  const std::size_t dot = tag.find('.');
  if (dot == std::string::npos) return {};
  return tag.substr(0, tag.find_first_not_of("0123456789", dot + 1));
}

void read_version(const Lists& lists, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  const Node* image = lists.brokers.front().container->find("image");
  const std::string version = image == nullptr ? std::string() : version_of(image->text);
  deployment.profile = {"camunda-8.9", "assumed: the image's tag tells no version that is known (--chart-version)"};
  if (!settings.chart_version.empty())
    deployment.profile = {"camunda-" + settings.chart_version, "--chart-version"};
  else if (!version.empty() && catalogs.profile("camunda-" + version) != nullptr)
    deployment.profile = {"camunda-" + version, origin(*image, "image " + harmless(image->text))};
}

// Counts the pods in the brokers' namespaces whose label has one of these values.
int count_pods(const Lists& lists, const char* label, std::initializer_list<std::string_view> values) {
  int count = 0;
  for (const Node* pod : lists.pods)
    if (is_in_namespace_of_brokers(*pod, lists))
      count += std::find(values.begin(), values.end(), text_below(*pod, {"metadata", "labels", label})) != values.end() ? 1 : 0;
  return std::min(count, 1000);
}

constexpr const char* name_label = "app.kubernetes.io/name";
constexpr const char* component_label = "app.kubernetes.io/component";

// Adds a component that the product runs as separate processes. It is switched off if no pod has its label.
void add_seen(const Lists& lists, const char* name, std::initializer_list<std::string_view> labels, Deployment& deployment, Belongs belongs = Belongs::cluster) {
  const int count = count_pods(lists, component_label, labels);
  deployment.components.push_back(
      {name,
       count > 0,
       {},
       count,
       (count > 0 ? "read: pods labelled " : "read: no pod is labelled ") + std::string(component_label) + ": " + std::string(*labels.begin()),
       {},
       belongs});
}

// Finds components by the labels that Camunda's chart gives to their pods.
void read_components(const Lists& lists, Deployment& deployment) {
  const int elasticsearch = count_pods(lists, name_label, {"elasticsearch"}), opensearch = count_pods(lists, name_label, {"opensearch"});
  const std::string kind = elasticsearch > 0 ? "elasticsearch" : opensearch > 0 ? "opensearch" : "";
  const int storage = elasticsearch > 0 ? elasticsearch : opensearch;
  if (storage > 0)
    deployment.components.push_back({"secondaryStorage", true, kind, storage, std::string("read: pods labelled ") + name_label + ": " + kind});
  else
    deployment.components.push_back({"secondaryStorage", true, {}, 0, "assumed: no pod is one, so it runs elsewhere", "external"});
  if (storage == 1)
    deployment.warnings.push_back(
        {{}, std::string(elasticsearch == 1 ? "Elasticsearch" : "OpenSearch") + " runs once: its node's loss takes Operate, Tasklist and queries along"});
  const std::string& profile = deployment.profile.value;
  if (profile == "camunda-8.5" || profile == "camunda-8.6" || profile == "camunda-8.7") {
    add_seen(lists, "gateway", {"zeebe-gateway"}, deployment);
    if (auto& gateway = deployment.components.back(); !gateway.on)
      gateway = {"gateway", true, {}, 0, "read: no pod is one, so brokers are", "brokers"};
    add_seen(lists, "operate", {"operate"}, deployment);
    add_seen(lists, "tasklist", {"tasklist"}, deployment);
    add_seen(lists, "identity", {"identity"}, deployment);
    const bool has_identity = deployment.components.back().on;
    const int keycloak = count_pods(lists, name_label, {"keycloak"}), database = count_pods(lists, name_label, {"postgresql"});
    const auto beside = [&](const char* name, const char* product, int count) {
      if (!has_identity)
        deployment.components.push_back({name, false, {}, 0, "read: there is no Identity that would need it"});
      else if (count > 0)
        deployment.components.push_back({name, true, product, count, std::string("read: pods labelled ") + name_label + ": " + product});
      else
        deployment.components.push_back({name, true, {}, 0, "assumed: no pod is one, so it runs elsewhere", "external"});
    };
    beside("identityProvider", "keycloak", keycloak);
    beside("database", "postgresql", database);
  }
  add_seen(lists, "optimize", {"optimize"}, deployment);
  add_seen(lists, "connectors", {"connectors"}, deployment);
  add_seen(lists, "console", {"console"}, deployment, Belongs::management);
  add_seen(lists, "webModeler", {"restapi", "web-modeler-restapi"}, deployment, Belongs::management);
  deployment.management_identity = {"bundled", "assumed: the chart's"};
}

}  // namespace

Result<void> read_broker_settings(const Lists& lists, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  Errors errors;
  const auto read = [&](const BrokerSetting& setting, Said<int>& out) {
    if (const auto done = read_number(lists, setting, out); !done) errors.insert(errors.end(), done.error().begin(), done.error().end());
  };
  read(size, deployment.brokers);
  read(partitions, deployment.partitions);
  read(replication_setting, deployment.replication);
  if (const auto found = find_setting(lists, compression_setting)) take_compression(found->value, origin(found->value, found->name), deployment);
  if (const Node* cpu = below(*lists.brokers.front().container, {"resources", "limits", "cpu"}); cpu != nullptr) {
    const auto value = cpu->kind == Node::Kind::scalar ? read_kubernetes_quantity(cpu->text) : std::nullopt;
    if (!value || !(*value >= 0.001) || *value > 1024)
      errors.push_back({cpu->place, "resources.limits.cpu: expected a quantity such as 2000m or 2, not '" + harmless(cpu->text) + "'"});
    else
      deployment.cpu = {*value, origin(*cpu, "resources.limits.cpu"), cpu->place, true};
  }
  Asked container(*lists.brokers.front().container, "the pods");
  deployment.probe_s = probe_of_container(container);
  errors.insert(errors.end(), container.errors().begin(), container.errors().end());
  if (!errors.empty()) return fail(std::move(errors));
  const int brokers = static_cast<int>(std::min<std::size_t>(lists.brokers.size(), 2000));
  if (lists.brokers.size() > 2000) return fail(Place{}, "more than 2,000 brokers; at most 2,000 are simulated");
  assume("number of partitions", deployment.partitions, deployment, brokers);
  assume("replication", deployment.replication, deployment, brokers);
  read_version(lists, settings, catalogs, deployment);
  const ServiceCatalog* services = services_of(deployment, catalogs);
  deployment.requests = read_requests(container, "resources.requests", services == nullptr ? Resources{} : services->broker_request);
  if (!container.errors().empty()) return fail(std::move(container.errors()));
  return {};
}

void finish_broker_settings(const Lists& lists, const Catalogs& catalogs, Deployment& deployment) {
  std::string storage_class, storage_how;
  const Node* set = set_of(lists);
  const Node* claims = set == nullptr ? nullptr : below(*set, {"spec", "volumeClaimTemplates"});
  if (set != nullptr && (claims == nullptr || claims->items.empty())) {
    deployment.loses_disk = {true, origin(*set, "the statefulset has no volumeClaimTemplates"), set->place, true};
    deployment.warnings.push_back(
        {set->place, "the brokers' statefulset has no volumeClaimTemplates: a broker that is moved loses its data and has all of it sent anew"});
  }
  if (claims != nullptr && !claims->items.empty()) {
    const Node& claim = claims->items.front();
    const Node* storage = below(claim, {"spec", "resources", "requests", "storage"});
    const auto bytes = storage == nullptr ? std::nullopt : read_kubernetes_quantity(storage->text);
    if (bytes && *bytes >= 1 && *bytes <= 1e15) deployment.disk_bytes = {*bytes, origin(*storage, "volumeClaimTemplates"), storage->place, true};
    storage_class = text_below(claim, {"spec", "storageClassName"});
    storage_how = origin(claim, "storageClassName");
  }
  read_components(lists, deployment);
  choose_catalogs(catalogs, deployment, storage_class, storage_how);
}

}  // namespace nines::scenarios
