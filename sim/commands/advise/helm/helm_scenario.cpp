// The scenario that reads a file of values with `from:`. It adds what values cannot say: place, machines, load, people and expectations.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/advise/helm/helm_file.hpp"
#include "sim/commands/advise/helm/helm_values.hpp"
#include "sim/commands/advise/lines.hpp"

namespace nines::scenarios {
namespace {

std::string load_of_values(const Load& load) {
  std::string keys = fmt::format("processInstances: {:.6g}/s", load.process_instances_per_s);
  if (load.busy_hours < 24) keys += fmt::format(", busyHours: {:g}", load.busy_hours);
  if (load.working_days < 365) keys += fmt::format(", workingDays: {:g}", load.working_days);
  return keys + ", payload: " + size_value(load.payload_bytes);
}

// The keys of the load that describe the process, as far as the scenario gives them.
std::string process_of_values(const Scenario& scenario, const Cluster& cluster) {
  std::string keys;
  for (const char* key : {"tasksPerInstance", "recordsPerInstance", "appendsPerInstance"})
    for (const Explanation& one : scenario.explanations)
      if (one.path == cluster.path + ".load." + key && !one.place.file.empty()) keys += fmt::format(", {}: {}", key, one.value);
  return keys;
}

// The keys that the scenario gives in a section such as "operations.backup".
FileKey given_section(const Scenario& scenario, const std::string& path) {
  FileKey section{.name = path.substr(path.rfind('.') + 1)};
  for (const Explanation& one : scenario.explanations) {
    if (!one.path.starts_with(path + '.') || one.place.file.empty()) continue;
    if (const std::string key = one.path.substr(path.size() + 1); key.find('.') == std::string::npos) section.below.push_back({key, one.value});
  }
  return section;
}

// Values say nothing about backups, recovery and prices, which the requirements depend on.
std::vector<FileKey> plans_of_values(const Scenario& scenario) {
  FileKey operations{.name = "operations"}, costs{.name = "costs"};
  if (const std::optional<Operations>& given = scenario.operations) {
    if (given->coverage != Operations{}.coverage) operations.below.push_back({"coverage", given->coverage});
    if (given->backup) operations.below.push_back(given_section(scenario, "operations.backup"));
    if (given->standby) operations.below.push_back(given_section(scenario, "operations.standby"));
    if (given->failover) operations.below.push_back(given_section(scenario, "operations.failover"));
    if (!given->recovery_region.empty()) operations.below.push_back({"recoveryRegion", given->recovery_region});
    if (!given->data_area.empty()) operations.below.push_back({"dataIn", given->data_area});
  }
  for (FileKey& key : given_section(scenario, "operations").below)
    if (key.name == "downtimeCost" || key.name == "businessHours" || key.name == "maintenanceWindow") operations.below.push_back(std::move(key));
  if (!scenario.costs.currency.empty() && scenario.costs.currency != "USD") costs.below.push_back({"currency", scenario.costs.currency});
  if (FileKey backups = given_section(scenario, "costs.backups"); !backups.below.empty()) costs.below.push_back(std::move(backups));
  std::vector<FileKey> keys;
  for (const FileKey& key : {operations, costs})
    if (!key.below.empty()) keys.push_back({key.name, key.flow()});
  return keys;
}

// The lines on this cluster and on the bill. Others, such as those on a failure mode of its own, have no meaning for the values.
std::vector<FileKey> expectations_of_values(const Scenario& scenario) {
  namespace named = analysis::named;
  std::set<std::string_view> kept{
      named::uptime_all, named::demand_met, named::throughput_healthy, named::uptime_promise, named::requests_succeeded, named::zones,
      named::rto,        named::rpo,        named::backup_interval,    named::latency_p99,    named::regions_outside,    named::survives_zone};
  if (scenario.topology.machines.empty()) kept.insert(named::cost_month);  // Own machines have no prices there.
  std::vector<std::string> lines;
  for (const Expectation& line : scenario.expect)
    if (kept.contains(line.metric) || line.metric == zone_outage_metric || is_on_clients_rto(line.metric)) lines.push_back(line.text);
  if (lines.empty()) return {};
  return {{"expect", fmt::format("[{}]", fmt::join(lines, ", "))}};
}

// The value of `zones`, which holds for all pools of a region. More zones change nothing for pods and nodes that already have a zone each.
std::string zones_of_values(const HelmDesign& design, const NodePool& brokers, const std::string& region) {
  const auto zones_of = [&](const NodePool& pool) {
    return std::count_if(pool.occupied.begin(), pool.occupied.end(), [&](const std::string& zone) { return zone.starts_with(region + '/'); });
  };
  const auto of_brokers = zones_of(brokers);
  const Component* storage = design.component("secondaryStorage");
  if (storage == nullptr || storage->spec.runs != Runs::process || storage->node_pool.empty()) return std::to_string(of_brokers);
  const NodePool& pool = design.pool(storage->node_pool);
  const auto of_storage = zones_of(pool);
  if (of_storage > of_brokers && std::max(brokers.nodes, design.cluster.brokers) <= std::ssize(brokers.occupied))
    return fmt::format("{}  # For the secondary storage. The brokers leave some of them empty.", of_storage);
  const bool is_apart = of_storage > 0 && storage->spec.replicas <= std::ssize(pool.occupied);
  if (of_storage == of_brokers || (of_storage < of_brokers && is_apart)) return std::to_string(of_brokers);
  return fmt::format("{}  # Also for the secondary storage. The design puts it in other zones, so the figures can differ.", of_brokers);
}

}  // namespace

std::string scenario_of_values(const std::string& values_file, const Scenario& scenario, const Cluster& cluster) {
  const std::vector<NodePool>& pools = scenario.topology.pools;
  const NodePool& pool = *std::find_if(pools.begin(), pools.end(), [&](const NodePool& one) { return one.name == cluster.pools.front(); });
  const PodZones zones = zones_by_region(pool.occupied);
  std::vector<std::string> regions;
  for (const std::vector<std::string>& of_region : zones) regions.push_back(of_region.front().substr(0, of_region.front().find('/')));
  std::vector<FileKey> keys{{"apiVersion", "nines/v1"},
                            {"kind", "Scenario"},
                            {"from", '[' + helm_string(values_file) + ']'},
                            {"region", regions.size() == 1 ? regions.front() : fmt::format("[{}]", fmt::join(regions, ", "))},
                            {"zones", zones_of_values({scenario, cluster, {}}, pool, regions.front())},
                            {"nodes", std::to_string(pool.nodes)}};
  if (!pool.type.empty() && scenario.topology.machines.empty()) keys.push_back({"machine", pool.type});
  if (cluster.load.kind == Load::Kind::process_instances)
    keys.push_back({"load", '{' + load_of_values(cluster.load) + process_of_values(scenario, cluster) + '}'});
  FileKey client = given_section(scenario, cluster.path + ".client");
  for (const char* name : {"options", "via"})
    if (FileKey part = given_section(scenario, cluster.path + ".client." + name); !part.below.empty()) client.below.push_back(std::move(part));
  FileKey own{.name = "cluster"};
  if (!client.below.empty()) own.below.push_back(std::move(client));
  if (const FileKey writer = given_section(scenario, cluster.path + ".components.secondaryStorage.writer"); !writer.below.empty())
    own.below.push_back({"components", "{secondaryStorage: {writer: " + writer.flow() + "}}"});
  if (!own.below.empty()) keys.push_back({own.name, own.flow()});
  for (FileKey& key : plans_of_values(scenario)) keys.push_back(std::move(key));
  for (FileKey& key : expectations_of_values(scenario)) keys.push_back(std::move(key));
  std::string text =
      "# The cluster as the Helm values describe it. Run this file after each change of the values, for example in CI.\n"
      "# Its bill includes only what the values describe.\n";
  for (const FileKey& key : keys) text += key.name + ": " + key.value + '\n';
  return text;
}

}  // namespace nines::scenarios
