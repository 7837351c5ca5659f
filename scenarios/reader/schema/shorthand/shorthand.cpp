#include "scenarios/reader/schema/shorthand/shorthand.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <utility>

#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/kafka/names.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/shape.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {

namespace {

using tree::ClusterNode;
using tree::clusters_of;
using tree::entry;

struct ShortName {
  std::string_view name;
  std::string_view path;                      // A pattern for the key that holds this value.
  const ParsedSetting* ShapeChanges::*shape;  // Null if the name can be applied alone.
};
constexpr ShortName short_name_rows[] = {{"brokers", "cluster*.brokers", &ShapeChanges::brokers},
                                         {"members", "cluster*.brokers", &ShapeChanges::brokers},
                                         {"replicas", "cluster*.replication", &ShapeChanges::replicas},
                                         {"partitions", "cluster*.partitions", &ShapeChanges::partitions},
                                         {"zones", "topology.nodePools.*.zones", &ShapeChanges::zones},
                                         {"regions", "topology.regions", &ShapeChanges::regions},
                                         {"region", "", nullptr},
                                         {"rtt", "topology.distances", &ShapeChanges::rtt},
                                         {"machine", "topology.nodePools.*.type", nullptr},
                                         {"load", "cluster*.load.processInstances", nullptr},
                                         {"tasks", "cluster*.load.tasksPerInstance", nullptr},
                                         {"election-timeout", "cluster*.raft.electionTimeout", &ShapeChanges::election_timeout}};
// Other names for two of them: the key of a cluster, and Kafka's. Its remaining names are in kafka_names.cpp.
constexpr ShortName other_shape_rows[] = {{"replication", "cluster*.replication", &ShapeChanges::replicas},
                                          {"default.replication.factor", "cluster*.replication", &ShapeChanges::replicas},
                                          {"replication.factor", "cluster*.replication", &ShapeChanges::replicas},
                                          {"num.partitions", "cluster*.partitions", &ShapeChanges::partitions}};

const ShortName* short_name_row(std::string_view name) {
  for (const std::span<const ShortName> rows : {std::span<const ShortName>(short_name_rows), std::span<const ShortName>(other_shape_rows)})
    if (const auto found = std::ranges::find(rows, name, &ShortName::name); found != rows.end()) return &*found;
  return nullptr;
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
    context.error(place, "this scenario has " + std::to_string(regions->items.size()) + " regions, " + analysis::listed(names) +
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
  for (const ClusterNode& cluster : clusters_of(root))
    for (const std::string& name : tree::pool_names_of(root, *cluster.node))
      lay_over(root, "topology.nodePools." + name + ".type", value, place, context);
}

// Null after an error, which names this key of the first cluster.
Node* only_cluster(Node& root, const char* key, const Node& value, const Place& place, Context& context) {
  const std::vector<ClusterNode> clusters = clusters_of(root);
  if (clusters.size() > 1)
    context.error(place, "this scenario has several clusters; name one: --set " + clusters.front().path + key + '=' + value.text);
  return clusters.size() == 1 ? clusters.front().node : nullptr;
}

void set_load(Node& root, const Node& value, const Place& place, Context& context) {
  Node* cluster = only_cluster(root, ".load.processInstances", value, place, context);
  if (cluster == nullptr) return;
  const auto has = [&](const char* key) { return entry(entry(cluster, "load"), key) != nullptr; };
  const bool is_of_bytes = value.text.ends_with("B/s") || value.text.ends_with("bit/s");
  const bool names_other_unit = std::ranges::any_of(std::array{"B/", "bps", "Bps", "bit", "msg", "message", "record"},
                                                    [&](const char* unit) { return value.text.find(unit) != std::string::npos; });
  if (!is_of_bytes && names_other_unit) {
    context.error(place, "expected bytes per second such as 20MB/s, or a rate such as 5000/s; for messages, multiply their rate by their size");
    return;
  }
  const char* key = is_of_bytes                           ? "load.throughput"
                    : has("appends") || has("throughput") ? "load.appends"
                    : has("processInstances")             ? "load.processInstances"
                                                          : "load.rate";
  tree::erase(entry(cluster, "load"), "assumed");
  if (is_of_bytes) tree::erase(entry(cluster, "load"), "rate");
  tree::erase(entry(cluster, "load"), is_of_bytes ? "appends" : "throughput");
  lay_over(*cluster, key, value, place, context);
}

void set_tasks(Node& root, const Node& value, const Place& place, Context& context) {
  Node* cluster = only_cluster(root, ".load.tasksPerInstance", value, place, context);
  if (cluster == nullptr) return;
  Node* load = entry(cluster, "load");
  if (entry(load, "appends") != nullptr || entry(load, "throughput") != nullptr) {
    context.error(place, "only process instances have tasks, and the load of this cluster counts log entries");
    return;
  }
  for (const char* counted : {"recordsPerInstance", "appendsPerInstance"}) tree::erase(load, counted);  // They were counted for another process.
  lay_over(*cluster, "load.tasksPerInstance", value, place, context);
}

void apply_alone(Node& root, const ParsedSetting& change, const Catalogs* catalogs, Context& context) {
  const cost::PriceBook* cloud = change.path == "region" && catalogs != nullptr ? tree::cloud_of(root, *catalogs) : nullptr;
  const cost::Region* in_city = cloud == nullptr ? nullptr : region_at(*cloud, change.value.text);
  if (stands_for("load", change.path))
    for (const ClusterNode& cluster : clusters_of(root))
      if (change.path.starts_with(cluster.path + '.')) tree::erase(entry(cluster.node, "load"), "assumed");
  lay_over(root, change.path, in_city == nullptr ? change.value : tree::scalar(in_city->name, change.value.place), change.place, context);
}

// Kafka's names are only for settings: a file has the section `inSync`.
bool is_top_level_name(std::string_view key) { return std::ranges::count(short_name_rows, key, &ShortName::name) > 0; }

bool is_of_shape(const ParsedSetting& change) {
  const ShortName* row = short_name_row(change.path);
  return row != nullptr && row->shape != nullptr;
}

// Whether the result of the short names for the shape depends on this change.
bool decides_shape(const ParsedSetting& change) {
  const auto is_at = [&](const char* pattern) { return glob(pattern, change.path); };
  const auto patterns = {"region", "machine", "catalogs*", "cluster*.profile", "cluster*.learners", "cluster*.witness"};
  return std::any_of(patterns.begin(), patterns.end(), is_at);
}

Node::Entry* entry_called(Node& map, std::string_view key) {
  const auto found = std::find_if(map.entries.begin(), map.entries.end(), [&](const Node::Entry& one) { return one.key == key; });
  return found == map.entries.end() ? nullptr : &*found;
}

// In a cluster, `members` takes the place of `brokers`. If the brokers come from an imported file, it changes them as a setting does.
void expand_members(Node& cluster, const Catalogs& catalogs, std::vector<ParsedSetting>& changes, Context& context) {
  Node::Entry* members = entry_called(cluster, "members");
  if (members == nullptr) return;
  const Node count = members->value;
  if (const Node::Entry* brokers = entry_called(cluster, "brokers")) {
    if (brokers->place.file == members->place.file)
      context.error(members->place, "give either 'members' or 'brokers', not both");
    else
      changes.push_back({"members", count, members->place});
    return tree::erase(&cluster, "members");
  }
  members->key = "brokers";
  const ProfileEntry* profile = catalogs.profile(tree::text_at(&cluster, "profile"));
  const int voters = tree::number_at(&cluster, "brokers", 0);
  if (profile == nullptr || !product_or_default(profile->product).is_one_group || tree::number_at(&cluster, "replication", voters) != voters) return;
  if (const int learners = tree::number_at(&cluster, "learners", 0); learners > 0 && voters > 0)
    members->value.text = std::to_string(voters + learners);
  if (cluster.find("replication") == nullptr) tree::put(cluster, "replication", count);
}

// In Kafka, one of two such settings wins whatever their order is.
void refuse_rival_names(const std::vector<ParsedSetting>& changes, Context& context) {
  for (auto change = changes.begin(); change != changes.end(); ++change) {
    const std::string_view key = key_of_kafka_name(change->path);
    if (key.empty()) continue;
    const auto is_rival = [&](const ParsedSetting& other) { return other.path != change->path && key_of_kafka_name(other.path) == key; };
    if (const auto rival = std::find_if(changes.begin(), change, is_rival); rival != change)
      context.error(change->place, rival->path + " also sets cluster." + std::string(key) + "; give only one of them");
  }
}

// librdkafka only passes this timeout on to the broker.
void refuse_timeout_of_java(Node& root, const std::vector<ParsedSetting>& changes, Context& context) {
  const auto timeout = std::ranges::find(changes, "request.timeout.ms", &ParsedSetting::path);
  if (timeout == changes.end()) return;
  const Node* library = entry(entry(entry(&root, "cluster"), "client"), "library");
  for (const ParsedSetting& change : changes)
    if (change.path == "cluster.client.library") library = &change.value;
  if (library != nullptr && library->text == "librdkafka")
    context.error(timeout->place,
                  "librdkafka uses another setting to leave an unresponsive broker; write 'cluster.client.options={socket.timeout.ms: 15s}'");
}

Combination apply_in_order(Node& root, const std::vector<ParsedSetting>& changes, const Catalogs* catalogs, Context& context) {
  refuse_timeout_of_java(root, changes, context);
  refuse_rival_names(changes, context);
  const auto first = std::find_if(changes.begin(), changes.end(), is_of_shape);
  ShapeChanges shape;
  std::vector<const ParsedSetting*> later;
  for (auto change = changes.begin(); change != changes.end(); ++change) {
    const auto replaces_it = [&](const ParsedSetting& other) { return is_of_shape(other) && stands_for(other.path, change->path); };
    if (is_of_shape(*change)) {
      shape.*(short_name_row(change->path)->shape) = &*change;
    } else if (const bool is_replaced = std::any_of(std::max(change, first), changes.end(), replaces_it);
               change < first || is_replaced || decides_shape(*change)) {
      apply_alone(root, *change, catalogs, context);
      if (!is_replaced) shape.fixed_paths.push_back(change->path);
    } else {
      later.push_back(&*change);
    }
  }
  if (first == changes.end()) return Combination::possible;
  if (catalogs == nullptr) context.error(first->place, "'" + first->path + "' needs the catalogues");
  const Combination combination = catalogs == nullptr ? Combination::possible : reshape(root, shape, *catalogs, context);
  for (const ParsedSetting* change : later) apply_alone(root, *change, catalogs, context);
  return combination;
}

}  // namespace

const std::vector<std::string>& short_names() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> all;
    for (const ShortName& row : short_name_rows) all.emplace_back(row.name);
    return all;
  }();
  return names;
}

bool is_short_name(std::string_view path) { return short_name_row(path) != nullptr || kafka_setting(path) != nullptr; }

bool stands_for(std::string_view name, std::string_view path) {
  const ShortName *row = short_name_row(name), *other = short_name_row(path);
  if (const std::string_view key = key_of_kafka_name(name); !key.empty())
    return key == key_of_kafka_name(path) || glob("cluster*." + std::string(key), path);
  if (row == nullptr) return false;
  return other != nullptr
             ? other->path == row->path
             : glob(row->path, path) ||
                   (name == "load" && (glob("cluster*.load.appends", path) || glob("cluster*.load.rate", path) || glob("cluster*.load.throughput", path)));
}

bool lay_shorthand(Node& root, std::string_view path, const Node& value, const Place& place, Context& context) {
  if (const ShortName* row = short_name_row(path); !is_short_name(path) || (row != nullptr && row->shape != nullptr)) return false;
  if (value.kind != Node::Kind::scalar) {
    context.error(place, "expected one value");
    return true;
  }
  if (const std::string key(key_of_kafka_name(path)); kafka_setting(path) != nullptr) {
    Node* cluster = only_cluster(root, ('.' + key).c_str(), value, place, context);
    if (const auto ours = cluster != nullptr ? value_of_kafka_name(path, value, context) : std::nullopt)
      lay_over(*cluster, key, *ours, place, context);
  }
  if (path == "region") set_region(root, value, place, context);
  if (path == "machine") set_machine(root, value, place, context);
  if (path == "load") set_load(root, value, place, context);
  if (path == "tasks") set_tasks(root, value, place, context);
  return true;
}

void expand_short_keys(Node& root, const Catalogs& catalogs, Context& context) {
  if (root.find("topology") == nullptr || root.find("from") != nullptr) return;  // The reader refuses such a tree.
  std::vector<ParsedSetting> changes;
  for (const ClusterNode& cluster : clusters_of(root)) expand_members(*cluster.node, catalogs, changes, context);
  for (const Node::Entry& one : root.entries) {
    if (!is_top_level_name(one.key)) continue;
    const auto is_same = [&](const ParsedSetting& earlier) { return stands_for(one.key, earlier.path); };
    if (const auto earlier = std::find_if(changes.begin(), changes.end(), is_same); earlier != changes.end())
      context.error(one.place, "'" + earlier->path + "' in line " + std::to_string(earlier->place.line) + " sets this value already");
    changes.push_back({one.key, one.value, one.place});
  }
  std::erase_if(root.entries, [](const Node::Entry& one) { return is_top_level_name(one.key); });
  apply_in_order(root, changes, &catalogs, context);
}

Combination apply_changes(Node& root, const std::vector<ParsedSetting>& changes, const Catalogs* catalogs, Context& context) {
  if (catalogs != nullptr) expand_short_keys(root, *catalogs, context);
  return apply_in_order(root, changes, catalogs, context);
}

}  // namespace nines::scenarios
