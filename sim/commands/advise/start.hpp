// An existing scenario as the starting point of `nines advise`. Designs then are changes to it, and keep its components, failures and costs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Needs;
struct Design;

struct Start {
  std::string text, file;          // The scenario and its name for messages.
  std::string cluster, pool;       // The paths of the cluster and of its node pool: "cluster", "topology.nodePools.brokers".
  std::vector<std::string> zones;  // The zones of its region: "a".
  int disk_gib = 0;                // The size of a broker's disk.

  // What a design keeps of the cluster. Each value includes those before it.
  enum class Keeps : std::uint8_t {
    nothing,
    zones,       // It spans regions, shares its machines, or a script or trace names its places.
    brokers,     // Also nodes and copies: it has several node pools, or its placement counts copies.
    partitions,  // Its placement lists them.
  } keeps = Keeps::nothing;
  std::size_t index = 0;  // In Scenario::clusters.
  std::string name{};     // Of the cluster; empty if it is the only one.
  int brokers = 0, partitions = 0, copies = 0;
  int least_nodes = 0;                     // Other clusters run on them, or faults name them.
  std::vector<std::string> occupied{};     // The zones of its nodes: "eu-west-1/a".
  std::vector<std::string> other_pools{};  // The paths of its further node pools.
  std::vector<Expectation> expect{};       // The lines of the scenario that no other requirement replaces.
  std::optional<Setting> load{};           // The required load, if the scenario has another one.
  std::vector<Setting> paths{};            // The paths of its traces, if designs are written to another folder.
  std::optional<SourceFile> trace{};       // The recorded faults that the scenario replays.
  std::string currency{};                  // Of its bill; empty if it has no prices.
  std::string disk{};                      // The type of a broker's disk.
  std::vector<OwnMachine> machines{};      // The machines to choose from; empty: those of its cloud.
  bool has_components{};                   // It describes or prices the parts next to the brokers.
  std::vector<ServiceCount> services{};    // On its bill.
  bool is_unpinned{};                      // It has `spread: scheduler`. Every design pins its brokers.
  bool asks_for_zones{};                   // Needs::zones is a requirement of the user, not a default.
  bool has_racks{};                        // In the zones of its region.
  std::size_t added_zones{};               // The last so many of `zones` are those of its cloud that the scenario does not name.
  int least_partitions = 1;
};

// Takes the requirements that the user did not type from the scenario: region, load, product, and the lines under `expect:`. Fails if the scenario has
// no cluster of the name in `needs`. If the scenario replays a trace, the caller sets Start::trace afterwards.
Result<void> start_from(const Scenario& scenario, const std::string& text, Needs& needs);

Setting load_setting(const Cluster& cluster, double per_s);

// The settings that turn the scenario into this design.
std::vector<Setting> settings_of(const Start& start, const Design& design);

}  // namespace nines::scenarios
