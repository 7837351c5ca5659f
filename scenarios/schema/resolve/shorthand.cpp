// Applies the settings `region`, `machine` and `load`: short names for the values that most people change, wherever a scenario sets them. `nines run
// --load 200/s` is short for `--set load=200/s`.
#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/schema/resolve/resolve.hpp"

namespace nines::scenarios {

namespace {

Node* entry(Node* map, std::string_view key) {
  if (map == nullptr) return nullptr;
  for (auto& one : map->entries)
    if (one.key == key) return &one.value;
  return nullptr;
}

std::string listed(const std::vector<std::string>& names) {
  std::string out;
  for (std::size_t i = 0; i < names.size(); ++i) out += (i == 0 ? "" : i + 1 < names.size() ? ", " : " and ") + names[i];
  return out;
}

struct ClusterNode {
  std::string path;  // "cluster", "clusters.orders"
  Node* node;
};
std::vector<ClusterNode> clusters_of(Node& root) {
  std::vector<ClusterNode> all;
  if (Node* one = entry(&root, "cluster")) all.push_back({"cluster", one});
  if (Node* many = entry(&root, "clusters"))
    for (auto& one : many->entries) all.push_back({"clusters." + one.key, &one.value});
  return all;
}

// Whether the values of this key are places. Under such a key, a region's name may occur alone. Elsewhere, it is only replaced in front of a zone:
// 'us-east-1/a'.
bool holds_places(std::string_view key) { return key == "zones" || key == "zone" || key == "between" || key == "on"; }

// Replaces the region's name in texts such as 'us-east-1/*', 'client.us-east-1/a.uptime >= 99%' and 'topology.regions.us-east-1.zones'.
void rename_in(std::string& text, const std::string& from, const std::string& to) {
  static constexpr std::string_view of_names = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_/", path = "regions.";
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at)) {
    const std::string_view before = std::string_view(text).substr(0, at), behind = std::string_view(text).substr(at + from.size());
    const bool begins = before.empty() || of_names.find(before.back()) == std::string_view::npos;
    const bool is_region = behind.starts_with('/') || (before.ends_with(path) && (behind.empty() || behind.starts_with('.')));
    if (begins && is_region) text.replace(at, from.size(), to);
    at += begins && is_region ? to.size() : from.size();
  }
}

void rename_below(Node& node, std::string_view key, const std::string& from, const std::string& to) {
  if (node.kind == Node::Kind::scalar && holds_places(key) && node.text == from)
    node.text = to;
  else
    rename_in(node.text, from, to);
  for (Node& item : node.items) rename_below(item, key, from, to);
  for (auto& one : node.entries) {
    rename_in(one.key, from, to);
    rename_below(one.value, one.key, from, to);
  }
}

void set_region(Node& root, const Node& value, const Place& place, Context& context) {
  Node* topology = entry(&root, "topology");
  Node* regions = entry(topology, "regions");
  if (regions == nullptr || regions->items.empty()) return;  // The reader reports the missing regions.
  std::vector<std::string> names;
  for (const Node& region : regions->items)
    if (const Node* name = region.find("name")) names.push_back(name->text);
  if (regions->items.size() > 1) {
    context.error(place, "this scenario has " + std::to_string(regions->items.size()) + " regions, " + listed(names) +
                             "; only a single one can be replaced. Change the file");
    return;
  }
  Node* name = entry(&regions->items.front(), "name");
  if (name == nullptr) return;
  const std::string old = name->text;
  for (auto& one : root.entries) {
    if (one.key == "metadata") continue;
    if (one.key != "topology") {
      rename_below(one.value, one.key, old, value.text);
      continue;
    }
    for (auto& part : one.value.entries)
      if (part.key != "regions") rename_below(part.value, part.key, old, value.text);
  }
  *name = value;
}

void set_machine(Node& root, const Node& value, const Place& place, Context& context) {
  const Node* pools = entry(entry(&root, "topology"), "nodePools");
  std::set<std::string> names;
  for (const ClusterNode& cluster : clusters_of(root)) {
    const Node* named = cluster.node->find("nodePool");
    if (named == nullptr && pools != nullptr && pools->entries.size() == 1) names.insert(pools->entries.front().key);
    if (named != nullptr && named->kind == Node::Kind::scalar) names.insert(named->text);
    if (named != nullptr)
      for (const Node& item : named->items) names.insert(item.text);
  }
  for (const std::string& name : names)
    if (pools != nullptr && pools->find(name) != nullptr) lay_over(root, "topology.nodePools." + name + ".type", value, place, context);
}

void set_load(Node& root, const Node& value, const Place& place, Context& context) {
  const std::vector<ClusterNode> clusters = clusters_of(root);
  if (clusters.empty()) return;
  if (clusters.size() > 1) {
    context.error(place, "this scenario has several clusters; name one: --set " + clusters.front().path + ".load.processInstances=" + value.text);
    return;
  }
  const auto& [path, cluster] = clusters.front();
  const Node* load = cluster->find("load");
  const auto has = [&](const char* key) { return load != nullptr && load->find(key) != nullptr; };
  lay_over(root,
           path + (has("appends")            ? ".load.appends"
                   : has("processInstances") ? ".load.processInstances"
                                             : ".load.rate"),
           value, place, context);
}

}  // namespace

bool lay_shorthand(Node& root, std::string_view path, const Node& value, const Place& place, Context& context) {
  if (path != "region" && path != "machine" && path != "load") return false;
  if (value.kind != Node::Kind::scalar) {
    context.error(place, "expected one value");
    return true;
  }
  if (path == "region") set_region(root, value, place, context);
  if (path == "machine") set_machine(root, value, place, context);
  if (path == "load") set_load(root, value, place, context);
  return true;
}

}  // namespace nines::scenarios
