// The file of a run (run_file.hpp), read back: what it answered, each replication's downtime, and what is needed to run it again.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/stats/provenance.hpp"
#include "analysis/stats/self_check.hpp"
#include "models/base/result.hpp"

namespace nines::analysis {

struct RunReading {
  Provenance provenance;
  Metrics metrics;
  struct Cluster {
    std::string name;
    std::vector<double> down_s;    // By replication.
    std::vector<double> beside_s;  // Of it, what the quorum count alone does not say; empty in files of programs that did not keep it.
  };
  std::vector<Cluster> clusters;
  double horizon_s = 0;                  // Of a replication.
  std::vector<SelfCheck> self_checks{};  // Only the probabilities. Empty if the file has none.
  std::vector<Alarm> alarms{};
};

// Whether the file has the signature or the extension of an HDF5 file. False if there is no such file.
bool is_hdf5(const std::string& path);

// An error has no place in the file; it names the path and what is missing.
Result<RunReading> read_run(const std::string& path);

// What a result of any kind was made from.
struct StoredInputs {
  enum class Kind : std::uint8_t { run, sweep, incident };
  Kind kind = Kind::run;
  Provenance provenance;  // Without the totals of the simulation.
  std::string sweep_text;
};
Result<StoredInputs> read_stored_inputs(const std::string& path);

// The file of a batch is written like that of a sweep, with this in place of the sweep's text. The readers of runs and sweeps refuse it.
inline constexpr const char* text_of_a_batch = "batch";
bool is_file_of_batch(const std::string& path);
std::string batch_not_read(const std::string& path);  // The message of that refusal.

// One row of the group `outages`.
struct OutageRow {
  std::uint64_t replication = 0;
  std::uint32_t partition = 0;  // Counted from 0 over all clusters.
  double start_s = 0, end_s = 0;
  bool is_full_disk{};
};
// All outages, in the order of the file.
Result<std::vector<OutageRow>> read_outages(const std::string& path);

// What read_run() takes for exact, of metrics that were written down without saying so.
bool reads_as_exact(const Metric& metric);

}  // namespace nines::analysis
