#include "scenarios/reader/schema/shorthand/single_fault.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/varied.hpp"

namespace nines::scenarios {
namespace {

// A script may also use a mode of the catalogue that is switched off.
const failure::Mode* mode_called(const std::string& name, const Scenario& scenario, const Catalogs& catalogs) {
  const FaultCatalog* catalog = find_catalog(catalogs, scenario.catalogs.faults);
  for (const auto* modes : {&scenario.faults, catalog == nullptr ? &scenario.faults : &catalog->modes})
    for (const failure::Mode& mode : *modes)
      if (mode.name == name) return &mode;
  return nullptr;
}

// The places of one kind in which the first cluster has nodes.
std::vector<std::string> places_with_nodes(failure::Scope scope, const Scenario& scenario) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& name) {
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  };
  const std::vector<std::string>& own = scenario.clusters.front().pools;
  for (const NodePool& pool : scenario.topology.pools)
    for (const Region& region : scenario.topology.regions)
      for (const Zone& zone : region.zones) {
        if (std::count(own.begin(), own.end(), pool.name) == 0 || std::count(pool.occupied.begin(), pool.occupied.end(), zone.name) == 0) continue;
        if (scope == failure::Scope::region_pair) add(region.name);
        if (scope == failure::Scope::zone_pair) add(zone.name);
        if (scope == failure::Scope::pool_in_zone) add(pool.name + '/' + zone.name);
        if (scope == failure::Scope::spot_in_region) add("spot/" + region.name);
        if (scope == failure::Scope::rack && !zone.racks.empty()) add(zone.racks.front());
      }
  return names;
}

Result<std::vector<std::string>> usual_place(const std::string& name, const Scenario& scenario, const Catalogs& catalogs, const Place& place) {
  using enum failure::Scope;
  const failure::Mode* mode = mode_called(name, scenario, catalogs);
  const bool hits_cluster = mode != nullptr ? mode->rollout.has_value() : name == "export-stop" || name == "cut-clients";
  const failure::Scope scope = hits_cluster ? cluster : mode != nullptr ? mode->scope : broker;
  std::vector<std::string> names{"leader"};
  const std::size_t needed = scope == zone_pair || scope == region_pair ? 2 : 1;
  if (scope == cluster) names = {scenario.clusters.front().name};
  if (scope == backbone) names = {"backbone"};
  if (scope == component || scope == external) names = {"secondaryStorage"};
  if (needed == 2 || scope == rack || scope == pool_in_zone || scope == spot_in_region) names = places_with_nodes(scope, scenario);
  if (names.size() < needed)
    return fail(place, scope == rack ? "this fault hits a rack, and the scenario lists none. Try a fault of a node"
                                     : fmt::format("this fault hits the link between two {}s, but the cluster runs in only one",
                                                   scope == zone_pair ? "zone" : "region"));
  names.resize(needed);
  return names;
}

// Such a fault hits one place and never lies between two, so two places get one each.
bool hits_each_place(const std::string& name, const Scenario& scenario, const Catalogs& catalogs) {
  using enum failure::Scope;
  const failure::Mode* mode = mode_called(name, scenario, catalogs);
  if (mode == nullptr) return name == "stop" || name == "planned-stop" || name == "pause";
  return mode->scope == broker || mode->scope == node || mode->scope == zone || mode->scope == region;
}

}  // namespace

Result<Incident> incident_of(const SingleFault& fault, std::optional<Duration> length, const Scenario& scenario, const Catalogs& catalogs, Errors& warnings) {
  const Place of_mode{"--fault " + fault.mode.substr(0, 80), 0, 0}, of_place = fault.on.empty() ? of_mode : Place{"--on " + fault.on.substr(0, 200), 0, 0};
  const auto on = fault.on.empty() ? usual_place(fault.mode, scenario, catalogs, of_mode) : varied_values(fault.on);
  if (!on) return fail(on.error());
  const Duration third = length.value_or(1h) / 3;
  ScriptDocument script{.at = {std::min<Duration>(1min, third), of_mode, true, true},
                        .lasts = {fault.lasts.value_or(std::min<Duration>(5min, third)), of_mode, true, true},
                        .fault = {fault.mode, of_mode, true, true},
                        .on = {{}, of_place, true, true}};
  IncidentDocument document;
  document.name = {fault.mode, of_mode, true, true};
  for (const std::string& name : *on) {
    if (document.script.empty() || hits_each_place(fault.mode, scenario, catalogs)) document.script.push_back(script);
    document.script.back().on.value.push_back({name, of_place, true, true});
  }
  if (document.script.empty()) document.script.push_back(script);
  Scenario with_it = scenario;
  Context context;
  resolve_incidents({document}, catalogs, with_it, context);
  if (context.error_count() > 0) return fail(context.finish());
  warnings = std::move(context.warnings);
  return std::move(with_it.incidents.back());
}

}  // namespace nines::scenarios
