// The journals of the three releases of version 0.1.0 hold sums without their names. This finds the names: it reads a point again with the failure
// modes and capabilities that a release had. Later journals store their own legend, so no release is ever added here.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "analysis/stats/legend.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

// The legend of the release that wrote `identity`, one of Journal::identities(). For another build, those of all releases, the latest first.
std::vector<analysis::Legend> released_legends(const Space& space, std::uint64_t point, std::string_view identity);

}  // namespace nines::scenarios
