// The scenario that reads a file of values with `from:`. It adds what values cannot say: place, machines, load, people and expectations.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/advise/helm/helm_file.hpp"
#include "scenarios/advise/helm/helm_values.hpp"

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

// Values say nothing about backups and further items of the bill, so only expectations of availability and throughput carry over.
std::vector<FileKey> expectations_of_values(const Scenario& scenario) {
  namespace named = analysis::named;
  const std::set<std::string_view> kept{named::uptime_all, named::demand_met, named::throughput_healthy};
  std::vector<std::string> lines;
  for (const Expectation& line : scenario.expect)
    if (kept.contains(line.metric)) lines.push_back(line.text);
  if (lines.empty()) return {};
  return {{"expect", fmt::format("[{}]", fmt::join(lines, ", "))}};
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
                            {"zones", std::to_string(zones.front().size())},
                            {"nodes", std::to_string(pool.nodes)}};
  if (!pool.type.empty() && scenario.topology.machines.empty()) keys.push_back({"machine", pool.type});
  if (cluster.load.kind == Load::Kind::process_instances)
    keys.push_back({"load", '{' + load_of_values(cluster.load) + process_of_values(scenario, cluster) + '}'});
  if (const auto& operations = scenario.operations; operations && (operations->failover || operations->coverage != Operations{}.coverage))
    keys.push_back({"operations", fmt::format("{{coverage: {}{}}}", operations->coverage, operations->failover ? ", failover: {}" : "")});
  for (FileKey& key : expectations_of_values(scenario)) keys.push_back(std::move(key));
  std::string text = "# The cluster as the Helm values describe it. Run this file after each change of the values, for example in CI.\n";
  for (const FileKey& key : keys) text += key.name + ": " + key.value + '\n';
  return text;
}

}  // namespace nines::scenarios
