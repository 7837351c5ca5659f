#include "scenarios/reader/schema/catalog_paths.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/text/repeated_yaml.hpp"

namespace nines::scenarios {
namespace {

Node tree_with(const SourceFile& scenario, const std::vector<Setting>& settings) {
  Node root = parse_repeated_yaml(scenario.text, scenario.name).value_or(Node{});
  Context ignored;
  apply_settings(root, settings, ignored);
  return root;
}

std::vector<CatalogPath> paths_in(const Node& root) {
  std::vector<CatalogPath> all;
  const Node* section = root.find("catalogs");
  if (section == nullptr) return all;
  const auto add = [&](const std::string& key, const Node& value) {
    if (value.kind == Node::Kind::scalar && is_catalog_path(value.text)) all.push_back({key, value.text, value.place});
  };
  for (const char* key : {"prices", "distances", "faults", "files"})
    if (const Node* value = section->find(key)) add(key, *value);
  if (const Node* files = section->find("files"))
    for (const Node& item : files->items) add("files", item);
  return all;
}

std::vector<std::string> further_files(const std::vector<CatalogPath>& paths) {
  std::vector<std::string> files;
  for (const CatalogPath& one : paths)
    if (one.key == "files") files.push_back(one.path);
  return files;
}

}  // namespace

bool is_catalog_path(std::string_view value) {
  const bool has_control = std::any_of(value.begin(), value.end(), [](unsigned char c) { return c < ' ' || c == 0x7f; });
  return !has_control && (value.ends_with(".yaml") || value.ends_with(".yml"));
}

bool sets_catalogs(std::string_view path) { return path == "catalogs" || path.starts_with("catalogs."); }

std::vector<CatalogPath> catalog_paths(const SourceFile& scenario, const std::vector<Setting>& settings) {
  return paths_in(tree_with(scenario, settings));
}

Result<std::vector<CatalogPath>> catalog_paths(const SourceFile& scenario, const std::vector<Setting>& settings, const Sweep& sweep) {
  const Node base = tree_with(scenario, settings);
  const std::vector<std::string> shared = further_files(paths_in(base));
  std::vector<CatalogPath> all;
  for (const Axis& axis : sweep.axes) {
    for (const AxisPath& varied : axis.paths) {
      if (!sets_catalogs(varied.path)) continue;
      for (const WrittenText& written : varied.values) {
        Node root = base;
        Context ignored;
        lay_over(root, varied.path, value_of(written).value_or(Node{}), varied.place, ignored);
        const std::vector<CatalogPath> paths = paths_in(root);
        if (further_files(paths) != shared)
          return fail(written.place, "a sweep cannot vary catalogs.files. Name all files in the scenario, and vary the machine, disk or profile");
        all.insert(all.end(), paths.begin(), paths.end());
      }
    }
  }
  return all;
}

}  // namespace nines::scenarios
