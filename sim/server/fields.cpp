#include "sim/server/fields.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <iterator>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/server/controls/places.hpp"
#include "sim/server/controls/trip_fields.hpp"

namespace nines::scenarios::serve {
namespace {

struct FieldRow {
  const char *name = "", *label = "";
  FormField::Kind kind = FormField::Kind::text;
  const char* help = "";
  const char* key = nullptr;  // Of the cluster, if the schema has the largest count.
  int most = 0;               // Of any other count.
  const char* example = "";
};
constexpr FieldRow field_rows[] = {
    {"product", "Product", FormField::Kind::choice, "The product and its release, which set the default timeouts and rules."},
    {"cloud", "Cloud", FormField::Kind::choice, "Another cloud replaces the regions, machines and disks by similar ones."},
    {"region", "Region", FormField::Kind::choice, "The region in which the brokers run. Prices depend on it."},
    {"regions", "Regions", FormField::Kind::count, "The number of a cloud's regions, or of your own data centres.", nullptr, 15},
    {"zones", "Zones in each", FormField::Kind::count, "The number of zones with brokers. Each has its own power and network.", nullptr, most_zones_of_a_region},
    {"region2", "Second region", FormField::Kind::choice, "Its distance from the first region adds latency to every write."},
    {"region3", "Third region", FormField::Kind::choice, "With three, a majority survives the loss of any one."},
    {"rtt", "Round trip", FormField::Kind::text, "The round-trip time between the regions or data centres, as ping reports it.", nullptr, 0, "4ms"},
    {"brokers", "Brokers", FormField::Kind::count, "The number of servers in the cluster.", "brokers"},
    {"replicas", "Replicas", FormField::Kind::count, "How many servers keep a copy of the same data.", "replication"},
    {"partitions", "Partitions", FormField::Kind::count, "The number of shards that process data in parallel.", "partitions"},
    {"min.insync.replicas", "Minimum in sync", FormField::Kind::count, "A partition rejects writes when fewer replicas than this are in sync.",
     "replication"},
    {"acks", "Producers wait for", FormField::Kind::choice, "Which replicas must store a write before it is acknowledged."},
    {"machine", "Machine", FormField::Kind::choice, "The type of the cluster's machines."},
    {"load", "Load", FormField::Kind::text, "Process instances, messages or bytes: 200/s, 20,000/day or 20MB/s.", nullptr, 0, "200/s"},
    {"tasks", "Tasks per instance", FormField::Kind::text, "The number of tasks that workers complete in one process instance.", nullptr, 0, "1"},
    {"backups", "Backups", FormField::Kind::choice, "A disaster loses the work since the last backup."},
    {"recovery", "Recovery plan", FormField::Kind::choice,
     "The standby in another location. Cold is only a plan, warm has machines ready, and hot is a running copy."},
    {"target", "Availability target", FormField::Kind::choice, "The share of time in which the whole cluster must accept writes."},
};
constexpr std::array region_fields{"region", "region2", "region3"};

// The present value is always among the choices.
FieldValue chosen_value(const char* name, const std::string& value, std::vector<Choice> choices, std::string said) {
  if (std::none_of(choices.begin(), choices.end(), [&](const Choice& one) { return one.value == value; }))
    choices.insert(choices.begin(), {value, value.empty() ? "Not given" : value});
  return {name, value, std::move(choices), std::move(said)};
}

// Any other price list appears by its name while the design has it.
FieldValue cloud_value(const Source& source) {
  std::vector<Choice> choices = cloud_choices(source.catalogs());
  choices.push_back({"own-hardware", "On-premises"});
  const std::string& prices = source.scenario().catalogs.prices;
  if (prices == no_choice) choices.push_back({no_choice, "No prices"});
  const std::string title = cloud_title(prices);
  return chosen_value("cloud", prices, std::move(choices), title.empty() ? "" : "on " + title);
}

// The scenario's own types, and those with a price in its region.
std::vector<Choice> machine_choices(const Source& source, const std::string& region) {
  std::vector<Choice> all;
  const auto add = [&](const MachineType& type) {
    const std::string memory = analysis::size_said(static_cast<double>(type.memory_bytes));
    const char* burstable = type.sustained_share > 0 ? ", burstable" : "";
    all.push_back({type.name, fmt::format("{} ({} vCPU, {}{})", type.name, type.cores, memory, burstable)});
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

void add_in_sync_values(const world::InSyncRules& rules, std::vector<FieldValue>& all) {
  const std::string minimum = std::to_string(rules.min_replicas);
  all.push_back({"min.insync.replicas", minimum, {}, "min. ISR " + minimum});
  const std::string acks = rules.acks == world::Acks::all ? "all" : "1";
  all.push_back({"acks", acks, {{"all", "All in sync (acks=all)"}, {"1", "The leader (acks=1)"}}, "acks=" + acks});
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

}  // namespace

std::string usual_name(const ProfileEntry& entry) { return entry.aliases.empty() ? entry.profile.name : entry.aliases.front(); }

bool is_target(const Expectation& line) {
  using enum Expectation::Comparison;
  return line.metric == analysis::named::uptime_all && (line.comparison == at_least || line.comparison == greater);
}

std::string rate_in(Node* load) { return tree::text_at(load, "processInstances") + tree::text_at(load, "appends") + tree::text_at(load, "rate"); }

bool joins_regions(const Node& distance) {
  const Node* ends = distance.find("between");
  return ends != nullptr && ends->flow().find('/') == std::string::npos;
}

bool is_design_field(const std::string& name) { return std::ranges::count(field_rows, name, &FieldRow::name) > 0; }

std::optional<std::size_t> region_index_of(const std::string& field) {
  for (std::size_t i = 0; i < region_fields.size(); ++i)
    if (field == region_fields.at(i)) return i;
  return std::nullopt;
}

std::vector<FormField> design_fields() {
  const auto schema = nlohmann::ordered_json::parse(json_schema());
  std::vector<FormField> all;
  for (const FieldRow& row : field_rows) {
    const int most = row.key == nullptr ? row.most : schema.at("$defs").at("cluster").at("properties").at(row.key).at("maximum").get<int>();
    all.push_back({row.name, row.label, row.help, row.kind, most, row.example});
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
  all.push_back(cloud_value(source));
  if (const cost::PriceBook* cloud = tree::cloud_of(root, source.catalogs()))
    for (std::size_t r = 0; r < std::min(placed.regions.size(), region_fields.size()); ++r)
      all.push_back(chosen_value(region_fields.at(r), placed.regions[r], region_choices(*cloud), placed.regions[r]));
  add_count("regions", placed.regions.size(), "region");
  add_count("zones", (placed.zones + placed.regions.size() - 1) / placed.regions.size(), "zone");
  if (placed.regions.size() > 1) all.back().said = analysis::number_of(placed.zones, "zone", "zones");
  std::ranges::move(trip_values(root, placed.regions), std::back_inserter(all));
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

}  // namespace nines::scenarios::serve
