// Checks that the pods of a scenario fit on their nodes, also after a zone is lost.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// What a node of this type has for the scenario's pods. On Kubernetes, the kubelet and the system's pods take their part first.
Resources room_on(const MachineType& machine, const Scenario& scenario);

// The pods of one node pool.
struct Packing {
  struct Pod {
    enum class Kind : std::uint8_t {
      broker,    // It runs on `node`.
      stateful,  // It runs on `node` if there is room, else on any other one, and stays there.
      movable,   // It runs anywhere, and must find a node again when its zone is lost.
    };
    Resources request;
    Kind kind = Kind::movable;
    std::size_t node = 0;
  };
  Resources room;                    // Of each node.
  std::vector<std::size_t> zone_of;  // For each node.
  std::vector<Pod> pods{};
};

struct Unplaced {
  std::size_t pod = 0;
  std::optional<std::size_t> lost_zone{};  // Absent: it finds no node even if all of them run.
};
// Places the largest pods first, each on the fullest node that has room. Returns the first pod that finds no node.
std::optional<Unplaced> first_unplaced(const Packing& packing);

// In a pool with one zone, a pod for which the other nodes have no room waits for its own node instead of moving.
void hold_pods_without_room(const Scenario& scenario, world::Options& world);

// With so many nodes, each pod finds room wherever the scheduler has put the others. Each pod must fit on an empty node.
int nodes_for_any_order(const Packing& packing);

// Whole sentences about the first pod of the cluster that does not fit. The pods of the management cluster count as those of the first cluster.
std::optional<Wording> unplaced_pod(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// The component to which that pod belongs. Empty if it is a broker, or if all pods fit.
std::string unplaced_component(const Scenario& scenario, const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
