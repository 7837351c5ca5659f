#include "scenarios/reader/schema/basis.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/schema/documents/from_document.hpp"
#include "scenarios/reader/schema/open_settings.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/schema/unfit_incidents.hpp"
#include "scenarios/reader/text/repeated_yaml.hpp"

namespace nines::scenarios {
namespace {

// A value that is not in the user's files has line 0. Its column, which no message prints, is then its line in the imported scenario.
Place place_in_files(const Basis& basis, int line) {
  const auto index = static_cast<std::size_t>(line - 1);
  if (index < basis.lines.size() && basis.lines[index].place.line > 0 && !basis.lines[index].is_assumed) return basis.lines[index].place;
  return {basis.files.front().name, 0, line};
}

const BasisLine* line_without_place(const Basis& basis, const Place& place) {
  const auto index = static_cast<std::size_t>(place.column - 1);
  return place.line == 0 && index < basis.lines.size() ? &basis.lines[index] : nullptr;
}

void point_at_files(Node& node, const Basis& basis) {
  node.place = place_in_files(basis, node.place.line);
  for (Node& item : node.items) point_at_files(item, basis);
  for (Node::Entry& entry : node.entries) {
    entry.place = place_in_files(basis, entry.place.line);
    point_at_files(entry.value, basis);
  }
}

// It adds an empty item if the list has none of that name.
Node& item_named_like(const Node& item, Node& list) {
  const auto name_of_item = [](const Node& one) { return one.find("name") == nullptr ? std::string() : one.find("name")->text; };
  const auto found = std::ranges::find(list.items, name_of_item(item), name_of_item);
  return found != list.items.end() ? *found : list.items.emplace_back();
}

// Maps are merged key by key, topics by their names, and a null removes a key. All other values are replaced.
void merge_own_keys(Node& under, const Node& own) {
  if (under.kind != Node::Kind::map || own.kind != Node::Kind::map) {
    under = own;
    return;
  }
  under.place = own.place;
  for (const Node::Entry& entry : own.entries) {
    const auto old = std::find_if(under.entries.begin(), under.entries.end(), [&](const Node::Entry& one) { return one.key == entry.key; });
    const bool is_repeated = own.find(entry.key) != &entry.value;  // It stays in the tree, and the reader reports it.
    if (old == under.entries.end() || is_repeated) {
      under.entries.push_back(entry);
    } else if (entry.value.kind == Node::Kind::missing) {
      under.entries.erase(old);
    } else if (entry.key == "load" && (entry.value.find("appends") != nullptr || entry.value.find("throughput") != nullptr)) {
      *old = entry;
    } else if (entry.key == "topics" && !entry.value.items.empty()) {
      for (const Node& topic : entry.value.items) merge_own_keys(item_named_like(topic, old->value), topic);
    } else {
      if (entry.key == "load" && entry.value.find("processInstances") != nullptr) tree::erase(&old->value, "assumed");
      old->place = entry.place;
      merge_own_keys(old->value, entry.value);
    }
  }
}

Node map_of(const std::string& key, Node value) {
  Node map{.kind = Node::Kind::map, .place = value.place, .entries = {}};
  map.entries.push_back({key, map.place, std::move(value)});
  return map;
}

// "values-prod" for "deploy/values-prod.yaml". It is the name of a scenario without `metadata`.
Node name_after(const std::string& file) {
  std::string name;
  for (const char c : std::filesystem::path(file).stem().string().substr(0, 60)) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    if (is_plain || (!name.empty() && (c == '-' || c == '_' || c == '.'))) name += c;
  }
  return {.kind = Node::Kind::scalar, .quoted = true, .place = {file, 0, 0}, .text = name.empty() ? "imported" : name, .entries = {}};
}

// The scenario's own `history` has the defaults of the format, not the unlimited retention that the import assumes.
void drop_assumed_history(Node& root, const Node& own) {
  const Node* cluster = own.find("cluster");
  if (cluster == nullptr || cluster->find("history") == nullptr) return;
  const auto is_assumed = [](const Node::Entry& entry) {
    const Node* retention = entry.key == "history" ? entry.value.find("retention") : nullptr;
    return retention != nullptr && retention->text == "unlimited";
  };
  for (Node::Entry& section : root.entries)
    if (section.key == "cluster") std::erase_if(section.value.entries, is_assumed);
}

void lay_on_basis(Node& root, Node own, const std::string& file, const Catalogs* catalogs, Context& context) {
  std::erase_if(root.entries,
                [&](const Node::Entry& entry) { return (entry.key == "apiVersion" || entry.key == "kind") && own.find(entry.key) == nullptr; });
  lay_over(root, "metadata.name", name_after(file), root.place, context);
  // The import has applied region and machine. Applying them again gives them their places in the scenario.
  for (const char* key : {"region", "machine", "load"})
    if (const Node* value = own.find(key); value != nullptr && value->kind == Node::Kind::scalar)
      apply_changes(root, {{key, *value, value->place}}, catalogs, context);
  if (const Node* load = own.find("load"); load != nullptr && load->kind == Node::Kind::map)
    merge_own_keys(root, map_of("cluster", map_of("load", *load)));
  if (const Node* several = own.find("clusters")) context.error(several->place, "'from' describes one cluster, so change it under 'cluster'");
  drop_assumed_history(root, own);
  std::erase_if(own.entries, [](const Node::Entry& entry) { return is_from_key(entry.key) || entry.key == "clusters"; });
  merge_own_keys(root, own);
}

bool is_option_of(const Basis& basis, std::string_view key) {
  return std::any_of(basis.options.begin(), basis.options.end(), [&](const Setting& option) { return option.path == key; });
}

// What the sentence about assumptions calls the value of a key. Empty for values that it leaves out.
std::string noun_for(std::string_view parent, std::string_view key, const Basis& basis) {
  if (key == "processInstances" || key == "appends") return "load";
  if (parent == "regions") return key == "name" ? "region" : is_option_of(basis, "zones") ? "" : "zones";
  if (parent == "disk") return key == "type" ? "disk" : "disk size";
  if (key == "type") return "machine";
  if (key == "cores") return "vCPUs of a machine";
  if (key == "profile") return "release";
  for (const char* plain : {"nodes", "brokers", "partitions", "replication", "platform"})
    if (key == plain) return plain;
  return {};
}

void collect_assumed(const Node& node, std::string_view parent, const Basis& basis, std::vector<std::string>& all) {
  for (const Node& item : node.items) collect_assumed(item, parent, basis, all);
  for (const auto& [key, place, value] : node.entries) {
    if (key == "costs") continue;  // The disks there are not those of the brokers.
    const bool is_zones = parent == "regions" && key == "zones";
    if (value.kind != Node::Kind::scalar && !is_zones) {
      collect_assumed(value, key, basis, all);
      continue;
    }
    const BasisLine* line = line_without_place(basis, value.place);
    const std::string noun = line != nullptr && line->is_assumed ? noun_for(parent, key, basis) : "";
    if (noun.empty() || (noun == "region" && is_option_of(basis, "region"))) continue;
    std::string said = noun + ' ' + (is_zones ? std::to_string(value.items.size()) : value.text);
    if (std::find(all.begin(), all.end(), said) == all.end()) all.insert(noun == "load" ? all.begin() : all.end(), std::move(said));
  }
}

}  // namespace

Result<Node> basis_tree(const Basis& basis) {
  auto root = parse_yaml(basis.text, basis.files.front().name, {.bytes = std::size_t{16} << 20, .line_bytes = std::size_t{1} << 20});
  if (!root) return root;
  tree::erase(&*root, "unread");  // The basis has these settings itself, with their places in the files.
  point_at_files(*root, basis);
  return root;
}

std::vector<Setting> left_by_import(const Basis* basis, const std::vector<Setting>& settings) {
  std::vector<Setting> left = settings;
  if (basis != nullptr)
    std::erase_if(left, [&](const Setting& setting) {
      const bool is_short_name = setting.path == "machine" || (setting.path == "region" && setting.value.find_first_of(",[") == std::string::npos);
      const auto is_it = [&](const Setting& option) { return option.path == setting.path && option.value == setting.value; };
      return !is_short_name && std::any_of(basis->options.begin(), basis->options.end(), is_it);
    });
  return left;
}

Result<Node> scenario_tree(const SourceFile& scenario, const Basis* basis, const std::vector<Setting>& settings, const Catalogs* catalogs, Context& context) {
  auto root = parse_repeated_yaml(scenario.text, scenario.name);
  if (root && basis != nullptr && root->find("from") != nullptr) {
    Node own = std::move(*root);
    root = basis_tree(*basis);
    if (root) lay_on_basis(*root, std::move(own), scenario.name, catalogs, context);
  }
  if (root) apply_settings(*root, left_by_import(basis, settings), context, catalogs);
  return root;
}

void put_unread_and_assumed(const Node& root, const Basis& basis, Scenario& scenario) {
  for (Error& setting : open_settings(root, basis)) scenario.unread.push_back(std::move(setting));
  collect_assumed(root, "", basis, scenario.assumed);
}

Result<Scenario> read_root(const Node& root, const std::string& file, const Basis* basis, const Catalogs& catalogs, Context& context) {
  auto scenario = read_root(root, file, catalogs, context);
  if (!scenario || basis == nullptr) return scenario;
  // A basis that an earlier version has stored lacks the key `load.assumed`.
  if (has_assumed_load(root, *basis)) scenario->clusters.front().load.is_assumed = true;
  for (Explanation& one : scenario->explanations) {
    const BasisLine* line = line_without_place(*basis, one.place);
    if (line == nullptr) continue;
    one.source = line->source.empty() ? "the import of " + one.place.file : line->source;
    one.place.column = 0;
  }
  put_unread_and_assumed(root, *basis, *scenario);
  // Warnings about defaults and assumptions would ask the user to edit a text that nobody wrote. The import has its own.
  std::erase_if(scenario->warnings, [&](const Error& warning) { return line_without_place(*basis, warning.place) != nullptr; });
  scenario->warnings.insert(scenario->warnings.begin(), basis->warnings.begin(), basis->warnings.end());
  if (const Wording assumed = assumptions_said(root, *basis); !assumed.text.empty())
    scenario->warnings.insert(scenario->warnings.begin(), Error{Place{file, 0, 0}, "some inputs are " + assumed});
  return scenario;
}

Result<Scenario> read_scenario(const SourceFile& scenario, const Basis* basis, const Catalogs& catalogs, const std::vector<Setting>& settings) {
  Context context;
  auto root = scenario_tree(scenario, basis, settings, &catalogs, context);
  if (!root) return fail(std::move(root.error()));
  Context again = context;
  auto read = read_root(*root, scenario.name, basis, catalogs, context);
  if (read || !leave_out_unfit_incidents(*root, scenario, basis, settings, catalogs, again)) return read;
  return read_root(*root, scenario.name, basis, catalogs, again);
}

bool has_assumed_load(const Node& root, const Basis& basis) {
  const Node* cluster = root.find("cluster");
  const Node* load = cluster != nullptr ? cluster->find("load") : nullptr;
  std::vector<std::string> assumed;
  if (load != nullptr) collect_assumed(*load, "load", basis, assumed);
  return !assumed.empty();
}

Wording assumptions_said(const Node& root, const Basis& basis) {
  std::vector<std::string> all;
  collect_assumed(root, "", basis, all);
  if (all.empty()) return {};
  return fmt::format("assumed, because the files do not specify them: {}", fmt::join(all, ", ")) +
         as_hint(". Give your own with --set, or next to 'from:' in a scenario");
}

std::vector<SourceFile> with_files_of(const Basis* basis, const std::vector<SourceFile>& texts) {
  std::vector<SourceFile> all;
  if (basis != nullptr)
    for (const SourceFile& file : basis->files) all.push_back({file.name, {}});
  all.insert(all.end(), texts.begin(), texts.end());
  return all;
}

}  // namespace nines::scenarios
