#include "sim/server/review/differences.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/explain/repair/scenario_keys.hpp"
#include "sim/run/figures/subject.hpp"

namespace nines::scenarios::serve::review {
namespace {

// The values that a scenario writes, and those that apply, by their paths.
class ScenarioValues {
 public:
  explicit ScenarioValues(const Source& source) {
    for (const Node::Entry& entry : repair::tree_of(source).entries) add(entry.key, entry.value);
    for (const Explanation& one : source.scenario().explanations) applied_.emplace(one.path, one.value);
  }

  const std::vector<std::string>& paths() const { return paths_; }
  bool writes(const std::string& path) const { return written_.contains(path); }
  bool writes_below(const std::string& path) const {
    const auto next = written_.lower_bound(path + '.');
    return next != written_.end() && next->first.starts_with(path + '.');
  }
  std::string value(const std::string& path) const {
    if (writes(path)) return written_.at(path);
    return applied_.contains(path) ? applied_.at(path) : "";
  }

 private:
  void add(const std::string& path, const Node& node) {
    const auto has_name = [](const Node& item) { return item.find("name") != nullptr; };
    if (!node.entries.empty()) {
      for (const Node::Entry& entry : node.entries)
        if (entry.key != "name") add(path + '.' + entry.key, entry.value);
    } else if (!node.items.empty() && std::ranges::all_of(node.items, has_name)) {
      for (const Node& item : node.items) add(path + '.' + item.find("name")->text, item);
    } else {
      paths_.push_back(path);
      written_.emplace(path, node.flow());
    }
  }

  std::vector<std::string> paths_;
  std::map<std::string, std::string> written_, applied_;
};

// 1024Mi equals 1Gi, and 60min equals 1h.
bool is_same_value(const std::string& one, const std::string& other) {
  const std::optional<double> bytes = read_bytes(one), time = read_seconds(one);
  return one == other || (bytes && bytes == read_bytes(other)) || (time && time == read_seconds(other));
}

std::string label_of_path(const std::string& path, const Scenario& scenario) {
  static const std::map<std::string, const char*> labels{
      {"cluster.brokers", "{broker}s"},
      {"cluster.components.secondaryStorage.replicas", "nodes of the secondary storage"},
      {"cluster.controllers.count", "controllers"},
      {"cluster.inSync.minReplicas", "minimum in sync"},
      {"cluster.partitions", "{partition}s"},
      {"cluster.profile", "product"},
      {"cluster.replication", "replicas"},
      {"operations.backup.every", "backup interval"},
      {"operations.standby", "recovery plan"},
      {"operations.standby.kind", "recovery plan"}};
  if (scenario.clusters.size() == 1 &&
      path == "topology.nodePools." + scenario.clusters.front().pools.front() + ".nodes")
    return "Machines";
  const auto own = labels.find(path);
  if (own == labels.end()) return repair::key_label(path);
  return analysis::capitalized(product_of(scenario.clusters.front()).words.say(own->second));
}

std::vector<Difference> places_in_use(const Scenario& before, const Scenario& after) {
  if (before.clusters.size() != 1 || after.clusters.size() != 1) return {};
  const analysis::Subject::Cluster was = subject_of(before.clusters.front(), to_world(before), 0),
                                   is = subject_of(after.clusters.front(), to_world(after), 0);
  const bool is_own = has_own_sites(after);
  std::vector<Difference> all;
  if (was.regions != is.regions)
    all.push_back(
        {"", is_own ? "Sites" : "Regions", analysis::listed(was.regions), analysis::listed(is.regions)});
  if (was.zones != is.zones)
    all.push_back({"", is_own ? "Halls" : "Zones", std::to_string(was.zones), std::to_string(is.zones)});
  return all;
}

// The zones and regions in use say the same as these keys, and more briefly.
bool describes_places(const std::string& path, const Scenario& scenario) {
  return path.starts_with("topology.regions") ||
         path == "topology.nodePools." + scenario.clusters.front().pools.front() + ".zones";
}

std::string value_in_words(const std::string& path, const std::string& value) {
  constexpr std::size_t longest = 60;
  if (value.empty()) return "none";
  if (path.ends_with(".spread") && value != "none")
    return value == "scheduler" ? "by the scheduler" : "by " + value;
  if (path == "operations.standby" && value == "{}") return "cold";
  if (value == "{}") return "on";
  return value.size() > longest ? value.substr(0, value.rfind(' ', longest)) + " …" : value;
}

}  // namespace

std::string Difference::said() const {
  return label + ": " + value_in_words(path, from) + " → " + value_in_words(path, to);
}

std::vector<Difference> differences_between(const Source& before, const Source& after) {
  const ScenarioValues was(before), is(after);
  std::vector<Difference> all = places_in_use(before.scenario(), after.scenario());
  const bool has_moved = !all.empty();
  const auto compare = [&](const std::string& path) {
    if (is_same_value(was.value(path), is.value(path)) || path.starts_with("metadata.")) return;
    if (has_moved && describes_places(path, after.scenario())) return;
    const std::string from = was.writes_below(path) ? "{}" : was.value(path);
    all.push_back({path, label_of_path(path, after.scenario()), from, is.value(path)});
  };
  std::ranges::for_each(is.paths(), compare);
  for (const std::string& path : was.paths())
    if (!is.writes(path) && !is.writes_below(path)) compare(path);
  return all;
}

std::vector<std::string> changes_said(const Source& before, const std::vector<Setting>& settings) {
  std::vector<std::string> all;
  if (const Source::Loaded after = before.with(settings))
    for (const Difference& one : differences_between(before, *after)) all.push_back(one.said());
  return all;
}

}  // namespace nines::scenarios::serve::review
