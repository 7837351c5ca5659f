// Draws an incident's timeline in block characters. `--format json` and the HDF5 file contain the same data as numbers.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// Formats a time as "3:20" or "1:03:20", with tenths of a second if they are not zero: "3:24.1".
std::string clock_text(Instant at);

// Returns lines of at most 130 columns. The row of a partition shows the number of its leader (a for 10, ...), and a dot where it had none for a
// moment.
std::vector<std::string> picture_of(const Played& played);

}  // namespace nines::scenarios
