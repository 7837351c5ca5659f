#include "sim/run/figures/machine_notes.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string> baselines_said(const std::vector<NodePool>& pools) {
  std::vector<std::string> notes;
  std::set<std::string> seen;
  for (const NodePool& pool : pools)
    if (pool.machine.sustained_share > 0 && seen.insert(pool.machine.name).second)
      notes.push_back(
          fmt::format("{} is burstable. The figures count only its baseline, which is {:g} % of each vCPU, and the cost "
                      "includes no CPU credits.",
                      analysis::plain(pool.machine.name), 100 * pool.machine.sustained_share));
  return notes;
}

}  // namespace

bool has_unknown_type(const NodePool& pool) { return !pool.type.empty() && !has_known_cores(pool); }

bool has_unknown_capacity(const Scenario& scenario, const Cluster& cluster) {
  return std::ranges::any_of(scenario.topology.pools, [&](const NodePool& pool) {
    const auto is_storage_here = [&](const Component& one) { return one.spec.name == "secondaryStorage" && one.node_pool == pool.name; };
    return has_unknown_type(pool) && (std::ranges::count(cluster.pools, pool.name) > 0 || std::ranges::any_of(cluster.components, is_storage_here));
  });
}

std::vector<analysis::Alarm> unknown_machine_alarms(const Scenario& scenario) {
  std::vector<analysis::Alarm> alarms;
  std::set<std::string> seen;
  for (const NodePool& pool : scenario.topology.pools) {
    if (!has_unknown_type(pool) || !seen.insert(pool.type).second) continue;
    Wording words = unknown_machine_said(pool.type, "");
    // The scenario's warning states the same fact, and may also name a similar type.
    for (const Error& warning : scenario.warnings)
      if (warning.what.fact == words.fact) words = warning.what;
    alarms.push_back({analysis::Alarm::Kind::unsupported, "", words + ".", {unknown_machine_subject}});
  }
  return alarms;
}

std::vector<std::string> burstable_machine_notes(const Scenario& scenario) { return baselines_said(scenario.topology.pools); }

analysis::Alarm with_baseline_named(analysis::Alarm alarm, const Scenario& scenario) {
  const auto cluster = std::ranges::find(scenario.clusters, alarm.cluster, &Cluster::name);
  if (cluster == scenario.clusters.end()) return alarm;
  std::vector<NodePool> pools = scenario.topology.pools;
  std::erase_if(pools, [&](const NodePool& pool) { return std::ranges::count(cluster->pools, pool.name) == 0; });
  for (const std::string& note : baselines_said(pools)) alarm.text += as_detail(' ' + note);
  return alarm;
}

}  // namespace nines::scenarios
