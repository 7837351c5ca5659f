// Chooses the design that a command takes from the result of a sweep or an advice.
#pragma once

#include "analysis/export/run_reading.hpp"
#include "analysis/export/sweep_reading.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

// Advice of earlier releases does not name its choice. It is the cheapest design that met the requirements.
std::optional<std::uint64_t> advised_point(const analysis::SweepStream& stream, const Space& space);

// The typed arguments with the design's scenario and settings; typed settings come last. Of an advice, this is the advised design. Of a sweep, it is
// the scenario before the axes change it, so --set is required. Logs which design it is, or an error.
tl::expected<Arguments, Exit> with_stored_design(const Arguments& typed, const analysis::StoredInputs& stored);

}  // namespace nines::scenarios
