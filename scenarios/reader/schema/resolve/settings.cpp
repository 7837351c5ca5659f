// Applies settings of the command line, such as `--set cluster.replication=5`. They replace values of the file before it is checked, so that both are
// checked in the same way.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/text/repeated_yaml.hpp"

namespace nines::scenarios {

namespace {

void set_place(Node& node, const Place& place) {
  node.place = place;
  for (auto& item : node.items) set_place(item, place);
  for (auto& entry : node.entries) {
    entry.place = place;
    set_place(entry.value, place);
  }
}

// The child with this name: an entry of a map, or a list element whose key `name` has this value. Null if there is none.
Node* child(Node& node, std::string_view name) {
  for (auto& entry : node.entries)
    if (entry.key == name) return &entry.value;
  for (auto& item : node.items) {
    const Node* own = item.find("name");
    if (own != nullptr && own->text == name) return &item;
  }
  return nullptr;
}

// Whether the scenario has a node pool or a failure mode of this name. Other sections refer to those, such as `costs.pools`.
bool is_declared(const Node& root, std::string_view name) {
  const auto below = [](const Node* map, std::string_view key) { return map == nullptr ? nullptr : map->find(key); };
  return below(below(root.find("topology"), "nodePools"), name) != nullptr || below(root.find("faults"), name) != nullptr;
}

// The first name of a path below `at`. Names may contain dots, so this is the longest beginning of the path that names something.
std::string_view first_name(const Node& root, Node& at, std::string_view path) {
  const std::string_view shortest = path.substr(0, path.find('.'));
  for (std::string_view name = path; name != shortest; name = name.substr(0, name.rfind('.')))
    if (child(at, name) != nullptr || (child(at, shortest) == nullptr && is_declared(root, name))) return name;
  return shortest;
}

}  // namespace

void lay_over(Node& root, std::string_view path, const Node& value, const Place& place, Context& context) {
  if (lay_shorthand(root, path, value, place, context)) return;
  Node* at = &root;
  const std::string_view whole = path;
  while (!path.empty()) {
    // The options of a library have nothing below them, so all dots belong to their names.
    const bool is_option = whole.substr(0, whole.size() - path.size()).ends_with(".client.options.");
    const std::string_view name = is_option ? path : first_name(root, *at, path);
    path.remove_prefix(std::min(path.size(), name.size() + 1));
    if (Node* known = child(*at, name)) {
      at = known;
      continue;
    }
    // A path that continues below a scalar, such as `off` or the short form of a law, turns the scalar into a map.
    if (at->kind == Node::Kind::missing || (at->kind == Node::Kind::scalar && at != &root)) {
      *at = Node{};
      at->kind = Node::Kind::map;
      at->place = place;
    }
    if (at->kind != Node::Kind::map) {
      context.error(place, "there is no element named '" + std::string(name.substr(0, 80)) + "' in this list; list elements are addressed by name");
      return;
    }
    at->entries.push_back({std::string(name), place, Node{}});
    at = &at->entries.back().value;
    at->place = place;
  }
  *at = value;
}

std::optional<Node> value_of(const WrittenText& written) {
  auto value = parse_repeated_yaml(written.text, {});
  if (!value) return std::nullopt;
  set_place(*value, written.place);
  return std::move(*value);
}

std::vector<ParsedSetting> parsed_settings(const std::vector<Setting>& settings, Context& context) {
  std::vector<ParsedSetting> changes;
  for (const auto& setting : settings) {
    const bool is_in_file = setting.place.line > 0;
    const Place place = is_in_file ? setting.place : Place{"--set " + setting.path.substr(0, 200) + '=' + setting.value.substr(0, 200), 0, 0};
    auto value = value_of({setting.value, place});
    if (!value || setting.path.empty())
      context.error(place, setting.path.empty() ? "expected path=value, such as cluster.replication=5" : "the value is empty or not valid YAML");
    else
      changes.push_back({setting.path, std::move(*value), place});
  }
  return changes;
}

void apply_settings(Node& root, const std::vector<Setting>& settings, Context& context, const Catalogs* catalogs) {
  apply_changes(root, parsed_settings(settings, context), catalogs, context);
}

}  // namespace nines::scenarios
