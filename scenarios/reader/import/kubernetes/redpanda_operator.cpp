#include "scenarios/reader/import/kubernetes/redpanda_operator.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <utility>

#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"

namespace nines::scenarios {
namespace {

bool is_of_redpanda(const Node& resource, const char* kind) {
  return text_below(resource, {"kind"}) == kind && text_below(resource, {"apiVersion"}).starts_with("cluster.redpanda.com/");
}

// Null if the value is missing or empty.
const Node* given_value(const Node& values, std::initializer_list<const char*> path) {
  const Node* value = below(values, path);
  return value == nullptr || (value->text.empty() && value->items.empty() && value->entries.empty()) ? nullptr : value;
}

Node value_or_usual(const Node& values, std::initializer_list<const char*> path, const char* usual) {
  const Node* value = given_value(values, path);
  return value != nullptr ? *value : operator_default(usual);
}

// The chart's templates in a selector name its own pods. An empty selector selects them too.
void fill_in_selectors(Node& node) {
  for (Node& item : node.items) fill_in_selectors(item);
  for (auto& entry : node.entries)
    if (entry.key == "labelSelector" && entry.value.written().find("{{") != std::string::npos)
      entry.value = map_node(entry.value.place);
    else
      fill_in_selectors(entry.value);
}

void add_redpanda_anti_affinity(const Node& values, Node& pod) {
  const Node type = value_or_usual(values, {"statefulset", "podAntiAffinity", "type"}, "hard");
  Node term = map_node(type.place);
  put(term, "topologyKey", value_or_usual(values, {"statefulset", "podAntiAffinity", "topologyKey"}, "kubernetes.io/hostname"));
  put(term, "labelSelector", map_node(type.place));
  if (type.text == "hard") set_by_path(pod, "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]", term);
  if (type.text == "soft") set_by_path(pod, "affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm", term);
  if (const Node* own = given_value(values, {"statefulset", "podAntiAffinity", "custom"}); own != nullptr && type.text == "custom")
    set_by_path(pod, "affinity.podAntiAffinity", *own);
}

Node redpanda_pod(const Node& values) {
  Node pod = map_node(values.place);
  add_redpanda_anti_affinity(values, pod);
  for (const char* key : {"nodeSelector", "tolerations"})
    for (const Node* value : {given_value(values, {key}), given_value(values, {"statefulset", key})})
      if (value != nullptr) put(pod, key, *value);
  for (const Node* value : {given_value(values, {"affinity", "nodeAffinity"}), given_value(values, {"statefulset", "nodeAffinity"})})
    if (value != nullptr) set_by_path(pod, "affinity.nodeAffinity", *value);
  if (const Node* own = below(values, {"statefulset", "topologySpreadConstraints"})) {
    Node constraints = *own;
    for (Node& constraint : constraints.items) set_by_path(constraint, "labelSelector", map_node(constraint.place));
    put(pod, "topologySpreadConstraints", std::move(constraints));
  } else {
    set_by_path(pod, "topologySpreadConstraints[0]", default_zone_spread());
  }
  for (const Node* spec : {given_value(values, {"podTemplate", "spec"}), given_value(values, {"statefulset", "podTemplate", "spec"})})
    if (spec != nullptr && spec->kind == Node::Kind::map) lay_over(pod, *spec);
  fill_in_selectors(pod);
  // Without a claim, the data is in a folder of the node.
  if (const Node* enabled = below(values, {"storage", "persistentVolume", "enabled"}); enabled != nullptr && enabled->text == "false") {
    Node volume = map_node(enabled->place);
    put(volume, "name", scalar_node("datadir", enabled->place));
    if (const Node* path = given_value(values, {"storage", "hostPath"}))
      set_by_path(volume, "hostPath.path", *path);
    else
      put(volume, "emptyDir", map_node(enabled->place));
    put(pod, "volumes", {.kind = Node::Kind::list, .place = enabled->place, .items = {volume}, .entries = {}});
  }
  return pod;
}

Node redpanda_container(const Node& values) {
  Node container = map_node(values.place);
  if (const Node* tag = given_value(values, {"image", "tag"})) put(container, "image", scalar_node("redpanda:" + tag->text, tag->place));
  set_by_path(container, "volumeMounts[0].name", scalar_node("datadir", values.place));
  set_by_path(container, "volumeMounts[0].mountPath", scalar_node("/var/lib/redpanda/data", values.place));
  if (given_value(values, {"resources", "limits"}) != nullptr) {
    put(container, "resources", *values.find("resources"));
    return container;
  }
  set_by_path(container, "resources.limits.cpu", value_or_usual(values, {"resources", "cpu", "cores"}, "1"));
  set_by_path(container, "resources.limits.memory", value_or_usual(values, {"resources", "memory", "container", "max"}, "2.5Gi"));
  if (const Node* least = given_value(values, {"resources", "memory", "container", "min"}))
    set_by_path(container, "resources.requests.memory", *least);
  return container;
}

Node redpanda_set(const Node& values) {
  Node set = map_node(values.place);
  set_by_path(set, "podDisruptionBudget.maxUnavailable", value_or_usual(values, {"statefulset", "budget", "maxUnavailable"}, "1"));
  if (text_below(values, {"storage", "persistentVolume", "enabled"}) == "false") return set;
  set_by_path(set, "spec.volumeClaimTemplates[0].spec.resources.requests.storage",
              value_or_usual(values, {"storage", "persistentVolume", "size"}, "20Gi"));
  set_by_path(set, "spec.volumeClaimTemplates[0].metadata.name", operator_default("datadir"));
  if (const Node* name = given_value(values, {"storage", "persistentVolume", "storageClass"}))
    set_by_path(set, "spec.volumeClaimTemplates[0].spec.storageClassName", *name);
  return set;
}

Configuration redpanda_configuration(const Node& values) {
  Configuration configuration;
  configuration.set("enable_rack_awareness", value_or_usual(values, {"rackAwareness", "enabled"}, "false"));
  for (const char* section : {"tunable", "node", "cluster"})
    if (const Node* settings = below(values, {"config", section}))
      for (const auto& entry : settings->entries) configuration.set(entry.key, entry.value);
  return configuration;
}

Labels redpanda_labels(const Node& values, const std::string& name) {
  Labels labels = labels_of(below(values, {"statefulset", "podTemplate", "labels"}));
  labels.insert({{"app.kubernetes.io/name", "redpanda"}, {"app.kubernetes.io/component", "redpanda-statefulset"}, {"app.kubernetes.io/instance", name}});
  return labels;
}

}  // namespace

Result<void> add_redpanda_clusters(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs) {
  constexpr int most_clusters = 200;
  int clusters = 0;
  for (const Node* cluster : resources) {
    if (!is_of_redpanda(*cluster, "Redpanda")) continue;
    if (++clusters > most_clusters) return fail(cluster->place, "more than 200 resources of Redpanda; give only those of one cluster");
    const std::string name = text_below(*cluster, {"metadata", "name"}), in = text_below(*cluster, {"metadata", "namespace"});
    const Node* other_name = given_value(*cluster, {"spec", "clusterSpec", "fullnameOverride"});
    const std::string name_of_set = other_name != nullptr ? other_name->text : name;
    const auto is_its_set = [&](const SeenProgram& one) {
      return one.runs.product == &product && one.name == name_of_set && is_same_namespace(one.in, in);
    };
    if (std::any_of(programs.begin(), programs.end(), is_its_set)) continue;
    const Node* given = given_value(*cluster, {"spec", "clusterSpec"});
    const Node& values = given != nullptr ? *given : made.emplace_back(map_node(cluster->place));
    const auto replicas = read_replicas(below(values, {"statefulset", "replicas"}), *cluster, "replicas of the Redpanda " + shown_name(name), 3);
    if (!replicas) return fail(replicas.error());
    SeenProgram program{.runs = {.product = &product},
                        .name = name_of_set,
                        .in = in,
                        .replicas = *replicas,
                        .labels = redpanda_labels(values, name),
                        .spec = &made.emplace_back(redpanda_pod(values)),
                        .container = &made.emplace_back(redpanda_container(values)),
                        .set = &made.emplace_back(redpanda_set(values)),
                        .configuration = redpanda_configuration(values)};
    program.replicas.how += "; values that it does not give are the defaults of the chart";
    for (const Node* pool : resources)
      if (is_of_redpanda(*pool, "NodePool"))
        program.configuration.missing.push_back({"the NodePool " + text_below(*pool, {"metadata", "name"}), pool->written(), pool->place,
                                                 "its brokers are left out; import the running pods"});
    programs.push_back(std::move(program));
  }
  return {};
}

}  // namespace nines::scenarios
