#include "scenarios/reader/translate/standby.hpp"

#include <algorithm>

#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"

namespace nines::scenarios {
namespace {

// Whether failovers deal with every quorum that the fault costs, so that nobody needs the standby.
bool is_left_to_failovers(const world::Options& world, const failure::Mode& mode) {
  if (world.failovers.empty()) return false;
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    for (const world::Consequence& hit : world::Consequences(world, c).of(mode))
      if (hit.loses_quorum() && !hit.given_up()) return false;
  return true;
}

bool can_cost_a_quorum(const world::Options& world, const failure::Mode& mode) {
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    for (const world::Consequence& hit : world::Consequences(world, c).of(mode))
      if (hit.loses_quorum()) return true;
  return false;
}

bool is_worth_a_move(const world::Options& world, const failure::Mode& mode) {
  const bool is_of_place = mode.scope == failure::Scope::zone || mode.scope == failure::Scope::region;
  if (!is_of_place || mode.recorded || !traits(mode.effect).crashes()) return false;
  failure::Mode alone = mode;
  alone.escalation.reset();
  return can_cost_a_quorum(world, alone) && !is_left_to_failovers(world, alone);
}

}  // namespace

bool recovers_in_place(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  if (!scenario.operations || scenario.operations->recovery_region.empty()) return false;
  for (const auto& replicas : world.clusters[cluster].partitions)
    for (const world::Replica& replica : replicas)
      if (world.topology.regions[world::region_of(world, replica.broker).index()].name != scenario.operations->recovery_region) return false;
  return true;
}

const Standby* usable_standby(const Scenario& scenario, const world::Options& world) {
  if (!scenario.operations || !scenario.operations->standby) return nullptr;
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    if (recovers_in_place(scenario, world, c)) return nullptr;
  return &*scenario.operations->standby;
}

// A cluster that loses its region, or a zone with a majority of its replicas, starts again at the standby site. Only the mean duration matters,
// because no second fault of this kind occurs meanwhile.
void move_to_standby(const Scenario& scenario, world::Options& world) {
  const auto exports = [](const Cluster& cluster) { return cluster.exports(); };
  const double takes_s = scenario.operations.value().standby.value().takes_s(std::any_of(scenario.clusters.begin(), scenario.clusters.end(), exports));
  for (failure::Mode& mode : world.modes)
    if (loses(mode, failure::Scope::region) || loses(mode, failure::Scope::cluster) || (loses(mode, failure::Scope::zone) && can_cost_a_quorum(world, mode))) {
      // Nobody moves if the machines are back sooner.
      if (is_left_to_failovers(world, mode) || world::mean_repair_s(mode) <= takes_s + seconds(failure::mean_wait(mode.repair.shift))) continue;
      mode.duration = Law::fixed(from_seconds(takes_s));
      mode.repair.people = mode.repair.people || !mode.repair.shift.always();  // The decision waits for working hours.
    }
}

void bridge_outages(const Scenario& scenario, world::Options& world) {
  const Standby* usable = usable_standby(scenario, world);
  if (usable == nullptr) return;
  const Standby& standby = *usable;
  if (!standby.moves_after) return;
  for (failure::Mode& mode : world.modes) {
    if (!is_worth_a_move(world, mode)) continue;
    for (world::BackupRestore& restore : world.restores) restore.standby.value().bridges.push_back(mode.name);
    if (traits(mode.effect).destroys()) continue;  // move_to_standby() has shortened it.
    const Duration for_people = mode.repair.people ? 0ns : failure::mean_wait(mode.repair.shift);
    const Duration moved = std::max<Duration>(1s, *standby.moves_after + for_people + from_seconds(standby.reroute.sample_mean_s()));
    mode.duration = mode.duration.truncated(std::min(mode.duration.minimum, moved), std::min(mode.duration.maximum, moved));
  }
}

}  // namespace nines::scenarios
