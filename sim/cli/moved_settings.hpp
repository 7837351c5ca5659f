// The note that names what short names change in addition to their own values. It is a line for standard error, or empty.
#pragma once

#include <string>

#include "sim/commands/sweep/space.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

std::string note_on_moved_settings(const Source& source, const std::string& prefix = "nines");  // In a batch, the prefix is the path.

// Without the values, which differ between the points. Of a large sweep, it compares 256 points.
std::string note_on_moved_settings(const SpaceSource& source, const Space& space);

}  // namespace nines::scenarios
