// Searches other values of the deciding keys, for a design that cannot work or is not supported.
#pragma once

#include <optional>

#include "sim/commands/explain/improve.hpp"
#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios::repair {

struct Repair {
  Improvement change;         // It has its words, settings and price.
  bool still_misses = false;  // The repaired design works, but misses a requirement.
};

// The base of `variants` is the evaluation of `source`. With the repair, no rule objects and the capacity is
// enough. If requirements are then still missed, their remedy is added. Absent if nothing was found, or if
// nothing objects to the design.
std::optional<Repair> repair_of(const Source& source, const Variants& variants, const Request& request);

}  // namespace nines::scenarios::repair
