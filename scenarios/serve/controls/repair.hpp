// Searches other values of the deciding keys, for a design that cannot work or is not supported.
#pragma once

#include <optional>

#include "scenarios/explain/improve.hpp"
#include "scenarios/run/evaluation.hpp"

namespace nines::scenarios::serve {

// The result has its words and settings. With it, no rule objects and the capacity is enough. Only a whole
// evaluation can tell whether the design then meets its requirements. Absent if nothing was found.
std::optional<Improvement> repair_of(const Source& source, const analysis::Report& report);

}  // namespace nines::scenarios::serve
