// Faults that make links slow or lossy, or disks slow: which links they hit, and their record.
#pragma once

#include <cstddef>
#include <vector>

#include "models/failure/change.hpp"
#include "models/world/record.hpp"

namespace nines::world {

struct Options;
struct Plan;

constexpr bool is_slowdown(failure::Effect effect) { return traits(effect).slows; }

// Where one end of a link is, seen from a fault's element.
struct LinkEnd {
  bool in_first = false;   // Inside the element, or at the first end of a pair.
  bool in_second = false;  // At the other end of a pair.
  std::size_t region = 0;
};
// Whether messages between the two ends pass through an element of this scope. The direction does not matter.
bool passes_through(failure::Scope scope, const LinkEnd& from, const LinkEnd& to);

// One change for each mode of the world that is a slowdown, with its effect, delay, loss and scope.
std::vector<failure::Change> kinds_of_slowdowns(const Options& options);

// Adds the slowdown that `change` begins, or sets the end of the one that it ends.
void note_slowdown(const Plan& plan, const failure::Change& change, std::vector<Slowdown>& all);

}  // namespace nines::world
