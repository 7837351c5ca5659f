// Continues a sweep that another version of nines began: decides which of its finished units this version can use.
#pragma once

#include <cstdint>

#include "sim/commands/sweep/journal.hpp"
#include "sim/commands/sweep/points.hpp"

namespace nines::scenarios {

struct Adoption {
  std::uint64_t kept = 0;      // The number of finished units of other versions that are used.
  std::uint64_t repeated = 0;  // The number of those that cannot be used.
};

// Makes the journal forget all units that this version cannot use. A point that another version simulated with other failure modes is kept only if
// that version finished it. Must be called before the journal's entries are used.
Adoption adopt_units(Journal& journal, const Points& points, Sweep::Method method);

}  // namespace nines::scenarios
