#include "sim/server/field_change.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/rewrite.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/detail/business.hpp"
#include "sim/run/figures/subject.hpp"
#include "sim/server/controls/keys.hpp"
#include "sim/server/controls/limit_fields.hpp"
#include "sim/server/controls/other_prices.hpp"
#include "sim/server/controls/trip_fields.hpp"
#include "sim/server/proposed_settings.hpp"

namespace nines::scenarios::serve {
namespace {

// A cold or warm standby starts from a backup, so it gets a daily one if there is none.
std::vector<Setting> recovery_settings(Node& root, const std::string& kind) {
  Node* operations = tree::entry(&root, "operations");
  std::vector<Setting> settings{{"operations.standby.kind", tree::scalar(kind, {}).written()}};
  if (kind == "hot") return settings;
  tree::erase(tree::entry(operations, "standby"), "behind");
  if (tree::entry(operations, "backup") == nullptr) settings.push_back({"operations.backup.every", "24h"});
  return settings;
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

void assume_office_hours(Node& root, const Scenario& scenario, std::vector<std::string>& notes) {
  constexpr double day_s = 86'400;
  Node* load = tree::entry(tree::entry(&root, "cluster"), "load");
  const double unit_s = read_load(rate_in(load)).value_or(StatedLoad{}).unit_s;
  if (load == nullptr || scenario.clusters.front().load.kind != Load::Kind::process_instances) return;
  const auto assume = [&](const char* key, double number, const char* words) {
    if (load->find(key) != nullptr) return;
    tree::put(*load, key, tree::scalar(fmt::format("{:g}", number), {}));
    notes.push_back(fmt::format("The load is assumed to arrive in {:g} {}, as in an advice. Change that under \"More settings\".", number, words));
  };
  if (unit_s >= day_s) assume("busyHours", Business::usual_busy_hours, "busy hours of a day");
  if (unit_s > day_s) assume("workingDays", Business::usual_working_days, "working days of a year");
}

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
    context.warning({}, "the round trips of " + from + " in 'topology.distances' now apply to " + to + ". Check them");
  regions->items = std::move(all);
}

std::vector<Setting> change_prices(Node& root, const Source& source, const std::string& name, std::vector<std::string>& notes, Context& context) {
  const PriceMove move = move_to_prices(name, source);
  for (const auto& [from, to] : move.regions) replace_region(root, from, to, source.catalogs(), context);
  for (const std::string& path : move.removed) erase_key(root, path);
  if (!move.note.empty()) notes.push_back(move.note);
  return move.settings;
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
  if (Node* load = tree::entry(&cluster, "load"); !is.has_topics() && tree::entry(load, "consumerGroups") != nullptr) {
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

// The page gives a corrected price to all candidates, also to those that do not buy the service.
bool is_price_of_unused_service(const std::string& field, const Scenario& scenario) {
  const std::string prices = std::string(key_prefix) + "costs.servicePrices.";
  const auto is_meant = [&](const ServiceCount& one) { return field.starts_with(prices + one.name); };
  return field.starts_with(prices) && std::ranges::none_of(scenario.costs.services, is_meant);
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
  } else if (field == "rtt" && value.empty()) {
    if (Node* distances = tree::entry(tree::entry(&root, "topology"), "distances")) std::erase_if(distances->items, joins_regions);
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

Result<OpenDesign> with_change(const OpenDesign& design, const std::string& field, const std::string& value, const Source& start) {
  const Source& source = design.source;
  if (is_price_of_unused_service(field, source.scenario())) return design;
  Node root = tree_of(source);
  std::vector<Setting> settings;
  std::vector<std::string> notes = field == hours_field ? design.notes : std::vector<std::string>();  // Those of the load stay.
  Context context;
  if (field == settings_field)
    settings = settings_in(value);
  else if (field == hours_field)
    assume_office_hours(root, source.scenario(), notes);
  else if (field.starts_with(key_prefix) && value.empty())
    erase_key(root, field.substr(key_prefix.size()));
  else if (field.starts_with(trip_prefix))
    set_trip(root, field, value, context);
  else if (field.starts_with(limit_prefix))
    set_limit(root, source.scenario(), field, value);
  else if (field == "cloud" || field == std::string(key_prefix) + "catalogs.prices")
    settings = change_prices(root, source, value, notes, context);
  else if (field.starts_with(key_prefix))
    settings = {{field.substr(key_prefix.size()), value}};
  else if (!is_design_field(field))
    return fail(Place{}, "the design has no such field");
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
  for (const Error& warning : context.warnings) notes.push_back(warning.what.fact);
  if (field == "regions" || field == "backups" || field == "recovery" || field == "product") remove_leftovers(root);
  const auto text = rewritten(text_of(root), design_file, {}, "");
  auto changed = text ? open_design(*text, start) : fail(text.error());
  if (changed) changed->notes = std::move(notes);
  return changed;
}

}  // namespace nines::scenarios::serve
