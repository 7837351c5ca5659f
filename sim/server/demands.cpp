#include "sim/server/demands.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/server/controls/keys.hpp"
#include "sim/server/controls/trip_fields.hpp"

namespace nines::scenarios::serve {
namespace {

using Demands = std::map<std::string, std::string>;

// The advice has other defaults for the hours and days, so they are stated wherever they change the rate.
void add_load_demands(const Cluster& cluster, Node* written, Demands& all) {
  constexpr double day_s = 86'400;
  Node* load = tree::entry(written, "load");
  const double unit_s = read_load(all["load"]).value_or(StatedLoad{}).unit_s;
  all["busy-hours"] = unit_s >= day_s ? fmt::format("{:g}", cluster.load.busy_hours) : tree::text_at(load, "busyHours");
  all["working-days"] = unit_s > day_s ? fmt::format("{:g}", cluster.load.working_days) : tree::text_at(load, "workingDays");
  all["peak"] = tree::text_at(load, "peak");
  all["payload"] = tree::text_at(load, "payload") + tree::text_at(load, "size");
  all["retention"] = tree::text_at(tree::entry(written, product_of(cluster).counts_instances() ? "history" : "footprint"), "retention");
}

void add_site_demands(const Scenario& scenario, const analysis::Subject::Cluster& placed, Demands& all) {
  all["sites"] = fmt::format("{}", fmt::join(placed.regions, ", "));
  for (const NodePool& pool : scenario.topology.pools) {
    if (pool.name != scenario.clusters.front().pools.front()) continue;
    all["cores"] = std::to_string(pool.machine.cores);
    all["memory"] = fmt::format("{:.4g}GiB", static_cast<double>(pool.machine.memory_bytes) / 0x1p30);
    if (const auto& price = pool.month) all["price"] = cost::decimal(price->micros, 0) + ' ' + price->currency;
  }
}

}  // namespace

Demands demands_as_requirements(const Source& source, const analysis::Subject& subject, const std::vector<FieldValue>& values) {
  const Scenario& scenario = source.scenario();
  if (scenario.clusters.size() != 1) return {};
  const auto value_of_field = [&](const char* name) {
    const auto found = std::ranges::find(values, name, &FieldValue::name);
    return found == values.end() ? std::string() : found->value;
  };
  Node root = tree_of(source);
  Node* operations = tree::entry(&root, "operations");
  Demands all{{"profile", value_of_field("product")},
              {"place", has_own_sites(scenario) ? "own" : "cloud"},
              {"load", value_of_field("load")},
              {"tasks", value_of_field("tasks")},
              {"platform", tree::text_at(operations, "platform")},
              {"coverage", tree::text_at(operations, "coverage")},
              {"currency", tree::text_at(tree::entry(&root, "costs"), "convertTo")}};
  if (const std::string target = value_of_field("target"); target.ends_with('%')) all["uptime"] = target;
  add_load_demands(scenario.clusters.front(), tree::clusters_of(root).front().node, all);
  if (has_own_sites(scenario)) {
    add_site_demands(scenario, subject.clusters.front(), all);
    all.insert({{"halls", value_of_field("zones")}, {"round-trips", value_of_field("rtt")}});
    for (const FieldValue& value : values)
      if (value.name.starts_with(trip_prefix)) all[value.name] = value.value;
  } else {
    all["cloud"] = std::ranges::count(cloud_names(), scenario.catalogs.prices) > 0 ? scenario.catalogs.prices : "";
    all["region"] = subject.clusters.front().regions.front();
  }
  return all;
}

std::vector<FieldChange> demands_as_changes(const Source& source) {
  Node root = tree_of(source);
  const auto change = [](const char* path, const Node* value) {
    return FieldChange{std::string(key_prefix) + path, value == nullptr ? "" : value->written()};
  };
  if (root.find("cluster") == nullptr) return {};
  std::vector all{change("cluster.load", tree::entry(tree::entry(&root, "cluster"), "load"))};
  // The retention is part of the need, because it sizes the disks.
  const char* keeps = product_of(source.scenario().clusters.front()).counts_instances() ? "history" : "footprint";
  for (const char* key : {"retention", "optimizeRetention", "instancesPerDay", "running"})
    if (const Node* value = tree::entry(tree::entry(tree::entry(&root, "cluster"), keeps), key))
      all.push_back(change(fmt::format("cluster.{}.{}", keeps, key).c_str(), value));
  if (source.scenario().prices) all.push_back({std::string(key_prefix) + "costs.currency", source.scenario().costs.currency});
  all.push_back(change("expect", root.find("expect")));
  return all;
}

}  // namespace nines::scenarios::serve
