// Finds what the page of a sweep or an advice shows: its designs, and one of them in detail.
#pragma once

#include <string>

#include "analysis/export/sweep_reading.hpp"
#include "scenarios/cli/commands/report_subject.hpp"

namespace nines::scenarios {

// `again` comes from with_stored_scenario(). `file` is the HDF5 file that has the result, or empty if there is none.
MaybeReported reported_sweep(const Arguments& again, const analysis::SweepStream& stream, const std::string& file);

}  // namespace nines::scenarios
