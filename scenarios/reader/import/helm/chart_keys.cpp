#include "scenarios/reader/import/helm/chart_keys.hpp"

#include <algorithm>
#include <array>
#include <functional>

#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_warnings = 20;
constexpr std::array old_sections{"zeebe", "zeebeGateway", "operate", "tasklist"};

// Names that other charts use, and those of this one.
struct Synonym {
  const char* theirs;
  const char* ours;
};
constexpr Synonym synonyms[] = {{"replicas", "clusterSize"},
                                {"replicacount", "clusterSize"},
                                {"brokers", "clusterSize"},
                                {"brokercount", "clusterSize"},
                                {"nodes", "clusterSize"},
                                {"nodecount", "clusterSize"},
                                {"size", "clusterSize"},
                                {"partitions", "partitionCount"},
                                {"replication", "replicationFactor"},
                                {"rf", "replicationFactor"},
                                {"storage", "pvcSize"},
                                {"storagesize", "pvcSize"},
                                {"disksize", "pvcSize"},
                                {"volumesize", "pvcSize"},
                                {"persistence", "pvcSize"},
                                {"storageclass", "pvcStorageClassName"},
                                {"storageclassname", "pvcStorageClassName"},
                                {"pdb", "podDisruptionBudget"},
                                {"cpu", "resources"},
                                {"memory", "resources"}};

// Keys of `global` that the charts inside of this one read: those of Bitnami.
constexpr std::array shared_globals{"imageRegistry", "imagePullSecrets", "storageClass", "defaultStorageClass", "postgresql"};

// A key without its case and its hyphens.
std::string plain(std::string_view key) {
  std::string out;
  for (const char c : key)
    if (c != '-' && c != '_') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return out;
}

bool contains(const std::vector<std::string>& keys, std::string_view key) { return std::find(keys.begin(), keys.end(), key) != keys.end(); }

// Keys of the top level that are for Helm or for people: an umbrella chart switches this one on by 'enabled', and 'x-' begins the name of an anchor.
bool is_for_helm(const std::string& key) { return key == "enabled" || key == "common" || key == "tags" || key.starts_with("x-"); }

using Visit = std::function<void(const Node::Entry& entry, const std::string& section, const std::vector<std::string>& known)>;

void walk(const Node& values, const std::string& section, const ChartDefaults& chart, const Visit& visit) {
  const auto known = chart.keys.find(section);
  if (known == chart.keys.end() || known->second.empty()) return;
  for (const auto& entry : values.entries) {
    if (contains(known->second, entry.key))
      walk(entry.value, section.empty() ? entry.key : section + '.' + entry.key, chart, visit);
    else if (!section.empty() || !is_for_helm(entry.key))
      visit(entry, section, known->second);
  }
}

void remove_unknown_keys(Node& values, const std::string& section, const ChartDefaults& chart) {
  const auto known = chart.keys.find(section);
  if (known == chart.keys.end() || known->second.empty()) return;
  // The reader of the scheduling rules has its own warning about topologySpreadConstraints.
  std::erase_if(values.entries,
                [&](const Node::Entry& entry) { return !contains(known->second, entry.key) && entry.key != "topologySpreadConstraints"; });
  for (Node::Entry& entry : values.entries) remove_unknown_keys(entry.value, section + '.' + entry.key, chart);
}

std::string values_that_matter(const Node::Entry& entry) {
  if (!path_may_matter(entry.key)) return {};
  std::string text = entry.value.text.empty() && entry.value.items.empty() ? "" : entry.value.flow();
  for (const auto& below : entry.value.entries) text += values_that_matter(below);
  return text.empty() ? text : entry.key + ": {" + text + '}';
}

std::size_t count_keys(const Node::Entry& entry) {
  std::size_t count = 1;
  for (const auto& below : entry.value.entries) count += count_keys(below);
  return count;
}

std::string meant(const std::string& key, const std::string& section, const std::vector<std::string>& known, const ChartDefaults& chart) {
  const auto path = [](const std::string& above, const std::string& name) { return above.empty() ? name : above + '.' + name; };
  const std::string word = plain(key);
  for (const auto& candidate : known)
    if (plain(candidate) == word) return path(section, candidate);
  const auto brokers = chart.keys.find(chart.brokers);
  if (section == chart.brokers || section.empty())
    for (const Synonym& synonym : synonyms)
      if (word == synonym.theirs && brokers != chart.keys.end() && contains(brokers->second, synonym.ours)) return path(chart.brokers, synonym.ours);
  if (const std::string near = nearest(key, known); !near.empty()) return path(section, near);
  if (brokers != chart.keys.end() && (section.empty() || section == "global"))
    for (const auto& candidate : brokers->second)
      if (plain(candidate) == word) return path(chart.brokers, candidate);
  return {};
}

}  // namespace

bool reads_old_sections(const Node& values) {
  const auto is = [&](std::initializer_list<const char*> path, std::string_view text) {
    const Node* at = &values;
    for (const char* key : path)
      if ((at = at->find(key)) == nullptr) return false;
    return at->text == text;
  };
  return is({"zeebe", "enabled"}, "true") && !is({"global", "compatibility", "orchestration", "enabled"}, "false");
}

std::size_t count_unknown_keys(const Node& values, const ChartDefaults& chart) {
  std::size_t count = 0;
  walk(values, {}, chart, [&](const Node::Entry& entry, const std::string&, const std::vector<std::string>&) { count += count_keys(entry); });
  // The chart of 8.8 knows the old sections, but it reads them only if they are switched on.
  const Node* zeebe = values.find("zeebe");
  if (zeebe != nullptr && chart.brokers != "zeebe" && (!reads_old_sections(values) || values.find(chart.brokers) == nullptr))
    count += count_keys({"zeebe", {}, *zeebe});
  // Settings of Elasticsearch without its switch are for a chart that runs it by default.
  const Node* elasticsearch = values.find("elasticsearch");
  const bool runs_by_default = std::any_of(chart.values.begin(), chart.values.end(),
                                           [](const auto& value) { return value.key == "elasticsearch.enabled" && value.value.text == "true"; });
  if (elasticsearch != nullptr && !elasticsearch->entries.empty() && elasticsearch->find("enabled") == nullptr && !runs_by_default) ++count;
  return count;
}

void remove_unknown_keys_of_brokers(Node& values, const ChartDefaults& chart) {
  for (Node::Entry& section : values.entries)
    if (section.key == chart.brokers) remove_unknown_keys(section.value, section.key, chart);
}

void name_keys_of_pre_release(const Node& values, const ChartDefaults& chart, std::vector<UnreadSetting>& unread) {
  const std::string command = "helm template RELEASE CHART -f VALUES";
  walk(values, {}, chart, [&](const Node::Entry& entry, const std::string& section, const std::vector<std::string>&) {
    const std::string path = (section.empty() ? "" : section + '.') + first_word(entry.key), value = values_that_matter(entry);
    if (value.empty() || section.ends_with("image") || (section == "global" && std::ranges::count(shared_globals, entry.key) > 0)) return;
    unread.push_back({"the key " + path, value, entry.place,
                      "the final chart does not have it, but this pre-release may; " + rendering_advice(command), Bearing::large, command});
  });
}

void warn_of_unknown_keys(const Node& values, const ChartDefaults& chart, const std::string& release, Errors& warnings) {
  std::size_t count = 0;
  Place last;
  walk(values, {}, chart, [&](const Node::Entry& entry, const std::string& section, const std::vector<std::string>& known) {
    // Other warnings are about these.
    if (section.empty() && (entry.key == "orchestration" || std::find(old_sections.begin(), old_sections.end(), entry.key) != old_sections.end()))
      return;
    if (section == chart.brokers && entry.key == "topologySpreadConstraints") return;
    if (section == "global" && std::find(shared_globals.begin(), shared_globals.end(), entry.key) != shared_globals.end()) return;
    last = entry.place;
    if (++count > most_warnings) return;
    const std::string near = meant(entry.key, section, known, chart);
    // Between braces, the part of a value after a comma becomes such a key.
    if (near.empty() && entry.value.kind == Node::Kind::missing)
      return warnings.push_back({entry.place, "the chart of " + release + " ignores this key, which has no value"});
    warnings.push_back({entry.place, "the chart of " + release + " has no key '" + (section.empty() ? "" : section + '.') + first_word(entry.key) +
                                         "' and ignores it" + (near.empty() ? "" : "; did you mean '" + near + "'?")});
  });
  if (count > most_warnings) warnings.push_back({last, "the chart ignores " + std::to_string(count - most_warnings) + " more unknown keys"});
}

}  // namespace nines::scenarios
