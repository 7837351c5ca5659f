// Writes the result of a sweep as an HDF5 file with one dimension for each axis, as tidy CSV, or as JSON lines.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/export/sweep_reading.hpp"
#include "analysis/export/sweep_shape.hpp"
#include "analysis/stats/provenance.hpp"
#include "models/base/result.hpp"
#include "sim/commands/sweep/course.hpp"
#include "sim/commands/sweep/overview.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::analysis {
struct SweepStandings;
}

namespace nines::scenarios {

enum class ResultKind : std::uint8_t { hdf5, csv, jsonl };

// Called before the sweep starts, to find an axis whose name would prevent a file of this kind from being written. Returns that name, or nothing.
std::optional<std::string> taken_name(const Space& space, ResultKind kind);

analysis::SweepRow stored_row(Row&& row, std::size_t made_by = 0);  // What a result file keeps of a row.

class SweepResult {
 public:
  SweepResult(const Space& space, EachRow rows);
  // Reads all rows once to collect the metrics, the overview and a fingerprint of all results. `builds` has a name for each of
  // Journal::identities(), such as "0.1.0-e0fde44b42822576". If other builds worked on the sweep, the result says which points they made.
  SweepResult(const Space& space, const SweepRows& rows, const std::vector<std::string>& builds = {});

  const Overview& overview() const { return overview_; }
  const EachRow& rows() const { return rows_; }
  const std::string& fingerprint() const { return fingerprint_; }
  // A sentence for each other build that worked on the sweep.
  const std::vector<std::string>& notes() const { return notes_; }

  // Writes the complete file or nothing. The fingerprint is added to `from`. `sweep_text` is the text of the file that defines the sweep.
  // An HDF5 file gets `standings`, or those of the overview if it is null.
  Result<void> write(const std::string& path, ResultKind kind, const analysis::Provenance& from, const std::string& sweep_text,
                     const analysis::SweepStandings* standings = nullptr) const;
  // Produces the same content as text, in pieces. Only for CSV and JSON lines.
  void print(ResultKind kind, const std::function<void(const std::string&)>& to) const;
  // The content of the HDF5 file without the file. The result must outlive the stream.
  analysis::SweepStream stream(const analysis::Provenance& from, const std::string& sweep_text) const;

 private:
  // `rows` is null if only this build made the points.
  void collect(const Space& space, const std::vector<std::string>& builds, const SweepRows* rows);
  std::size_t build_of(std::uint64_t point) const;  // The index in shape_.builds.

  EachRow rows_;
  analysis::SweepShape shape_;
  Overview overview_;
  std::string fingerprint_;
  std::vector<std::string> notes_;
  std::map<std::uint64_t, std::string> made_by_;  // For each point, an element of shape_.builds. Empty if only this build worked on the sweep.
};

}  // namespace nines::scenarios
