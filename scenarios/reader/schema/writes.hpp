// What a load writes, and how much of it the disks keep. Capacity, write limits, exports, disks, backups, the bill, incidents and advice all take
// their bytes and records from here.
#pragma once

#include <cstdint>
#include <optional>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// A process as the scenario describes it. Absent counts follow from the number of tasks.
struct ProcessShape {
  double tasks = 1;
  std::int64_t payload_bytes = 512;  // 0.5 KB in 15 variables, as in the zeebe-chaos stress tests (2025-11-27).
  std::optional<double> records{}, appends{};
};

struct InstanceWrites {
  double records = 0;
  double appends = 0;       // Entries of the Raft log.
  double log_bytes = 0;     // In one replica.
  double client_bytes = 0;  // Between clients and brokers, in both directions.
};
InstanceWrites writes_of(const ProcessShape& process);

// Bytes a second between the clients of a load and the brokers.
double client_bytes_per_s(const Load& load);

// The log's bytes for each byte that is sent, if the scenario gives no ratio. An assumption.
double assumed_ratio(Compression compression);

// Seconds of log that a replica keeps just before it takes a snapshot.
double uncompacted_log_s(const Cluster& cluster);
// Seconds of log that a replica keeps at most while exports work. That includes the product's retention, and with continuous backups the log
// from one backup to the next.
double kept_log_s(const Scenario& scenario, const Cluster& cluster);

// Records a second that the cluster's load sends to the secondary storage.
double exported_per_s(const Cluster& cluster);
inline bool has_exporter(const Cluster& cluster) { return exported_per_s(cluster) > 0; }

}  // namespace nines::scenarios
