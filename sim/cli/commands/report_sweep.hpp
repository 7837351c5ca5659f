// Finds what the page of a sweep or an advice shows: its designs, and one of them in detail.
#pragma once

#include <optional>
#include <string>

#include "analysis/export/sweep_reading.hpp"
#include "sim/cli/commands/report_subject.hpp"
#include "sim/commands/report/stored_advice.hpp"

namespace nines::scenarios {

// The designs of a result file before they are answered.
struct StoredSpace {
  LoadedSweep sweep;
  Space space;
  std::optional<StoredAdvice> advice;  // Absent for a sweep.
};
tl::expected<StoredSpace, Exit> stored_space(const Arguments& again, const analysis::SweepStream& stream);  // The error is logged.

// `again` comes from with_stored_scenario(). `file` is the HDF5 file that has the result, or empty if there is none.
MaybeReported reported_sweep(const Arguments& again, const analysis::SweepStream& stream, const std::string& file);

}  // namespace nines::scenarios
