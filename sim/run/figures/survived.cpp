#include "sim/run/figures/survived.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "models/failure/timeline.hpp"
#include "models/services/watch.hpp"
#include "models/world/consequences.hpp"
#include "models/world/plan.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::scenarios {
namespace {

using failure::Scope;

// The places of one kind that hold the replicas of a partition, each with its number of replicas. The fullest comes first.
using Places = std::vector<std::pair<std::size_t, std::uint32_t>>;

Places places_of(const world::Options& world, const std::vector<world::Replica>& replicas, Scope scope, std::optional<std::uint32_t> but_zone = {}) {
  std::map<std::uint32_t, std::size_t> counts;
  for (const world::Replica& replica : replicas) {
    const std::size_t node = world.brokers[replica.broker.index()].node.index(), zone = world.topology.nodes[node].zone.index();
    if (zone != but_zone) ++counts[static_cast<std::uint32_t>(scope == Scope::zone ? zone : node)];
  }
  Places places;
  for (const auto& [place, count] : counts) places.emplace_back(count, place);
  std::stable_sort(places.begin(), places.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
  return places;
}

// How many of `machines` can fail in their order, in addition to the brokers in `gone`. Absent if those already take a quorum.
std::optional<std::size_t> spare_machines(const world::Consequences& consequences, const Places& machines, std::vector<std::uint32_t> gone) {
  if (consequences.without(gone).no_quorum > 0) return std::nullopt;
  std::size_t spare = 0;
  for (const auto& machine : machines) {
    for (const std::uint32_t broker : consequences.inside(Scope::node, machine.second)) gone.push_back(broker);
    std::sort(gone.begin(), gone.end());
    if (consequences.without(gone).no_quorum > 0) break;
    ++spare;
  }
  return spare;
}

bool survives_each(const world::Consequences& consequences, Scope scope, std::size_t places) {
  for (std::uint32_t place = 0; place < places; ++place)
    if (consequences.without(consequences.inside(scope, place)).no_quorum > 0) return false;
  return true;
}

// How many machines may fail without costing the controllers their quorum and a partition a replica. Absent for Raft.
std::optional<std::size_t> spare_by_controllers(const world::Options& world, std::size_t cluster, const world::Consequences& consequences) {
  std::vector<world::Replica> controllers;
  for (const BrokerId controller : world.clusters[cluster].controllers()) controllers.push_back({.broker = controller});
  if (controllers.empty()) return std::nullopt;
  std::vector<std::uint32_t> gone;
  std::size_t failed = 0;
  for (const auto& machine : places_of(world, controllers, Scope::node)) {
    for (const std::uint32_t broker : consequences.inside(Scope::node, machine.second)) gone.push_back(broker);
    std::sort(gone.begin(), gone.end());
    ++failed;
    if (const world::PartitionCounts counts = consequences.without(gone); counts.stops_controllers) return counts.no_quorum > 0 ? failed - 1 : failed;
  }
  return failed;
}

// Partitions whose machines and zones are equally full survive the same, so only one of each kind is tried.
void add_machines(const world::Options& world, std::size_t cluster, const world::Consequences& consequences, analysis::SurvivedFailures& survives) {
  const bool is_by_zone = std::any_of(world.modes.begin(), world.modes.end(),
                                      [](const failure::Mode& mode) { return mode.rollout && mode.rollout->by == failure::Rollout::By::zone; });
  survives.has_upgrades = std::any_of(world.modes.begin(), world.modes.end(), [](const failure::Mode& mode) { return traits(mode.effect).planned; });
  std::set<std::vector<std::size_t>> kinds;
  for (const std::vector<world::Replica>& replicas : world.clusters[cluster].partitions) {
    const Places machines = places_of(world, replicas, Scope::node), zones = places_of(world, replicas, Scope::zone);
    std::vector<std::size_t> kind{zones.front().first, replicas.front().topic};
    for (const auto& machine : machines) kind.push_back(machine.first);
    const bool is_first = kinds.empty();
    if (!kinds.insert(kind).second) continue;
    const std::size_t spare = spare_machines(consequences, machines, {}).value_or(0);
    const std::uint32_t zone = zones.front().second;
    const auto upgrading = is_by_zone ? spare_machines(consequences, places_of(world, replicas, Scope::node, zone), consequences.inside(Scope::zone, zone))
                           : spare > 0 ? std::optional(spare - 1)
                                       : std::nullopt;
    survives.machines = is_first ? spare : std::min(survives.machines, spare);
    survives.upgrading = is_first ? upgrading : std::min(survives.upgrading, upgrading);
    survives.shares_machines = survives.shares_machines || machines.front().first > 1;
  }
  if (const auto spare = spare_by_controllers(world, cluster, consequences); spare && *spare < survives.machines) {
    survives.machines = *spare;
    survives.upgrading = std::min(survives.upgrading, *spare > 0 ? std::optional(*spare - 1) : std::nullopt);
  }
}

std::vector<std::string> capabilities_lost_with(Scope place, const world::Options& world, std::size_t cluster) {
  const std::vector<services::Capability>& all = world.services.capabilities;
  const failure::Mode* mode = all.empty() ? nullptr : usual_fault(world, cluster, place, failure::DiskDamage::none);
  if (mode == nullptr) return {};
  const std::vector<ZoneEffect> effects = zone_effects(world, *mode);
  std::vector<std::string> lost;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (effects[i].is_final && (all[i].cluster ? all[i].cluster == cluster : place == Scope::region)) lost.push_back(all[i].name);
  return lost;
}

}  // namespace

analysis::SurvivedFailures survived_failures(const world::Options& world, std::size_t cluster) {
  const world::Consequences consequences(world, cluster);
  analysis::SurvivedFailures survives;
  survives.zone = survives_each(consequences, Scope::zone, world.topology.zones.size());
  survives.region = survives_each(consequences, Scope::region, world.topology.regions.size());
  survives.region_by_failover = world::failover_of(world, cluster) != nullptr;
  add_machines(world, cluster, consequences, survives);
  if (survives.zone) survives.zone_takes = capabilities_lost_with(Scope::zone, world, cluster);
  if (survives.region || survives.region_by_failover) survives.region_takes = capabilities_lost_with(Scope::region, world, cluster);
  return survives;
}

analysis::SurvivedFailures survived_machines(const world::Options& world, std::size_t cluster) {
  analysis::SurvivedFailures survives;
  add_machines(world, cluster, world::Consequences(world, cluster), survives);
  return survives;
}

std::vector<ZoneEffect> zone_effects(const world::Options& world, const failure::Mode& mode) {
  const world::Plan plan(world);
  const Instant end = Instant{} + from_seconds(world::mean_repair_s(mode));
  std::vector<ZoneEffect> effects(world.services.capabilities.size());
  for (const failure::Element& zone : failure::elements_of(plan.site, mode)) {
    const std::array<failure::Change, 1> fault{{{.at = Instant{}, .element = zone}}};
    for (const services::CapabilityOutage& outage : plan.watch->outages(fault, {}, {}, end)) {
      ZoneEffect& effect = effects[outage.capability];
      effect.longest = std::max(effect.longest, outage.end - outage.start);
      effect.is_final = effect.is_final || outage.end >= end;
    }
  }
  return effects;
}

const failure::Mode* usual_fault(const world::Options& world, std::size_t cluster, failure::Scope scope, failure::DiskDamage damage) {
  const world::Consequences consequences(world, cluster);
  const failure::Mode* usual = nullptr;
  for (const failure::Mode& mode : world.modes) {
    const failure::DiskDamage destroyed = traits(mode.effect).destroys() ? traits(mode.effect).disk : failure::DiskDamage::none;
    if (mode.scope != scope || !traits(mode.effect).crashes() || destroyed != damage || mode.replacement || consequences.of(mode).empty()) continue;
    if (usual == nullptr || mode.up_time.mean_s() < usual->up_time.mean_s()) usual = &mode;
  }
  return usual;
}

}  // namespace nines::scenarios
