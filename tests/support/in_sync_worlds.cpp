#include "tests/support/in_sync_worlds.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "sim/commands/fuzz/dice.hpp"
#include "tests/support/worlds.hpp"

namespace nines::testing_worlds {
namespace {

failure::ScriptedFault drawn_in_sync_fault(fuzz::Dice& dice, int nodes, Disks disks) {
  constexpr std::array effects{"stop", "stop", "planned-stop", "pause", "cut", "cut-out", "hung-disk", "replace", "corrupt"};
  const std::string effect = effects.at(static_cast<std::size_t>(dice.between(0, disks == Disks::may_fail ? 8 : 6)));
  const int node = dice.between(0, nodes - 1);
  std::vector<std::string> on{dice.chance(0.5) ? "b" + std::to_string(node) : dice.chance(0.7) ? "n" + std::to_string(node) : "r/a"};
  if (effect == "cut" && nodes > 1 && dice.chance(0.5)) on = {"b" + std::to_string(node), "b" + std::to_string((node + 1) % nodes)};
  const Duration at = from_seconds(dice.uniform() * seconds(in_sync_faults_until));
  return scripted(at, effect, on, from_seconds(dice.magnitude(0.5, 120.0)));
}

}  // namespace

world::Options drawn_in_sync_world(std::uint64_t seed, Disks disks) {
  using namespace world;
  fuzz::Dice dice(seed, 0);
  const int brokers = dice.between(1, 6);
  const int replicas = dice.between(1, std::min(brokers, 4));
  const int controllers = dice.chance(0.7) ? 3 : 1;
  const int first_controller = brokers >= controllers && dice.chance(0.5) ? 0 : brokers;
  const int nodes = std::max(brokers, first_controller + controllers);
  const auto size = [](int number) { return static_cast<std::size_t>(number); };
  Options options = testing_worlds::cluster(size(nodes), size(std::min(nodes, 3)), 1, 1, kraft());
  Cluster& cluster = options.clusters.front();
  cluster.partitions = testing_worlds::cluster(size(brokers), 1, size(dice.between(1, 6)), size(replicas), cluster.profile).clusters.front().partitions;
  cluster.load = {.appends_per_second = 1000, .bytes = 100};
  InSync& in_sync =
      cluster.in_sync.emplace(InSync{.rules = {.handover = 150ms, .admission = 200ms, .rejoin = 100ms}, .controllers = {}, .retention = 1h, .refill = 1min});
  for (int c = 0; c < controllers; ++c) in_sync.controllers.emplace_back(size(first_controller + c));
  in_sync.rules.acks = dice.chance(0.7) ? Acks::all : Acks::leader;
  in_sync.rules.min_replicas = dice.between(1, replicas);
  in_sync.rules.unclean_election = dice.chance(0.2);
  in_sync.rules.eligible_leaders = dice.chance(0.7);
  cluster.writes = in_sync.rules.write_rule();
  for (int left = dice.between(1, 10); left > 0; --left) options.script.push_back(drawn_in_sync_fault(dice, nodes, disks));
  std::ranges::sort(options.script, {}, &failure::ScriptedFault::at);
  in_sync.rules.consumer_timeout = 30s;
  options.horizon = 20min;
  return options;
}

}  // namespace nines::testing_worlds
