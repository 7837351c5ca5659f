#include "sim/server/review/helm_keys.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/text/release.hpp"
#include "sim/commands/advise/helm/helm_values.hpp"
#include "sim/run/figures/pod_alarms.hpp"

namespace nines::scenarios::serve::review {
namespace {

// A key of the chart, and the value that gives a scenario.
struct ChartKey {
  std::string path;   // In the scenario. An edit of the key also covers the paths below it.
  std::string key;    // One that begins with a dot lies in the section of the brokers.
  std::string value;  // Empty if the key cannot express the scenario.
  const char* note = "";
};

constexpr const char* scaling_note = "A running cluster needs Camunda's scaling procedure for this.";
constexpr const char* volume_note = "It applies to new volumes. Resize the existing claims yourself.";
constexpr const char* spread_path = "cluster.spread";

const Component* own_component(const Cluster& cluster, const std::string& name) {
  const auto found =
      std::ranges::find_if(cluster.components, [&](const Component& one) { return one.spec.name == name; });
  return found == cluster.components.end() ? nullptr : &*found;
}

// All scenarios give the same keys in the same order.
std::vector<ChartKey> chart_keys_of(const Scenario& scenario) {
  const Cluster& cluster = scenario.clusters.front();
  const NodePool& pool = *std::ranges::find(scenario.topology.pools, cluster.pools.front(), &NodePool::name);
  const auto size = [](std::int64_t bytes) { return bytes > 0 ? kubernetes_size(bytes) : ""; };
  const auto cores = [](double cpu) { return cpu > 0 ? fmt::format("{:.0f}m", 1000 * cpu) : ""; };
  const auto is_on = [&](const char* name) {
    return own_component(cluster, name) != nullptr ? "true" : "false";
  };
  const auto processes = [&](const char* name, const char* kind) {
    const Component* one = own_component(cluster, name);
    return one != nullptr && one->spec.runs == Runs::process && one->kind == kind
               ? std::to_string(one->spec.replicas)
               : "";
  };
  const std::string disk = "topology.nodePools." + pool.name + ".disk", components = "cluster.components.";
  return {
      {"cluster.brokers", ".clusterSize", std::to_string(cluster.brokers), scaling_note},
      {"cluster.partitions", ".partitionCount", std::to_string(cluster.partitions), scaling_note},
      {"cluster.replication", ".replicationFactor", std::to_string(cluster.replication), scaling_note},
      {disk + ".size", ".pvcSize", size(pool.disk.size_bytes), volume_note},
      {"cluster.resources.cpu", ".resources.limits.cpu", cores(cluster.cpu_limit)},
      {"cluster.resources.memory", ".resources.limits.memory", size(cluster.memory_limit_bytes)},
      {"cluster.resources.requests.cpu", ".resources.requests.cpu", cores(cluster.request.cpu)},
      {"cluster.resources.requests.memory", ".resources.requests.memory", size(cluster.request.memory_bytes)},
      {components + "secondaryStorage.replicas", "elasticsearch.master.replicaCount",
       processes("secondaryStorage", "elasticsearch")},
      {components + "connectors.replicas", "connectors.replicas", processes("connectors", "")},
      {components + "connectors", "connectors.enabled", is_on("connectors")},
      {components + "optimize", "optimize.enabled", is_on("optimize")}};
}

const Node* value_at(const Node& values, std::string_view key) {
  const std::size_t dot = key.find('.');
  const Node* next = values.find(key.substr(0, dot));
  return next == nullptr || dot == std::string_view::npos ? next : value_at(*next, key.substr(dot + 1));
}

// Finds the key of the value at a place. The item of a list, such as a variable, is called by its name.
std::optional<std::pair<std::string, const Node*>> key_at(const Node& node, const Place& place,
                                                          const std::string& key = {}) {
  if (node.kind == Node::Kind::scalar && node.place.file == place.file && node.place.line == place.line &&
      node.place.column == place.column)
    return std::pair(key, &node);
  for (const Node::Entry& entry : node.entries)
    if (auto found = key_at(entry.value, place, key + (key.empty() ? "" : ".") + first_word(entry.key)))
      return found;
  for (const Node& item : node.items)
    if (const Node* name = item.find("name"))
      if (auto found = key_at(item, place, key + '[' + first_word(name->text) + ']')) return found;
  return std::nullopt;
}

bool is_same_quantity(const std::string& one, const std::string& other) {
  const std::optional<double> number = read_kubernetes_quantity(one);
  return one == other || (number && number == read_kubernetes_quantity(other));
}

// Where the import read a value that has more than one possible source. Its line is 0 for all other values.
Place source_of_value(const std::string& path, const Deployment& deployment) {
  if (path == "cluster.brokers") return deployment.brokers.place;
  if (path == "cluster.partitions") return deployment.partitions.place;
  if (path == "cluster.replication") return deployment.replication.place;
  return {};
}

std::optional<OwnKey> deciding_key(const ChartKey& row, const std::string& key, const Deployment& deployment,
                                   const Node& defaults) {
  if (const Place place = source_of_value(row.path, deployment); place.line > 0) {
    const auto found = key_at(deployment.values, place);
    if (!found || found->second->text != row.value) return std::nullopt;
    return own_key(row.path, "", found->first, found->second);
  }
  const Node *given = value_at(deployment.values, key), *usual = value_at(defaults, key);
  const Node* applied = given != nullptr ? given : usual;
  if (applied == nullptr || (!row.value.empty() && !is_same_quantity(applied->text, row.value)))
    return std::nullopt;
  return own_key(row.path, "", key, given);
}

// Whether the search engine is the chart's own, and all of its nodes are masters.
bool has_plain_elasticsearch(const Node& values, const Node& defaults) {
  const Node *given = value_at(values, "elasticsearch.enabled"),
             *data = value_at(values, "elasticsearch.data.replicaCount");
  const Node* enabled = given != nullptr ? given : value_at(defaults, "elasticsearch.enabled");
  return enabled != nullptr && enabled->text == "true" && (data == nullptr || data->text == "0");
}

void add_spread_key(const Deployment& deployment, const ChartDefaults& chart, const std::string& release,
                    OwnFiles& own) {
  const std::string name = "topologySpreadConstraints", key = chart.brokers + '.' + name;
  const auto known = chart.keys.find(chart.brokers);
  if (known == chart.keys.end() || std::ranges::count(known->second, name) == 0) return;
  const std::string since = first_chart_with(release, key), &pinned = deployment.chart_version;
  if (!pinned.empty() && numbers_of_release(pinned) < numbers_of_release(since)) return;
  own.keys.push_back({.role = spread_path, .key = key + "[]"});
  if (pinned.empty() && !since.empty())
    own.keys.back().note = "The chart reads this key since " + since + '.';
}

void add_helm_spread(EditList& list) {
  const Cluster& cluster = list.after.clusters.front();
  const bool needs_pins =
      cluster.spread == Spread::zone && needs_pinned_brokers(cluster, places_of(list.after.topology));
  const OwnKey* key = list.key_for(spread_path);
  if (list.difference_at(spread_path) == nullptr || !is_spread_over_zones(cluster)) return;
  if (needs_pins || key == nullptr || list.before.clusters.front().spread == Spread::scheduler) {
    const std::string why =
        needs_pins ? "Each broker must be pinned to a zone, which one key cannot do."
                   : "This needs an anti-affinity or a constraint for topology.kubernetes.io/zone.";
    const bool has_example = helm_values(list.after, embedded_catalogs()).has_value();
    return list.explain(spread_path, why + (has_example ? " \"Save Helm values\" writes the rules." : ""));
  }
  list.edit(*key, zone_constraint("app.kubernetes.io/component: zeebe-broker"));
  list.covered.insert(spread_path);
}

}  // namespace

void add_helm_keys(const Deployment& deployment, const Source& imported, OwnFiles& own) {
  const std::string release = deployment.profile.value.substr(deployment.profile.value.find('-') + 1);
  const ChartDefaults* chart = find_chart(imported.catalogs(), release);
  if (chart == nullptr) return;
  own.kind = OwnFiles::Kind::helm;
  const Node defaults = scenarios::tree_of(*chart);
  for (const ChartKey& row : chart_keys_of(imported.scenario())) {
    if (row.key.starts_with("elasticsearch.") && !has_plain_elasticsearch(deployment.values, defaults))
      continue;
    const std::string key = row.key.starts_with('.') ? chart->brokers + row.key : row.key;
    if (std::optional<OwnKey> found = deciding_key(row, key, deployment, defaults))
      own.keys.push_back(std::move(*found));
  }
  const std::string persistence = chart->brokers + ".persistenceType";
  own.keys.push_back(own_key("persistence", "", persistence, value_at(deployment.values, persistence)));
  add_spread_key(deployment, *chart, release, own);
}

void add_helm_edits(EditList& list) {
  const std::vector<ChartKey> was = chart_keys_of(list.before), is = chart_keys_of(list.after);
  for (std::size_t i = 0; i < is.size(); ++i) {
    const OwnKey* key = list.key_for(was[i].path);
    if (key == nullptr || is[i].value.empty() || is[i].value == was[i].value) continue;
    // The chart's schema, and Kubernetes for a variable, refuse these numbers without quotes.
    const std::string quote = is[i].note == scaling_note ? "\"" : "";
    OwnKey at = *key;
    if (!at.value.empty()) at.value = fmt::format("{0}{1}{0}", quote, at.value);
    list.edit(std::move(at), fmt::format("{0}{1}{0}", quote, is[i].value), is[i].note);
    list.covered.insert(is[i].path);
    for (const Difference& one : list.differences)
      if (is[i].value == "false" && one.path.starts_with(is[i].path + '.')) list.covered.insert(one.path);
  }
  const auto is_volatile = [](const Scenario& one) { return lacks_volumes(one, one.clusters.front()); };
  if (const OwnKey* key = list.key_for("persistence");
      key != nullptr && !key->value.empty() && is_volatile(list.before) && !is_volatile(list.after)) {
    list.edit(*key, "disk", "The brokers start with empty volumes, so restore a backup afterwards.");
    for (const Difference& one : list.differences)
      if (one.path.ends_with(".disk.lifetime")) list.covered.insert(one.path);
  }
  add_helm_spread(list);
}

}  // namespace nines::scenarios::serve::review
