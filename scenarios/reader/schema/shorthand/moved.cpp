#include "scenarios/reader/schema/shorthand/moved.hpp"

#include <algorithm>
#include <map>

#include "scenarios/reader/schema/kafka/names.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"

namespace nines::scenarios {
namespace {

using ValuesByPath = std::map<std::string, std::string>;

// A list counts as one value.
void add_values_by_path(const Node& node, const std::string& path, ValuesByPath& values) {
  if (node.entries.empty()) values[path] = node.flow();
  for (const Node::Entry& entry : node.entries) add_values_by_path(entry.value, path.empty() ? entry.key : path + '.' + entry.key, values);
}

// Whether the setting itself says this value. The names for places give a number or a time, and their keys hold lists.
bool is_said_by(const Setting& setting, const MovedSetting& moved) {
  const bool is_of_places = setting.path == "zones" || setting.path == "regions" || setting.path == "rtt";
  const bool is_translated = !key_of_kafka_name(setting.path).empty();
  return stands_for(setting.path, moved.path) && (is_of_places || is_translated || value_of({setting.value, {}}).value_or(Node{}).flow() == moved.value);
}

}  // namespace

std::vector<MovedSetting> moved_settings(const SourceFile& scenario, const Basis* basis, const std::vector<Setting>& settings, const Catalogs& catalogs) {
  std::vector<Setting> plain = left_by_import(basis, settings);
  // `region` replaces one name wherever it occurs, which changes no other value.
  if (std::erase_if(plain, [](const Setting& setting) { return is_short_name(setting.path) && setting.path != "region"; }) == 0) return {};
  const auto values_with = [&](const std::vector<Setting>& applied) {
    Context ignored;
    ValuesByPath values;
    add_values_by_path(scenario_tree(scenario, basis, applied, &catalogs, ignored).value_or(Node{}), "", values);
    return values;
  };
  const ValuesByPath before = values_with(plain), after = values_with(settings);
  std::vector<MovedSetting> moved;
  for (const auto& [path, value] : after)
    if (const auto old = before.find(path); old == before.end() || old->second != value) moved.push_back({path, value});
  for (const auto& [path, value] : before) {
    const auto below = after.lower_bound(path + '.');
    const bool has_become_map = below != after.end() && below->first.starts_with(path + '.');
    if (!after.contains(path) && !has_become_map) moved.push_back({path, ""});
  }
  std::erase_if(moved, [&](const MovedSetting& one) {
    return std::any_of(settings.begin(), settings.end(), [&](const Setting& setting) { return is_said_by(setting, one); });
  });
  return moved;
}

}  // namespace nines::scenarios
