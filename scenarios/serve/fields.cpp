#include "scenarios/serve/fields.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/catalog/reader/product.hpp"
#include "scenarios/import/helm/helm.hpp"
#include "scenarios/run/figures/subject.hpp"
#include "scenarios/run/translate/translate.hpp"
#include "scenarios/schema/rewrite.hpp"
#include "scenarios/schema/shorthand/shorthand.hpp"
#include "scenarios/schema/shorthand/tree.hpp"
#include "scenarios/serve/proposed_settings.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios::serve {
namespace {

struct FieldRow {
  const char *name = "", *label = "";
  FormField::Kind kind = FormField::Kind::text;
  const char *definition = "", *key = "";  // Its place in the schema.
  int most = 0;                            // For a count whose key is a list.
  const char* example = "";
};
constexpr FieldRow field_rows[] = {
    {"product", "Product", FormField::Kind::choice, "cluster", "profile"},
    {"region", "Region", FormField::Kind::choice, "region", "name"},
    {"regions", "Regions", FormField::Kind::count, "topology", "regions", 15},
    {"zones", "Zones in each", FormField::Kind::count, "nodePool", "zones", most_zones_of_a_region},
    {"region2", "Second region", FormField::Kind::choice, "region", "name"},
    {"region3", "Third region", FormField::Kind::choice, "region", "name"},
    {"brokers", "Brokers", FormField::Kind::count, "cluster", "brokers"},
    {"replicas", "Replicas", FormField::Kind::count, "cluster", "replication"},
    {"partitions", "Partitions", FormField::Kind::count, "cluster", "partitions"},
    {"min.insync.replicas", "Minimum in sync", FormField::Kind::count, "inSync", "minReplicas"},
    {"acks", "Producers wait for", FormField::Kind::choice, "inSync", "acks"},
    {"machine", "Machine", FormField::Kind::choice, "nodePool", "type"},
    {"load", "Load", FormField::Kind::text, "loadByRate", "processInstances", 0, "200/s"},
    {"tasks", "Tasks per instance", FormField::Kind::text, "loadByRate", "tasksPerInstance", 0, "1"},
    {"backups", "Backups", FormField::Kind::choice, "backup", "every"},
    {"recovery", "Recovery plan", FormField::Kind::choice, "standby", "kind"},
    {"target", "Availability target", FormField::Kind::choice, "scenario", "expect"},
};
constexpr std::array region_fields{"region", "region2", "region3"};
constexpr const char* no_choice = "none";

Node tree_of(const Source& source) {
  Node root = parse_yaml(source.inputs().scenario.text, design_file).value_or(Node{});
  Context ignored;
  expand_short_keys(root, source.catalogs(), ignored);
  return root;
}

std::string usual_name(const ProfileEntry& entry) { return entry.aliases.empty() ? entry.profile.name : entry.aliases.front(); }

// The present value is always among the choices.
FieldValue chosen_value(const char* name, const std::string& value, std::vector<Choice> choices, std::string said) {
  if (std::none_of(choices.begin(), choices.end(), [&](const Choice& one) { return one.value == value; }))
    choices.insert(choices.begin(), {value, value.empty() ? "Not given" : value});
  return {name, value, std::move(choices), std::move(said)};
}

std::vector<Choice> region_choices(const cost::PriceBook& cloud) {
  std::vector<Choice> all;
  all.reserve(cloud.regions.size());
  for (const cost::Region& region : cloud.regions) all.push_back({region.name, region.name + (region.city.empty() ? "" : " (" + region.city + ')')});
  std::sort(all.begin(), all.end(), [](const Choice& a, const Choice& b) { return a.value < b.value; });
  return all;
}

// The scenario's own types, and those with a price in its region.
std::vector<Choice> machine_choices(const Source& source, const std::string& region) {
  std::vector<Choice> all;
  const auto add = [&](const MachineType& type) {
    all.push_back({type.name, fmt::format("{} ({} vCPU, {})", type.name, type.cores, analysis::size_said(static_cast<double>(type.memory_bytes)))});
  };
  for (const OwnMachine& own : source.scenario().topology.machines) add(own.type);
  const cost::PriceBook* prices = source.scenario().prices.get();
  for (const MachineType& type : source.catalogs().machines)
    if (prices == nullptr || cost::find_machine(*prices, type.name, region, cost::Purchase::on_demand, cost::Reach::nearest) != nullptr ||
        cost::find_hardware(*prices, type.name, region) != nullptr)
      add(type);
  return all;
}

FieldValue backup_value(Node& root) {
  const std::string every = tree::text_at(tree::entry(tree::entry(&root, "operations"), "backup"), "every");
  std::vector<Choice> choices{{no_choice, "None"}, {"24h", "Every 24 h"}, {"6h", "Every 6 h"}, {"1h", "Every hour"}, {"15min", "Every 15 min"}};
  return chosen_value("backups", every.empty() ? no_choice : every, std::move(choices), every.empty() ? "no backups" : "backups every " + every);
}

FieldValue recovery_value(Node& root) {
  Node* operations = tree::entry(&root, "operations");
  Node *standby = tree::entry(operations, "standby"), *failover = tree::entry(operations, "failover");
  std::string kind = standby == nullptr ? no_choice : tree::text_at(standby, "kind");
  if (kind.empty()) kind = "cold";
  const bool fails_over = failover != nullptr && failover->kind == Node::Kind::map;
  std::vector<Choice> choices{
      {no_choice, fails_over ? "Failover only" : "None"}, {"cold", "Cold standby"}, {"warm", "Warm standby"}, {"hot", "Hot standby"}};
  return chosen_value("recovery", kind, std::move(choices), standby == nullptr ? "no standby" : kind + " standby");
}

// A cold or warm standby starts from a backup, so it gets a daily one if there is none.
std::vector<Setting> recovery_settings(Node& root, const std::string& kind) {
  Node* operations = tree::entry(&root, "operations");
  std::vector<Setting> settings{{"operations.standby.kind", tree::scalar(kind, {}).written()}};
  if (kind == "hot") return settings;
  tree::erase(tree::entry(operations, "standby"), "behind");
  if (tree::entry(operations, "backup") == nullptr) settings.push_back({"operations.backup.every", "24h"});
  return settings;
}

void add_in_sync_values(const world::InSyncRules& rules, std::vector<FieldValue>& all) {
  const std::string minimum = std::to_string(rules.min_replicas);
  all.push_back({"min.insync.replicas", minimum, {}, "min. ISR " + minimum});
  const std::string acks = rules.acks == world::Acks::all ? "all" : "1";
  all.push_back({"acks", acks, {{"all", "All in sync (acks=all)"}, {"1", "The leader (acks=1)"}}, "acks=" + acks});
}

bool is_target(const Expectation& line) {
  using enum Expectation::Comparison;
  return line.metric == analysis::named::uptime_all && (line.comparison == at_least || line.comparison == greater);
}

FieldValue target_value(const Scenario& scenario) {
  std::vector<Choice> choices{{no_choice, "None"}};
  for (const std::string level : {"99", "99.5", "99.9", "99.95", "99.99", "99.995", "99.999"}) choices.push_back({level + '%', level + " %"});
  double highest = 0;
  for (const Expectation& line : scenario.expect)
    if (is_target(line)) highest = std::max(highest, line.value);
  if (highest <= 0) return chosen_value("target", no_choice, std::move(choices), no_target_said);
  const std::string level = fmt::format("{:.10g}", 100 * highest);
  return chosen_value("target", level + '%', std::move(choices), "target " + level + " %");
}

// The other lines of `expect:` stay, in their order.
void set_target(Node& root, const Scenario& scenario, const std::string& level) {
  std::vector<std::string> lines;
  for (const Expectation& line : scenario.expect)
    if (!is_target(line)) lines.push_back(line.text);
  const auto before = std::ranges::find_if(scenario.expect, is_target) - scenario.expect.begin();
  if (level != no_choice) lines.insert(lines.begin() + before, fmt::format("{} >= {}", analysis::named::uptime_all, level));
  if (lines.empty()) return tree::erase(&root, "expect");
  tree::put(root, "expect", tree::list(lines, {}));
}

std::string rate_in(Node* load) { return tree::text_at(load, "processInstances") + tree::text_at(load, "appends") + tree::text_at(load, "rate"); }

// The node pools on which something runs.
std::set<std::string> pools_named_in(const Node& node) {
  std::set<std::string> pools;
  for (const std::string& name : tree::texts_of(node.find("nodePool"))) pools.insert(name);
  for (const Node::Entry& entry : node.entries) pools.merge(pools_named_in(entry.value));
  for (const Node& item : node.items) pools.merge(pools_named_in(item));
  return pools;
}

// A cluster that moves to the region of its backups leaves them its own.
void swap_recovery_region(Node& root, const std::string& from, const std::string& to, std::vector<std::string>& notes) {
  Node* recovery = tree::entry(tree::entry(&root, "operations"), "recoveryRegion");
  if (recovery == nullptr || recovery->text != to || from == to) return;
  recovery->text = from;
  notes.push_back("The cluster has moved to its recovery region, so " + from + " is the recovery region now.");
}

// The short name `region` needs a scenario with one region, so the others are set aside meanwhile.
void replace_region(Node& root, const std::string& from, const std::string& to, const Catalogs& catalogs, Context& context) {
  Node* topology = tree::entry(&root, "topology");
  Node* regions = tree::entry(topology, "regions");
  if (regions == nullptr || from == to) return;
  std::vector<Node> all = std::exchange(regions->items, {});
  for (Node& region : all) {
    if (tree::text_at(&region, "name") == to) context.error({}, "the design already has the region " + to);
    if (tree::text_at(&region, "name") != from) continue;
    regions->items = {region};
    apply_changes(root, parsed_settings({{"region", tree::scalar(to, {}).written()}}, context), &catalogs, context);
    region = regions->items.front();
  }
  if (all.size() > 1 && tree::entry(topology, "distances") != nullptr)
    context.warning({}, "the round trips of " + from + " in 'topology.distances' now apply to " + to + ". Check them in the scenario's text");
  regions->items = std::move(all);
}

// Another release of the same product keeps all keys. Another product keeps the size of the cluster, and the rate in its own unit.
void set_product(Node& root, const Cluster& old, const ProfileEntry& entry, std::vector<std::string>& notes) {
  Node& cluster = *tree::clusters_of(root).front().node;
  const auto put = [](Node& map, const char* key, std::string text) { tree::put(map, key, tree::scalar(std::move(text), {})); };
  put(cluster, "profile", usual_name(entry));
  const Product &was = product_or_default(old.product), &is = product_or_default(entry.product);
  if (was.words.name == is.words.name) return;

  std::set<std::string> pools_before = pools_named_in(root);
  for (const std::string& own : old.pools) pools_before.erase(own);  // The brokers need not name the only pool.
  constexpr std::string_view common[] = {"profile", "nodePool", "brokers", "partitions", "replication", "spread", "load"};
  const auto is_special = [&](const Node::Entry& one) { return std::find(std::begin(common), std::end(common), one.key) == std::end(common); };
  std::vector<std::string> removed;
  for (const Node::Entry& one : cluster.entries)
    if (is_special(one)) removed.push_back(old.path + '.' + one.key);
  std::erase_if(cluster.entries, is_special);
  if (is.is_one_group) {
    tree::erase(&cluster, "partitions");
    put(cluster, "replication", std::to_string(old.brokers));
  } else if (was.is_one_group) {
    put(cluster, "partitions", std::to_string(old.brokers));
  }
  if (Node* load = tree::entry(&cluster, "load"); load != nullptr && !load->entries.empty() && was.load != is.load) {
    const std::string rate = old.load.is_stated_in_bytes ? fmt::format("{:g}/s", old.load.appends_per_s) : rate_in(load);
    for (const Node::Entry& one : load->entries)
      if (one.key != "processInstances" && one.key != "appends" && one.key != "rate" && one.key != "assumed")
        removed.push_back(old.path + ".load." + one.key);
    load->entries.clear();
    put(*load, is.counts_instances() ? "processInstances" : "appends", rate);
    if (old.load.is_assumed) put(*load, "assumed", rate);
  }
  if (Node* load = tree::entry(&cluster, "load"); !is.in_sync && tree::entry(load, "consumerGroups") != nullptr) {
    removed.push_back(old.path + ".load.consumerGroups");
    tree::erase(load, "consumerGroups");
  }
  const auto remove = [&](const std::string& section, const char* key) {
    Node* map = tree::entry(&root, section);
    if (map != nullptr && map->find(key) != nullptr) removed.push_back(section + '.' + key);
    tree::erase(map, key);
  };
  remove("costs", "services");
  if (entry.profile.membership != raft::Membership::joint) remove("operations", "failover");
  for (const char* key : {"management", "incidents"}) {  // This moves the cluster's node, so it comes last.
    if (root.find(key) != nullptr) removed.emplace_back(key);
    tree::erase(&root, key);
  }
  const std::set<std::string> pools_after = pools_named_in(root);
  for (const std::string& pool : pools_before) {
    if (pools_after.contains(pool)) continue;
    removed.push_back("topology.nodePools." + pool);
    tree::erase(tree::entry(tree::entry(&root, "topology"), "nodePools"), pool);
  }
  if (!removed.empty()) notes.push_back("These keys were written for the earlier product and are removed: " + analysis::listed(removed) + '.');
}

// Removes what a change of the shape has left without use: regions that nothing names, and empty sections.
void remove_leftovers(Node& root) {
  for (const char* key : {"operations", "costs"})
    if (const Node* section = root.find(key); section != nullptr && section->entries.empty()) tree::erase(&root, key);
  Node* topology = tree::entry(&root, "topology");
  Node *regions = tree::entry(topology, "regions"), *pools = tree::entry(topology, "nodePools");
  if (regions == nullptr || pools == nullptr) return;
  for (const Node::Entry& pool : pools->entries)
    for (const std::string& zones : tree::texts_of(pool.value.find("zones")))
      if (zones.find('*') < zones.find('/')) return;  // This pattern may match any region.
  std::vector<Node> all = std::exchange(regions->items, {});
  const std::string rest = root.flow();
  for (Node& region : all)
    if (rest.find(tree::text_at(&region, "name")) != std::string::npos) regions->items.push_back(std::move(region));
}

std::string text_of(const Node& root) {
  std::string text;
  for (const Node::Entry& entry : root.entries) text += entry.key + ": " + entry.value.written() + '\n';
  return text;
}

// Edits the tree for a field of the only cluster, and returns the settings that remain to be applied.
std::vector<Setting> edit_cluster(Node& root, const Source& source, const std::string& field, const std::string& value,
                                  std::vector<std::string>& notes, Context& context) {
  const Scenario& scenario = source.scenario();
  Node& cluster = *tree::clusters_of(root).front().node;
  if (field == "product") {
    if (const ProfileEntry* entry = source.catalogs().profile(value))
      set_product(root, scenario.clusters.front(), *entry, notes);
    else
      context.error({}, "there is no such product");
  } else if (const auto index = region_index_of(field)) {
    const std::vector<std::string> regions = subject_of(scenario.clusters.front(), to_world(scenario), 0).regions;
    if (*index >= regions.size()) {
      context.error({}, "the design has only " + analysis::number_of(regions.size(), "region", "regions"));
      return {};
    }
    replace_region(root, regions[*index], value, source.catalogs(), context);
    swap_recovery_region(root, regions[*index], value, notes);
  } else if (field == "tasks" && value.empty()) {
    tree::erase(tree::entry(&cluster, "load"), "tasksPerInstance");
  } else if (field == "tasks" && !read_number(value)) {
    context.error({}, fmt::format("expected a number such as 10, not '{:.60}'", value));
  } else if (field == "load" && (value.empty() || value == "none" || read_rate(value) == 0.0)) {
    tree::put(cluster, "load", tree::scalar("none", {}));
  } else {
    const std::string spread = field == "zones" && value != "1" ? tree::text_at(&cluster, "spread") : "";
    if (spread == "node" || spread == "none") {
      tree::put(cluster, "spread", tree::scalar("zone", {}));
      notes.push_back("The brokers are now spread over the zones: 'spread: zone' has replaced 'spread: " + spread + "'.");
    }
    return {{field, tree::scalar(value, {}).written()}};
  }
  return {};
}

}  // namespace

std::optional<std::size_t> region_index_of(const std::string& field) {
  for (std::size_t i = 0; i < region_fields.size(); ++i)
    if (field == region_fields.at(i)) return i;
  return std::nullopt;
}

std::vector<FormField> design_fields() {
  const auto schema = nlohmann::ordered_json::parse(json_schema());
  std::vector<FormField> all;
  for (const FieldRow& row : field_rows) {
    const auto& key = schema.at("$defs").at(row.definition).at("properties").at(row.key);
    const int most = row.kind == FormField::Kind::count && row.most == 0 ? key.at("maximum").get<int>() : row.most;
    all.push_back({row.name, row.label, key.at("description").get<std::string>(), row.kind, most, row.example});
  }
  return all;
}

std::vector<Choice> product_choices(const Catalogs& catalogs) {
  std::vector<Choice> all;
  all.reserve(catalogs.profiles.size());
  for (const ProfileEntry& entry : catalogs.profiles) all.push_back({usual_name(entry), usual_name(entry)});
  std::sort(all.begin(), all.end(), [](const Choice& a, const Choice& b) { return ::strverscmp(a.value.c_str(), b.value.c_str()) < 0; });
  return all;
}

std::vector<FieldValue> field_values(const Source& source, const analysis::Subject& subject) {
  const Scenario& scenario = source.scenario();
  Node root = tree_of(source);
  if (scenario.clusters.size() != 1) return {backup_value(root), recovery_value(root), target_value(scenario)};
  const Cluster& cluster = scenario.clusters.front();
  const analysis::Subject::Cluster& placed = subject.clusters.at(0);
  const Product& product = product_or_default(cluster.product);
  const std::string& region = placed.regions.at(0);

  std::vector<FieldValue> all;
  const auto add_count = [&](const char* name, std::size_t count, const std::string& noun) {
    all.push_back({name, std::to_string(count), {}, analysis::number_of(count, noun.c_str(), (noun + 's').c_str())});
  };
  const ProfileEntry* entry = source.catalogs().profile(cluster.profile_name);
  const std::string profile = entry != nullptr ? usual_name(*entry) : cluster.profile_name;
  all.push_back(chosen_value("product", profile, product_choices(source.catalogs()), profile));
  if (const cost::PriceBook* cloud = tree::cloud_of(root, source.catalogs()))
    for (std::size_t r = 0; r < std::min(placed.regions.size(), region_fields.size()); ++r)
      all.push_back(chosen_value(region_fields.at(r), placed.regions[r], region_choices(*cloud), placed.regions[r]));
  add_count("regions", placed.regions.size(), "region");
  add_count("zones", (placed.zones + placed.regions.size() - 1) / placed.regions.size(), "zone");
  if (placed.regions.size() > 1) all.back().said = analysis::number_of(placed.zones, "zone", "zones");
  add_count("brokers", placed.brokers, product.words.broker);
  add_count("replicas", static_cast<std::size_t>(cluster.replication), "replica");
  if (!product.is_one_group || cluster.partitions > 1) add_count("partitions", placed.partitions, product.words.partition);
  if (product.in_sync) add_in_sync_values(product.in_sync->rules, all);
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.name == cluster.pools.front()) all.push_back(chosen_value("machine", pool.type, machine_choices(source, region), pool.type));
  Node* load = tree::entry(tree::clusters_of(root).front().node, "load");
  const std::string rate = rate_in(load) + tree::text_at(load, "throughput");
  all.push_back({"load", rate, {}, load == nullptr || load->text == "none" ? "no load" : rate});
  if (cluster.load.kind == Load::Kind::process_instances) {
    const std::string tasks = tree::text_at(load, "tasksPerInstance");
    all.push_back({"tasks", tasks, {}, tasks.empty() || tasks == "1" ? "1 task" : tasks + " tasks"});
  }
  all.insert(all.end(), {backup_value(root), recovery_value(root), target_value(scenario)});
  return all;
}

Result<OpenDesign> with_change(const OpenDesign& design, const std::string& field, const std::string& value, const Source& start) {
  const Source& source = design.source;
  if (field != settings_field && std::none_of(std::begin(field_rows), std::end(field_rows), [&](const FieldRow& row) { return field == row.name; }))
    return fail(Place{}, "the design has no such field");
  Node root = tree_of(source);
  std::vector<Setting> settings;
  std::vector<std::string> notes;
  Context context;
  if (field == settings_field)
    settings = settings_in(value);
  else if (field == "target")
    set_target(root, source.scenario(), value);
  else if ((field == "backups" || field == "recovery") && value == no_choice)
    tree::erase(tree::entry(&root, "operations"), field == "backups" ? "backup" : "standby");
  else if (field == "backups")
    settings = {{"operations.backup.every", tree::scalar(value, {}).written()}};
  else if (field == "recovery")
    settings = recovery_settings(root, value);
  else if (tree::clusters_of(root).size() == 1)
    settings = edit_cluster(root, source, field, value, notes, context);
  else
    return fail(Place{}, "this field needs a scenario with one cluster");
  apply_changes(root, parsed_settings(settings, context), &source.catalogs(), context);
  if (context.error_count() > 0) return fail(context.finish());
  for (const Error& warning : context.warnings) notes.push_back(warning.what);
  if (field == "regions" || field == "backups" || field == "recovery" || field == "product") remove_leftovers(root);
  const auto text = rewritten(text_of(root), design_file, {}, "");
  auto changed = text ? open_design(*text, start) : fail(text.error());
  if (changed) changed->notes = std::move(notes);
  return changed;
}

}  // namespace nines::scenarios::serve
