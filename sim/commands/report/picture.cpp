#include "sim/commands/report/picture.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/short_answer.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/conclusion.hpp"

namespace nines::scenarios {
namespace {

std::string pictured_name(const Component& component) {
  static const std::map<std::string, std::string> names{{"elasticsearch", "Elasticsearch"},
                                                        {"opensearch", "OpenSearch"},
                                                        {"postgresql", "PostgreSQL"},
                                                        {"rdbms", "Relational database"},
                                                        {"secondaryStorage", "Secondary storage"},
                                                        {"identityProvider", "Identity provider"},
                                                        {"optimizeImporter", "Optimize importer"},
                                                        {"webModeler", "Web Modeler"},
                                                        {"managementIdentity", "Management Identity"},
                                                        {"managementProvider", "Keycloak"},
                                                        {"managementDatabase", "Management database"}};
  const std::string& name = component.spec.name == "secondaryStorage" && !component.kind.empty() ? component.kind : component.spec.name;
  const auto found = names.find(name);
  return found != names.end() ? found->second : analysis::capitalized(name);
}

// Adds one process. `picture` must have all zones of the world.
void draw_process(const world::Options& world, NodeId node, Picture::Part part, Picture& picture) {
  std::vector<Picture::Part>& parts = picture.zones[world.topology.nodes[node.index()].zone.index()].parts;
  const auto known = std::find_if(parts.begin(), parts.end(), [&](const Picture::Part& one) { return one.name == part.name; });
  ++(known == parts.end() ? parts.emplace_back(std::move(part)) : *known).count;
}

void draw_components(const std::vector<Component>& components, const std::string& prefix, const world::Options& world, Picture& picture) {
  const std::vector<services::Component>& running = world.services.components;
  for (const Component& component : components) {
    const auto found = std::find_if(running.begin(), running.end(), [&](const auto& one) { return one.name == prefix + component.spec.name; });
    if (component.of_management || found == running.end()) continue;
    const std::string name = pictured_name(component);
    if (component.spec.runs == Runs::process) {
      for (const std::uint32_t process : found->processes) draw_process(world, world.services.processes[process].node, {.name = name}, picture);
      continue;
    }
    std::vector<std::string>& names = component.spec.runs == Runs::brokers ? picture.embedded : picture.external;
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
}

void draw_backups(const Scenario& scenario, Picture& picture) {
  if (!scenario.operations) return;
  const Operations& operations = *scenario.operations;
  const std::string region = picture.is_own ? "site" : "region";
  const bool are_elsewhere = operations.backup && operations.backup->place == Backup::Place::another_region;
  if (const auto& backup = operations.backup) {
    const std::string place = !are_elsewhere && scenario.topology.regions.size() > 1 ? "the " + region + "s above"
                              : !are_elsewhere                                       ? "the same " + region
                              : operations.recovery_region.empty()                   ? "another " + region
                                                                                     : operations.recovery_region;
    picture.backups = "every " + analysis::exact_time_said(seconds(backup->every)) + (picture.is_own ? ", kept at " : ", kept in ") + place;
  }
  if (are_elsewhere) picture.second_parts.push_back({.name = "Backups", .count = 1});
  if (const auto& standby = operations.standby) {
    const char* name = standby->kind == Standby::Kind::cold   ? "Cold standby without machines"
                       : standby->kind == Standby::Kind::warm ? "Warm standby of the whole installation"
                                                              : "Hot standby of the whole installation";
    picture.second_parts.push_back({.name = name, .count = 1, .is_broker = standby->kind != Standby::Kind::cold});
  }
  if (!picture.second_parts.empty())
    picture.second_region = operations.recovery_region.empty() ? "Another " + region : analysis::capitalized(region) + ' ' + operations.recovery_region;
}

void draw_functions(const std::vector<CapabilitySpec>& capabilities, const std::string& prefix, const analysis::Metrics& metrics, Picture& picture) {
  for (const CapabilitySpec& capability : capabilities) {
    const analysis::Metric* up = find(metrics, prefix + "capability." + capability.name + ".uptime");
    if (up == nullptr) continue;
    picture.functions.push_back({.name = analysis::capitalized(analysis::function_called(capability.name)) +
                                         (prefix.empty() ? "" : " (" + prefix.substr(0, prefix.size() - 1) + ')'),
                                 .availability = analysis::availability_said(*up),
                                 .downtime = up->value ? analysis::time_said((1 - *up->value) * seconds(year)) : ""});
  }
}

// The median. It is marked unless the scenario or the catalogue lists this pair.
std::string trip_time(const Scenario& scenario, const std::string& from, const std::string& to) {
  const std::vector<topology::LinkBetween>& links = scenario.topology.between;
  const auto link = std::ranges::find_if(links, [&](const auto& one) { return std::minmax(one.from, one.to) == std::minmax(from, to); });
  const topology::LinkLaw& law = link == links.end() ? scenario.topology.other_region : link->law;
  const bool is_estimated = std::ranges::count(scenario.explanations, "topology.distances." + from + " - " + to, &Explanation::path) > 0;
  const char* mark = link == links.end() ? " (assumed)" : is_estimated ? " (estimated)" : "";
  return analysis::time_said(2 * seconds(law.minimum + law.jitter_median)) + mark;
}

}  // namespace

std::vector<Picture::Trip> trips_between_regions(const Scenario& scenario) {
  constexpr std::size_t most_regions = 5;  // More pairs do not fit on the paper.
  std::set<std::string> used;
  for (const NodePool& pool : scenario.topology.pools)
    for (const std::string& zone : pool.occupied) used.insert(zone.substr(0, zone.find('/')));
  std::vector<Picture::Trip> trips;
  const std::vector<Region>& regions = scenario.topology.regions;
  for (auto a = regions.begin(); a != regions.end() && used.size() <= most_regions; ++a)
    for (auto b = std::next(a); b != regions.end(); ++b)
      if (used.contains(a->name) && used.contains(b->name)) trips.push_back({a->name, b->name, trip_time(scenario, a->name, b->name)});
  return trips;
}

std::string trips_said(const std::vector<Picture::Trip>& trips) {
  std::string words;
  for (const auto& [from, to, time] : trips) words += fmt::format("{}from {} to {} {}", words.empty() ? "" : ", ", from, to, time);
  return words;
}

Picture picture_of(const Scenario& scenario, const world::Options& world, const analysis::Metrics& metrics) {
  Picture picture{.is_own = has_own_sites(scenario)};
  picture.trips = trips_between_regions(scenario);
  draw_backups(scenario, picture);
  for (const topology::Zone& zone : world.topology.zones) picture.zones.push_back({world.topology.regions[zone.region.index()].name, zone.name, {}});
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const std::string prefix = metric_prefix(world, c), name = prefix.empty() ? "Broker" : "Broker of " + cluster.name;
    for (std::size_t b = 0; b < static_cast<std::size_t>(cluster.brokers); ++b)
      draw_process(world, world.brokers[first_broker(scenario, c) + b].node, {.name = name, .is_broker = true}, picture);
    draw_components(cluster.components, prefix, world, picture);
    draw_functions(cluster.capabilities, prefix, metrics, picture);
  }
  if (scenario.management) {
    draw_components(scenario.management->components, "management.", world, picture);
    draw_functions(scenario.management->capabilities, "", metrics, picture);
  }
  std::erase_if(picture.zones, [](const Picture::Zone& zone) { return zone.parts.empty(); });
  return picture;
}

}  // namespace nines::scenarios
