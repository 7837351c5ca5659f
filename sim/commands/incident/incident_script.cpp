#include "sim/commands/incident/incident_script.hpp"

#include <algorithm>
#include <map>
#include <memory>

#include "scenarios/reader/schema/script_terms.hpp"
#include "sim/commands/incident/incident_changes.hpp"
#include "sim/engine/cluster/simulate.hpp"

namespace nines::scenarios {
namespace {

std::string place_of(const world::Options& world, BrokerId id, failure::Scope scope) {
  const world::Broker& broker = world.brokers[id.index()];
  const topology::Node& node = world.topology.nodes[broker.node.index()];
  const topology::Zone& zone = world.topology.zones[node.zone.index()];
  switch (scope) {
    case failure::Scope::node: return node.name;
    case failure::Scope::zone: return zone.name;
    case failure::Scope::region: return world.topology.regions[zone.region.index()].name;
    default: return broker.name;
  }
}

// A replica of the first partition outside the leader's place. It prefers one that none of these faults has taken.
BrokerId follower_of(const world::Options& world, std::size_t cluster, BrokerId leader, failure::Scope scope, const std::vector<std::string>& taken) {
  std::vector<BrokerId> followers;
  for (const world::Replica& replica : world.clusters[cluster].partitions.front())
    if (place_of(world, replica.broker, scope) != place_of(world, leader, scope)) followers.push_back(replica.broker);
  SIM_CHECK(!followers.empty(), "the first partition has no follower apart from its leader");
  const auto running = std::ranges::find_if(
      followers, [&](BrokerId one) { return std::ranges::none_of(taken, [&](const std::string& name) { return holds(world, name, one.index()); }); });
  return running != followers.end() ? *running : followers.front();
}

// `names` with the leader and a follower in place of their roles.
std::vector<std::string> with_roles_filled(std::vector<std::string> names, const world::Options& world, std::size_t cluster, BrokerId leader,
                                           const std::vector<std::string>& taken) {
  for (std::string& name : names) {
    if (const auto own = std::ranges::find(leader_places, name, &LeaderPlace::name); own != leader_places.end())
      name = place_of(world, leader, own->scope);
    else if (const auto other = std::ranges::find(follower_places, name, &LeaderPlace::name); other != follower_places.end())
      name = place_of(world, follower_of(world, cluster, leader, other->scope, taken), other->scope);
  }
  return names;
}

// The elements that are stopped, paused or cut off at this time by the faults whose elements are known.
std::vector<std::string> taken_at(Duration at, const world::Options& world, const std::vector<bool>& is_known) {
  std::vector<std::string> names;
  for (std::size_t f = 0; f < world.script.size(); ++f) {
    const failure::ScriptedFault& fault = world.script[f];
    const bool is_active = is_known[f] && fault.at <= at && at - fault.at < fault.duration;
    if (is_active && fault.on.size() == 1 && traits(failure::effect_of(fault, world.modes)).takes_brokers()) names.push_back(fault.on.front());
  }
  return names;
}

}  // namespace

BrokerId leader_before(const world::Options& world, std::size_t cluster, Duration at, std::uint64_t seed, const std::function<bool()>& interrupted) {
  std::size_t partition = 0;
  for (std::size_t c = 0; c < cluster; ++c) partition += world.clusters[c].partitions.size();
  const auto plan = std::make_shared<world::Plan>(world);
  plan->stopped = interrupted;
  BrokerId leader = world.clusters[cluster].partitions.front().front().broker;
  for (const world::Leadership& lead : world::simulate(plan, seed, 0).leaderships)
    if (lead.partition.index() == partition && lead.from < Instant{std::max<Duration>(at, 1ns)}) leader = lead.leader;
  return leader;
}

void put_leaders(Played& played, const std::function<bool()>& interrupted) {
  world::Options& world = played.world;
  const std::size_t cluster = played.incident.cluster;
  const BrokerId any = world.clusters[cluster].partitions.front().front().broker;
  // Each fault keeps its position in the script, which keys its random numbers. Until its turn it hits any broker, which changes nothing before it.
  const std::vector<failure::ScriptedFault> written = world.script;
  std::multimap<Duration, std::size_t> open;
  std::vector<bool> is_known;
  for (std::size_t f = 0; f < written.size(); ++f) {
    world.script[f].on = with_roles_filled(written[f].on, world, cluster, any, {});
    is_known.push_back(world.script[f].on == written[f].on);
    if (!is_known[f] && written[f].at < world.horizon) open.emplace(written[f].at, f);
  }
  for (const auto& [at, f] : open) {
    const BrokerId leader = leader_before(world, cluster, at, played.seed, interrupted);
    world.script[f].on = with_roles_filled(written[f].on, world, cluster, leader, taken_at(at, world, is_known));
    is_known[f] = true;
  }
}

void put_actual_script(const world::Plan& plan, Played& played) {
  const world::Options& world = plan.options;
  const Instant horizon = Instant{} + world.horizon;
  std::vector<failure::ScriptedFault> script = world.script;
  std::vector<bool> is_update;
  for (failure::ScriptedFault& fault : script) {
    is_update.push_back(failure::starts_update(fault, world.modes, plan.site));
    // A stop that the budget never allows moves to the end of the run.
    if (traits(failure::effect_of(fault, world.modes)).planned) fault.at = std::max(fault.at, world.horizon);
  }
  failure::Timeline timeline(world.modes, world.script, plan.site, Streams(played.seed, 0));
  for (failure::Change change = timeline.next(Instant{}); change.at != never; change = timeline.next(change.at)) {
    const std::size_t f = change.mode - world.modes.size();
    const failure::Mode* mode = failure::mode_of(world.script[f], world.modes);
    const Duration at = change.at - Instant{};
    if (change.stage == failure::Stage::announce && is_update[f]) {
      script.push_back({.at = at, .mode = world.script[f].mode, .on = {plan.site.brokers[change.element.a]}, .duration = world.script[f].duration});
    } else if (change.stage == failure::Stage::announce && change.at < horizon) {
      script[f].at = at;
    } else if (change.stage == failure::Stage::end && mode != nullptr && mode->replacement) {
      script[f].duration = at - change.start.counts() - script[f].at;
    }
  }
  played.incident.script.clear();
  for (std::size_t f = 0; f < script.size(); ++f) {
    if (f < is_update.size() && is_update[f]) continue;
    played.delayed += f < is_update.size() && script[f].at > world.script[f].at ? 1u : 0u;
    played.incident.script.push_back(script[f]);
  }
  played.platform_steps = timeline.controller_steps();
}

}  // namespace nines::scenarios
