#include "scenarios/reader/import/kubernetes/rabbitmq_operator.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"

namespace nines::scenarios {
namespace {

// rabbitmq/cluster-operator@06cda8e, api/v1beta1/rabbitmqcluster_types.go.
constexpr std::pair<const char*, const char*> rabbitmq_resources[] = {
    {"resources.requests.cpu", "1"}, {"resources.requests.memory", "2Gi"}, {"resources.limits.cpu", "2"}, {"resources.limits.memory", "2Gi"}};
constexpr const char* rabbitmq_storage = "10Gi";

// The same commit, defaultTopologySpreadConstraints in internal/resource/statefulset.go. An override for zones takes its place.
void add_rabbitmq_spread(const Node& cluster, Node& pod) {
  if (text_below(cluster, {"metadata", "annotations", "rabbitmq.com/disable-default-topology-spread-constraints"}) == "true") return;
  const Node usual = default_zone_spread();
  const std::vector<Node>& rules = items_below(pod, {"topologySpreadConstraints"});
  const auto is_for_zones = [&](const Node& rule) { return text_below(rule, {"topologyKey"}) == text_below(usual, {"topologyKey"}); };
  if (std::ranges::none_of(rules, is_for_zones)) set_by_path(pod, "topologySpreadConstraints[" + std::to_string(rules.size()) + ']', usual);
}

// A part of the pods' template that the resource overrides; null if it does not.
const Node* overridden_part(const Node& cluster, const char* part) {
  return below(cluster, {"spec", "override", "statefulSet", "spec", "template", part});
}

Node rabbitmq_pod(const Node& cluster) {
  Node pod = map_node(cluster.place);
  for (const char* key : {"affinity", "tolerations"})
    if (const Node* value = below(cluster, {"spec", key})) put(pod, key, *value);
  if (const Node* spec = overridden_part(cluster, "spec"))
    for (const auto& entry : spec->entries)
      if (entry.key != "containers") put(pod, entry.key, entry.value);
  add_rabbitmq_spread(cluster, pod);
  return pod;
}

Node rabbitmq_container(const Node& cluster) {
  Node container = map_node(cluster.place);
  for (const auto& [path, usual] : rabbitmq_resources) set_by_path(container, path, operator_default(usual));
  set_by_path(container, "volumeMounts[0].name", operator_default("persistence"));
  set_by_path(container, "volumeMounts[0].mountPath", operator_default("/var/lib/rabbitmq/mnesia/"));
  for (const char* key : {"image", "resources"})
    if (const Node* value = below(cluster, {"spec", key})) put(container, key, *value);
  if (const Node* spec = overridden_part(cluster, "spec"))
    for (Node own : items_below(*spec, {"containers"})) {
      if (text_below(own, {"name"}) != "rabbitmq") continue;
      for (const Node& mount : items_below(own, {"volumeMounts"}))
        if (text_below(mount, {"name"}) == "persistence") set_by_path(container, "volumeMounts[0]", mount);
      std::erase_if(own.entries, [](const Node::Entry& entry) { return entry.key != "image" && entry.key != "resources" && entry.key != "env"; });
      lay_over(container, own);
    }
  return container;
}

// A storage of 0 switches the persistent volume off.
Node rabbitmq_set(const Node& cluster) {
  Node set = map_node(cluster.place);
  const Node* size = below(cluster, {"spec", "persistence", "storage"});
  if (size != nullptr && size->text.starts_with('0') && size->text.find_first_of("123456789") == std::string::npos) return set;
  set_by_path(set, "spec.volumeClaimTemplates[0].spec.resources.requests.storage", size != nullptr ? *size : operator_default(rabbitmq_storage));
  if (const Node* name = below(cluster, {"spec", "persistence", "storageClassName"}))
    set_by_path(set, "spec.volumeClaimTemplates[0].spec.storageClassName", *name);
  set_by_path(set, "spec.volumeClaimTemplates[0].metadata.name", operator_default("persistence"));
  for (const Node& own : items_below(cluster, {"spec", "override", "statefulSet", "spec", "volumeClaimTemplates"}))
    if (text_below(own, {"metadata", "name"}) == "persistence") set_by_path(set, "spec.volumeClaimTemplates[0]", own);
  return set;
}

Labels rabbitmq_labels(const Node& cluster, const std::string& name) {
  const Node* metadata = overridden_part(cluster, "metadata");
  Labels labels = labels_of(metadata == nullptr ? nullptr : metadata->find("labels"));
  labels.insert({{"app.kubernetes.io/name", name}, {"app.kubernetes.io/component", "rabbitmq"}, {"app.kubernetes.io/part-of", "rabbitmq"}});
  return labels;
}

}  // namespace

Result<void> add_rabbitmq_clusters(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs) {
  for (const Node* cluster : resources) {
    if (text_below(*cluster, {"kind"}) != "RabbitmqCluster" || !text_below(*cluster, {"apiVersion"}).starts_with("rabbitmq.com/")) continue;
    const std::string name = text_below(*cluster, {"metadata", "name"}), in = text_below(*cluster, {"metadata", "namespace"});
    const auto is_its_set = [&](const SeenProgram& one) { return one.name == name + "-server" && is_same_namespace(one.in, in); };
    if (std::any_of(programs.begin(), programs.end(), is_its_set)) continue;
    const Node* count = below(*cluster, {"spec", "override", "statefulSet", "spec", "replicas"});
    if (count == nullptr) count = below(*cluster, {"spec", "replicas"});
    const auto replicas = read_replicas(count, *cluster, "replicas of the RabbitmqCluster " + shown_name(name), 1);
    if (!replicas) return fail(replicas.error());
    SeenProgram program{.runs = {.product = &product},
                        .name = name,
                        .in = in,
                        .replicas = *replicas,
                        .labels = rabbitmq_labels(*cluster, name),
                        .spec = &made.emplace_back(rabbitmq_pod(*cluster)),
                        .container = &made.emplace_back(rabbitmq_container(*cluster)),
                        .set = &made.emplace_back(rabbitmq_set(*cluster))};
    if (const Node* settings = below(*cluster, {"spec", "rabbitmq", "additionalConfig"}))
      program.configuration.files.push_back({"rabbitmq.conf", settings});
    programs.push_back(std::move(program));
  }
  return {};
}

}  // namespace nines::scenarios
