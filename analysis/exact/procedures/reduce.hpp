// Decides what the solver does with each mechanism of a world. No other code removes a mechanism from a world.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/world/options.hpp"

namespace nines::analysis {

struct Model;

enum class Mechanism : std::uint8_t {
  script,
  trace,
  waiting_repairs,
  disruption_budget,
  failover,
  restore,
  last_replica,
  upgrade,
  replacement,
  empty_wait,
  improvised,  // Forcing the last replica without a prepared procedure.
  healing,
  no_replacement,
  rejoining,  // Healing, if the servers that it has removed wait long for somebody to join them.
  in_sync     // Without it, a partition accepts writes whenever enough of its replicas run.
};
// Its name in a sentence: "failovers".
const char* name_of(Mechanism what);

// Whether its margin may make the solver refuse a design. These others need no key in a scenario, and earlier releases answered without them.
bool may_be_too_rough(Mechanism what);

// A mechanism that independent faults cannot express.
struct Omitted {
  enum class How : std::uint8_t { approximated, needs_simulation };
  Mechanism what = Mechanism::script;
  How how = How::needs_simulation;
  std::string why;  // For people: how it is approximated, or why it is not.
};

struct Reduced {
  // The nearest world that model_of() accepts: the given one without the mechanisms that need a simulation. Failure modes keep their indices.
  world::Options solvable;
  std::vector<Omitted> omitted;
};

Reduced reduce(const world::Options& world);

// The parts of reduce(). The first mechanism that needs a simulation: of all, among faults and repairs, and among restores, failovers and budgets.
std::optional<Omitted> first_obstacle(const world::Options& world);
std::optional<Omitted> obstacle_in_faults(const world::Options& world);
std::optional<Omitted> obstacle_in_operations(const Model& model);
// The world's restores, failovers and budgets, with how the solver approximates them.
std::vector<Omitted> procedures_of(const world::Options& world);
// The same with all else that derived atoms stand for.
std::vector<Omitted> approximations_of(const world::Options& world);

}  // namespace nines::analysis
