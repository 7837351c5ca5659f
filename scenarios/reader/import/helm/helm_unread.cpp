#include "scenarios/reader/import/helm/helm_unread.hpp"

#include <algorithm>
#include <initializer_list>

#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {
namespace {

// Whether the scenario has this value, because its container cannot work.
bool is_checked(const Node& node, const Deployment& deployment) {
  for (const ImportedComponent& component : deployment.components)
    if (const auto& one = component.oversized)
      for (const auto* size : {&one->cpu_limit, &one->memory_limit, &one->cpu_request, &one->memory_request, &one->heap})
        if (size->is_given && size->place.file == node.place.file && size->place.line == node.place.line && size->place.column == node.place.column)
          return true;
  return false;
}

void name_values_below(const Node& node, const std::string& path, Deployment& deployment) {
  if (node.is_default || is_checked(node, deployment)) return;
  for (const auto& entry : node.entries) name_values_below(entry.value, path + '.' + first_word(entry.key), deployment);
  if (!node.text.empty() || !node.items.empty()) deployment.unread.push_back({path, node.flow(), node.place, {}, Bearing::small});
}

// Values of a wrong shape are no error here, because nothing is read from them.
const Node* value_at(const Node* node, std::string_view path) {
  while (node != nullptr && !path.empty()) {
    const std::string_view key = path.substr(0, path.find('.'));
    node = node->find(key);
    path.remove_prefix(std::min(path.size(), key.size() + 1));
  }
  return node;
}

}  // namespace

void name_unread_values(Asked& asked, const ChartDefaults& chart, Deployment& deployment) {
  const Node* root = asked.find("");
  const auto name = [&](const std::string& section, std::initializer_list<const char*> keys) {
    for (const char* key : keys)
      if (const Node* node = value_at(root, section + '.' + key)) name_values_below(*node, section + '.' + key, deployment);
  };
  const std::string& base = chart.brokers;
  const auto has_storage = [](const ImportedComponent& one) { return one.name == "secondaryStorage" && one.on; };
  name(base, {"priorityClassName", "readinessProbe.probePath", "readinessProbe.failureThreshold", "readinessProbe.timeoutSeconds",
              "retention.enabled", "retention.minimumAge", "affinity.podAffinity"});
  if (std::any_of(deployment.components.begin(), deployment.components.end(), has_storage)) {
    name(base, {"exporters.camunda.enabled", "exporters.zeebe.enabled"});
    name("global", {"elasticsearch.disableExporter"});
  }
  if (const Node* sources = value_at(root, base + ".envFrom"))
    for (const Node& source : sources->items)
      for (const auto& entry : source.entries)
        if (entry.key == "configMapRef" || entry.key == "secretRef")
          deployment.unread.push_back({base + ".envFrom " + text_below(entry.value, {"name"}),
                                       {},
                                       source.place,
                                       "its variables can change the brokers' settings",
                                       entry.key == "secretRef" ? Bearing::small : Bearing::large});
  if (const Node* command = value_at(root, base + ".command"); command != nullptr && !command->items.empty())
    deployment.unread.push_back({base + ".command", {}, command->place, "it replaces the chart's start script"});
  for (const ImportedComponent& component : deployment.components) {
    if (!component.on || !component.runs.empty()) continue;
    if (component.name == "gateway" && base == "zeebe") name("zeebeGateway", {"resources.limits", "podDisruptionBudget", "affinity"});
    if (component.name == "connectors" || component.name == "optimize" || (base == "zeebe" && (component.name == "operate" || component.name == "tasklist")))
      name(component.name, {"resources.limits", "affinity"});
    if (component.name != "secondaryStorage") continue;
    name("elasticsearch.master",
         {"heapSize", "resources.limits.memory", "podAntiAffinityPreset", "affinity.podAntiAffinity", "topologySpreadConstraints", "pdb"});
    name("elasticsearch.data", {"heapSize", "resources"});
    if (!deployment.storage_disk_type.is_given)
      for (const char* group : {"elasticsearch.master", "elasticsearch.data"}) name(group, {"persistence.storageClass"});
  }
}

}  // namespace nines::scenarios
