// Finds the cheapest change with which a scenario meets the requirements that it misses.
#pragma once

#include <optional>

#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios {

// The result has its words, settings and price. With it, no line of `expect:` fails. Absent if none fails now, or if no change that was tried helps.
std::optional<Improvement> remedy_of(const Variants& variants, const Catalogs& catalogs);

}  // namespace nines::scenarios
