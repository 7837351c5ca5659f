// Explains how long a broker takes to start after each kind of stop, and why.
#pragma once

#include <cstddef>
#include <optional>

#include "analysis/report/book.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

// One row for each failure mode that stops brokers of the cluster. Absent if its starts are not added to faults.
std::optional<analysis::Table> start_sheet(const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
