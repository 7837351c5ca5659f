#include "scenarios/reader/import/kubernetes/lists.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string label_of(const Node& item, std::initializer_list<const char*> names) {
  for (const char* name : names)
    if (std::string text = text_below(item, {"metadata", "labels", name}); !text.empty()) return text;
  return {};
}

constexpr std::initializer_list<const char*> type_labels{"node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type"};

// The values of the type label on clusters without a cloud.
bool is_machine(std::string_view type) { return is_place_name(type) && type != "k3s" && type != "rke2" && type != "kind" && type != "minikube"; }

// The zone in a provider's name of a node: aws:///eu-central-1a/i-0ab, gce://project/europe-west1-b/node-1.
std::string zone_of_provider(const std::string& id) {
  const auto slash = id.rfind('/');
  if ((!id.starts_with("aws://") && !id.starts_with("gce://")) || slash == std::string::npos || slash == 0) return {};
  const auto before = id.rfind('/', slash - 1);
  return before == std::string::npos ? std::string() : id.substr(before + 1, slash - before - 1);
}

// The machine type that a pod requires of its node.
std::string required_type(const Node& spec) {
  const Node* affinity = below(spec, {"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"});
  for (const char* label : type_labels) {
    if (std::string type = text_below(spec, {"nodeSelector", label}); is_machine(type)) return type;
    if (affinity == nullptr) continue;
    for (const Node& term : affinity->items)
      if (const Node* rules = term.find("matchExpressions"))
        for (const Node& rule : rules->items)
          if (const Node* values = rule.find("values");
              values != nullptr && text_below(rule, {"key"}) == label && text_below(rule, {"operator"}) == "In")
            for (const Node& value : values->items)
              if (is_machine(value.text)) return value.text;
  }
  return {};
}

void add_node(const Node& item, Lists& lists, Errors& errors) {
  ListedNode node{.name = text_below(item, {"metadata", "name"}),
                  .region = label_of(item, {"topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/region"}),
                  .zone = label_of(item, {"topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"}),
                  .type = label_of(item, type_labels),
                  .place = item.place,
                  .item = &item};
  const Node* labels = below(item, {"metadata", "labels"});
  if (labels != nullptr)
    for (const auto& label : labels->entries)
      if (is_spot_label(label.key, label.value.text))
        node.is_spot = {true, origin_of(label.value, shown_name(label.key) + ": " + shown_name(label.value.text)), label.value.place, true};
  const auto has = [&](const char* label) { return labels != nullptr && labels->find(label) != nullptr; };
  node.is_for_all =
      !has("node-role.kubernetes.io/control-plane") && !has("node-role.kubernetes.io/master") && text_below(item, {"spec", "unschedulable"}) != "true";
  const Node* taints = below(item, {"spec", "taints"});
  node.is_untainted = text_below(item, {"spec", "unschedulable"}) != "true" && (taints == nullptr || taints->items.empty());
  if (node.name.empty()) errors.push_back({item.place, "a node without metadata.name"});
  for (const std::string& name : {node.region, node.zone})
    if (!name.empty() && !is_place_name(name)) errors.push_back({item.place, "'" + shown_name(name) + "' cannot be the label of a region or a zone"});
  if (node.zone.empty()) node.zone = zone_of_provider(text_below(item, {"spec", "providerID"}));
  if (!is_place_name(node.zone)) node.zone.clear();
  if (node.region.empty()) node.region = region_of_zone(node.zone);
  if (!is_machine(node.type)) node.type.clear();
  lists.nodes.push_back(std::move(node));
}

struct Resource {
  const Node* item;
  std::string kind;
};

// `kind` is the kind of items that do not name theirs, as in a NodeList.
void collect(const Node& item, std::string kind, std::vector<Resource>& resources) {
  if (std::string own = text_below(item, {"kind"}); !own.empty()) kind = std::move(own);
  if (const Node* items = item.find("items"); items != nullptr && kind.ends_with("List")) {
    for (const Node& one : items->items) collect(one, kind.substr(0, kind.size() - 4), resources);
    return;
  }
  const bool is_hook = text_below(item, {"metadata", "annotations", "helm.sh/hook"}).starts_with("test");
  const std::string phase = text_below(item, {"status", "phase"});
  if (!is_hook && (kind != "Pod" || (phase != "Succeeded" && phase != "Failed"))) resources.push_back({&item, std::move(kind)});
}

bool is_live_pod(const Resource& resource) {
  const Node* status = resource.item->find("status");  // kubeadm writes an empty one into its manifests.
  return resource.kind == "Pod" && ((status != nullptr && !status->entries.empty()) || below(*resource.item, {"spec", "nodeName"}) != nullptr);
}

// The static pods of a control plane have the same name on every node. Their annotations and commands differ.
std::string mark_of_node(const Resource& resource) {
  if (resource.kind != "Pod" || is_live_pod(resource) || text_below(*resource.item, {"metadata", "labels", "tier"}) != "control-plane") return {};
  std::string mark = text_below(*resource.item, {"metadata", "annotations", "etcd.k3s.io/initial"});
  for (const Node& container : items_below(*resource.item, {"spec", "containers"})) mark += command_text(container);
  return mark;
}

void add_resource(const Resource& resource, Lists& lists, Errors& errors) {
  const auto& [item, kind] = resource;
  if (kind == "Node") return add_node(*item, lists, errors);
  auto& list = is_live_pod(resource)                                            ? lists.pods
               : kind == "Pod" || kind == "StatefulSet" || kind == "Deployment" ? lists.sets
               : kind == "ConfigMap"                                            ? lists.configurations
               : kind == "PersistentVolumeClaim"                                ? lists.claims
               : kind == "StorageClass"                                         ? lists.storage_classes
               : kind == "PodDisruptionBudget"                                  ? lists.budgets
               : kind == "ServiceAccount"                                       ? lists.accounts
                                                                                : lists.others;
  list.push_back(item);
}

// A whole workload has an image for each of its containers.
bool is_patch(const Node& workload) {
  const auto& containers = items_below(workload, {"spec", "template", "spec", "containers"});
  return containers.empty() || std::any_of(containers.begin(), containers.end(), [](const Node& one) { return one.find("image") == nullptr; });
}

// Helm prints these lines before the manifests of a chart from a registry.
bool is_report_of_helm(const Node& root) { return root.find("Pulled") != nullptr && root.find("Digest") != nullptr; }

}  // namespace

const Node* below(const Node& node, std::initializer_list<const char*> path) {
  const Node* at = &node;
  for (const char* key : path) {
    at = at->find(key);
    if (at == nullptr) return nullptr;
  }
  return at;
}

std::string text_below(const Node& node, std::initializer_list<const char*> path) {
  const Node* at = below(node, path);
  return at != nullptr && at->kind == Node::Kind::scalar ? at->text : std::string();
}

std::string region_of_zone(const std::string& zone) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  if (zone.size() < 5) return {};
  const char last = zone.back(), before = zone[zone.size() - 2], third = zone[zone.size() - 3];
  if (is_letter(last) && is_digit(before) && third == '-') return zone.substr(0, zone.size() - 1);
  if ((is_letter(last) && before == '-' && is_digit(third)) || (is_digit(last) && before == '-' && zone.find('-') == zone.size() - 2))
    return zone.substr(0, zone.size() - 2);
  return {};
}

Result<Lists> sorted_resources(const std::vector<Node>& roots) {
  Errors errors;
  std::vector<Resource> resources;
  for (const Node& root : roots) {
    if (root.kind == Node::Kind::list)  // For example from jq.
      for (const Node& item : root.items) collect(item, {}, resources);
    else if (root.find("kind") != nullptr)
      collect(root, {}, resources);
    else if (!is_report_of_helm(root))
      errors.push_back({root.place, "'kind' is missing, so this is not the output of 'kubectl get ... -o json'"});
  }
  const auto identity = [](const Resource& one) {
    return std::tuple(one.kind, text_below(*one.item, {"metadata", "namespace"}), text_below(*one.item, {"metadata", "name"}), mark_of_node(one));
  };
  std::map<std::tuple<std::string, std::string, std::string, std::string>, const Node*> last;
  for (const Resource& resource : resources) last[identity(resource)] = resource.item;
  Lists lists;
  for (const Resource& resource : resources) {
    const Node* counted = last.at(identity(resource));
    if (counted == resource.item)
      add_resource(resource, lists, errors);
    else if ((resource.kind == "StatefulSet" || resource.kind == "Deployment") && is_patch(*counted) && !is_patch(*resource.item))
      errors.push_back(
          {counted->place, "this is a patch of an earlier workload, and patches are not applied; import the output of 'kustomize build'"});
    else if (resource.kind == "Node" || (is_live_pod(resource) && software_of(map_node({}), labels_of(below(*counted, {"metadata", "labels"}))).is_zeebe()))
      errors.push_back({counted->place, (resource.kind == "Node" ? "the node '" : "the pod '") + shown_name(std::get<2>(identity(resource))) + "' is listed twice"});
  }
  // The servers of k3s and of a local cluster are control planes that also run pods.
  if (std::none_of(lists.nodes.begin(), lists.nodes.end(), [](const ListedNode& node) { return node.is_for_all; }))
    for (ListedNode& node : lists.nodes) node.is_for_all = node.is_untainted;
  if (!errors.empty()) return fail(std::move(errors));
  return lists;
}

Result<BrokerPod> broker_pod(const Node& pod, const Node* container, std::optional<int> ordinal) {
  const std::string name = text_below(pod, {"metadata", "name"});
  const std::size_t dash = name.find_last_of('-');
  const auto number = dash == std::string::npos ? std::nullopt : read_whole(std::string_view(name).substr(dash + 1));
  if (!ordinal && number && *number >= 0 && *number < 2000) ordinal = static_cast<int>(*number);
  if (!ordinal)
    return fail(pod.place, "the broker's pod '" + shown_name(name) + "' is not named like the pods of a StatefulSet (NAME-0, NAME-1, ...)");
  const Node* spec = pod.find("spec");
  return BrokerPod{.name = name,
                   .in = text_below(pod, {"metadata", "namespace"}),
                   .set = name.substr(0, dash),
                   .ordinal = *ordinal,
                   .node = text_below(pod, {"spec", "nodeName"}),
                   .type = spec == nullptr ? std::string() : required_type(*spec),
                   .container = container,
                   .place = pod.place};
}

}  // namespace nines::scenarios
