#include "sim/commands/sweep/released_legends.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/summary.hpp"
#include "scenarios/reader/schema/resolve/evictions.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace {

enum class Released : std::uint8_t { first, second, third };  // The commits 695673d, e527e878 and 0b4fe533.

// The hash of each release's sources, which its journals hold.
constexpr std::array<std::pair<Released, std::string_view>, 3> released_sources{
    {{Released::third, "590bcf506033df14"}, {Released::second, "5cad0d1b86034cc0"}, {Released::first, "e0fde44b42822576"}}};

enum InCatalog : unsigned { in_clouds = 1, in_premises = 2, in_local = 4, in_sites = in_clouds | in_premises, in_all = in_sites | in_local };

struct ReleasedMode {
  std::string_view name;
  unsigned catalogs;
  Released since = Released::first;
};

// In the order that the catalogues had.
constexpr ReleasedMode released_modes[] = {{"broker-crash", in_all},
                                           {"process-pause", in_all},
                                           {"vm-pause", in_clouds},
                                           {"vm-freeze", in_clouds},
                                           {"node-loss", in_clouds},
                                           {"node-replacement", in_clouds},
                                           {"host-reboot", in_local},
                                           {"node-hardware", in_premises},
                                           {"disk-loss", in_premises | in_local},
                                           {"rack-network", in_sites},
                                           {"power-unit", in_sites},
                                           {"zone-outage", in_sites},
                                           {"region-outage", in_sites},
                                           {"zone-loss", in_sites, Released::second},
                                           {"site-loss", in_sites, Released::second},
                                           {"neighbours-loss", in_clouds, Released::second},
                                           {"zone-partition", in_sites},
                                           {"region-partition", in_sites},
                                           {"backbone-cut", in_clouds, Released::third},
                                           {"region-entry", in_clouds, Released::third},
                                           {"provider-entry", in_clouds, Released::third},
                                           {"gray-network", in_sites},
                                           {"rolling-upgrade", in_sites},
                                           {"node-patching", in_sites},
                                           {"operator-error", in_sites},
                                           {"operator-slip", in_all},
                                           {"common-software", in_sites},
                                           {"component-crash", in_all},
                                           {"external-outage", in_all},
                                           {"exporter-stuck", in_sites, Released::third}};

constexpr std::string_view released_capabilities[] = {"start-process-instance", "complete-job",       "call-out",     "be-called",
                                                      "work-on-user-tasks",     "monitor-in-operate", "read-reports", "log-in",
                                                      "administer-identities",  "manage-clusters",    "model"};

// Users' own catalogues are in the journal, and stay as they are.
void keep_released_modes(Released release, FaultCatalog& catalog) {
  const std::string& name = catalog.name;
  const unsigned which = name == "public-cloud" || name == "cloud-vm" ? in_clouds
                         : name == "on-prem"                          ? in_premises
                         : name == "local-dev"                        ? in_local
                                                                      : InCatalog{};
  if (which == 0) return;
  const std::vector<failure::Mode> today = std::exchange(catalog.modes, {});
  for (const ReleasedMode& released : released_modes)
    for (const failure::Mode& mode : today)
      if (mode.name == released.name && released.since <= release && (released.catalogs & which) != 0) catalog.modes.push_back(mode);
}

void keep_released_capabilities(ServiceCatalog& catalog) {
  if (catalog.is_own) return;
  const std::vector<CapabilitySpec> today = std::exchange(catalog.capabilities, {});
  for (const std::string_view name : released_capabilities)
    for (const CapabilitySpec& capability : today)
      if (capability.name == name) catalog.capabilities.push_back(capability);
}

// Leaves out what today's code adds to a world, whatever the catalogues say.
world::Options released_world(Released release, const Scenario& scenario) {
  world::Options world = to_world(scenario);
  if (release < Released::third)
    std::erase_if(world.modes, [](const failure::Mode& mode) { return mode.effect == failure::Effect::full_disk || is_default_eviction(mode); });
  if (release < Released::second)
    std::erase_if(world.services.capabilities, [](const services::Capability& capability) {
      return capability.name == analysis::named::every_cluster || capability.name == analysis::named::some_cluster;
    });
  return world;
}

std::optional<analysis::Legend> legend_of(Released release, const Space& space, std::uint64_t point) {
  Catalogs catalogs = space.catalogs();
  for (FaultCatalog& catalog : catalogs.faults) keep_released_modes(release, catalog);
  for (ServiceCatalog& catalog : catalogs.services) keep_released_capabilities(catalog);
  const auto scenario = space.with(catalogs).scenario(point);
  if (!scenario || !*scenario) return std::nullopt;
  return analysis::Summary(released_world(release, **scenario)).legend();
}

}  // namespace

std::vector<analysis::Legend> released_legends(const Space& space, std::uint64_t point, std::string_view identity) {
  const auto wrote_it = [&](const auto& release) { return identity.find(release.second) != std::string_view::npos; };
  const bool is_released = std::any_of(released_sources.begin(), released_sources.end(), wrote_it);
  std::vector<analysis::Legend> all;
  for (const auto& release : released_sources)
    if (!is_released || wrote_it(release))
      if (auto legend = legend_of(release.first, space, point)) all.push_back(std::move(*legend));
  return all;
}

}  // namespace nines::scenarios
