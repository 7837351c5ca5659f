// The rules for the size of Camunda's history. Scenarios and the advice share them.
#pragma once

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Bytes of one copy, for so many process instances a day.
double operate_bytes(const Load& load, double per_day, Duration kept, double running);
double optimize_bytes(const Load& load, double per_day, Duration kept);  // With the raw records that wait for its import.
double optimize_bytes_each(const Load& load);                            // What one instance adds to that.
double history_bytes_per_s(const Cluster& cluster);                      // How fast one copy of both grows in the busy hours.

// The disks that so many copies of a history need together.
double history_disk_bytes(double bytes, int copies);

// How fast one node restores or backs up. `disk_bytes_per_s` may be 0.
double storage_copy_rate(const StorageSize& storage, double disk_bytes_per_s);

}  // namespace nines::scenarios
