#include "scenarios/import/helm/helm_unread.hpp"

#include <algorithm>
#include <initializer_list>

#include "scenarios/import/kubernetes/lists.hpp"

namespace nines::scenarios {
namespace {

void name_values_below(const Node& node, const std::string& path, Deployment& deployment) {
  if (node.is_default) return;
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
  name(base, {"priorityClassName", "readinessProbe", "retention.enabled", "retention.minimumAge", "history.retention.enabled",
              "history.retention.minimumAge", "exporters.camunda.enabled", "exporters.zeebe.enabled", "affinity.podAffinity"});
  name("global", {"elasticsearch.disableExporter"});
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
    name("elasticsearch.master", {"heapSize", "resources.limits.memory", "persistence.enabled", "persistence.storageClass", "podAntiAffinityPreset",
                                  "affinity.podAntiAffinity", "topologySpreadConstraints", "pdb"});
    name("elasticsearch.data", {"heapSize", "resources", "persistence"});
    if (component.pool != "storage") name("elasticsearch.master", {"persistence.size"});
  }
}

}  // namespace nines::scenarios
