#include "scenarios/report/picture.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "analysis/report/short_answer.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/run/conclusion.hpp"
#include "scenarios/run/translate/deployment_of.hpp"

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

std::string pictured_backups(const Scenario& scenario) {
  if (!scenario.operations || !scenario.operations->backup) return {};
  const Backup& backup = *scenario.operations->backup;
  const std::string region = has_own_sites(scenario) ? "site" : "region";
  std::string words = "every " + analysis::exact_time_said(seconds(backup.every)) + (has_own_sites(scenario) ? ", kept at " : ", kept in ") +
                      (backup.place == Backup::Place::same_region ? "the same " : "another ") + region;
  if (const auto& standby = scenario.operations->standby)
    words += standby->kind == Standby::Kind::cold ? "; machines are started there after a loss" : "; standby machines run there";
  return words;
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

}  // namespace

bool has_own_sites(const Scenario& scenario) { return scenario.catalogs.faults.starts_with("on-prem"); }

Picture picture_of(const Scenario& scenario, const world::Options& world, const analysis::Metrics& metrics) {
  Picture picture{.is_own = has_own_sites(scenario), .backups = pictured_backups(scenario)};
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
