// The answer for a scenario in which nothing fails. All methods give it: such a model says nothing about availability.
#pragma once

#include <cstdint>

#include "analysis/report/report.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

inline constexpr const char* faultless_method = "no failure mode is enabled";
inline constexpr const char* faultless_warning = "No failure mode is enabled, so nothing fails and the result says nothing about availability.";

// No failure mode, script or trace stops a broker, and no timer fires without a fault.
bool is_faultless(const world::Options& world, std::uint64_t seed);

// Removes the bounds of all figures on downtime for which nothing was seen, and adds a warning. A simulation keeps its bounds, because
// pipelines that expect an uptime of such a scenario have always passed.
void clear_unfounded_bounds(analysis::Report& report);

}  // namespace nines::scenarios
