// The fields of a StatefulSet that Kubernetes refuses to change. Its message lists the others: "updates to statefulset spec for fields other than
// 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds'".
#include <algorithm>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/import/stores/stores.hpp"

namespace nines::scenarios {
namespace {

// The API server fills these in. A change of the size is a step of its own.
constexpr std::string_view ignored_leaves[] = {
    ".apiVersion=", ".kind=", ".status.", ".metadata.creationTimestamp=", ".spec.volumeMode=Filesystem", ".spec.resources.requests.storage=",
    "=OrderedReady"};

void add_leaves_below(const Node& node, const std::string& path, std::vector<std::string>& leaves) {
  for (const Node& item : node.items) add_leaves_below(item, path, leaves);
  for (const Node::Entry& entry : node.entries) add_leaves_below(entry.value, path + '.' + entry.key, leaves);
  if (node.kind != Node::Kind::scalar || node.text.empty()) return;
  const std::string leaf = path + '=' + node.text;
  if (std::ranges::none_of(ignored_leaves, [&](std::string_view ignored) { return leaf.starts_with(ignored); })) leaves.push_back(leaf);
}

// Neither the order of keys nor an empty value is a change.
Undisclosed content_of(const Node* node) {
  std::vector<std::string> leaves;
  if (node != nullptr) add_leaves_below(*node, {}, leaves);
  std::ranges::sort(leaves);
  return Undisclosed(fmt::format("{}", fmt::join(leaves, "\n")));
}

// The first line of the user's files below a node, because Helm values lie among the chart's defaults.
Place given_place(const Node& node) {
  Place place = node.place;
  for (const Node& item : node.items)
    if (place.line == 0) place = given_place(item);
  for (const Node::Entry& entry : node.entries)
    if (place.line == 0) place = given_place(entry.value);
  return place;
}

}  // namespace

void add_fixed_fields(const std::string& workload, const Node& spec, StoreIdentity& store) {
  for (const char* name : {"serviceName", "selector", "podManagementPolicy"}) {
    const Node* value = spec.find(name);
    store.fixed_fields[{workload, name}] = {{content_of(value)}, value != nullptr ? given_place(*value) : spec.place};
  }
  StoreIdentity::FixedField& claims = store.fixed_fields[{workload, "volumeClaimTemplates"}];
  claims = {{}, spec.place};
  for (const Node& claim : items_below(spec, {"volumeClaimTemplates"})) {
    claims.values.push_back(content_of(&claim));
    if (claims.values.size() == 1 || claims.place.line == 0) claims.place = given_place(claim);
  }
}

StoreName printable_name(const std::string& name, const Place& place) { return {.name = name, .place = place, .shown = shown_name(name)}; }

StoreName name_of_class(const Said<std::string>& storage_class) {
  const std::string& name = storage_class.value;
  return {.name = name, .place = storage_class.place, .shown = name.empty() ? "the default" : first_word(name)};
}

}  // namespace nines::scenarios
