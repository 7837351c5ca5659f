// The file of a sweep (sweep_file.hpp), read back: the answer of each point, and what is needed to find the points again.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "analysis/export/sweep_shape.hpp"
#include "analysis/stats/provenance.hpp"
#include "models/base/result.hpp"

namespace nines::analysis {

struct SweepReading {
  Provenance provenance;
  std::string sweep_text;                       // The text of the file that describes the sweep.
  std::vector<std::optional<SweepRow>> points;  // Nothing for a point that the sweep leaves out.
  bool has_other_builds = false;                // Some points come from the journal of another version.
};

// The same for a reader that needs one row at a time. The rows of 100,000 points take gigabytes.
struct SweepStream {
  using Receiver = std::function<void(std::uint64_t point, SweepRow&& row)>;
  Provenance provenance;
  std::string sweep_text;
  std::uint64_t points = 0;                   // Including those that the sweep leaves out.
  std::function<void(const Receiver&)> each;  // Passes the rows in the order of their points. It may be called several times.
  bool has_other_builds = false;
};

// Whether an HDF5 file says that it holds a sweep.
bool is_sweep(const std::string& path);

// An error has no place in the file; it names the path and what is missing.
Result<SweepReading> read_sweep(const std::string& path);
Result<SweepStream> stream_sweep(const std::string& path);

}  // namespace nines::analysis
