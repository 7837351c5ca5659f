// Calculates how long a cluster needs to accept writes again after one fault (RTO), and how much of the latest work is lost (RPO). The fault strikes
// where it does most harm, it does not grow, and everything else works.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

#include "analysis/why/empty_disks.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {

// Seconds, with limits that allow for the approximation.
struct TimeRange {
  double value = 0, low = 0, high = 0;
  TimeRange operator+(const TimeRange& other) const { return {value + other.value, low + other.low, high + other.high}; }
};

struct RecoveryTime {
  TimeRange mean, p95;
};

struct Recovery {
  using By = world::RecoveryBy;
  using Loss = world::DataLost;

  By by = By::nothing;
  std::optional<RecoveryTime> time{};   // Absent if the repair waits for a crew or for parts.
  std::optional<TimeRange> failback{};  // From the region's return until all replicas are complete.
  Loss loss = Loss::nothing;
  TimeRange lost{};  // For `last_writes` and `since_copy`.
};

class Recoveries {
 public:
  Recoveries(const world::Options& options, std::size_t cluster);                     // `options` must outlive it.
  void ignore_other_faults() { stops_per_s_ = stopped_share_ = stopped_for_s_ = 0; }  // Then no fault interrupts a restore.

  // Absent for faults that only slow brokers down or hang their disks, and for rolling updates.
  std::optional<Recovery> after(const failure::Mode& mode) const;
  // The same at a given place. The mode must be one of those for which there is a recovery.
  std::optional<Recovery> after(const failure::Mode& mode, const world::Consequence& hit) const;
  // From the beginning of the fault until its brokers have started.
  world::Cases until_started(const failure::Mode& mode, const world::Consequence& hit) const;
  // Whether one fault of the mode can lose data or cause a failover. Much faster than after().
  bool is_disaster(const failure::Mode& mode) const;
  // From a loss of data until the restored cluster accepts writes, over all causes. Absent without backups, or if it cannot be calculated.
  std::optional<RecoveryTime> restore() const;
  // From the loss of a majority in one instant until the survivors accept writes. Absent unless people force the last replica.
  std::optional<Recovery> forcing() const;
  // The expected amount of acknowledged work that is lost, in seconds of it for each second. All data count as a year. `losses` is the rate of events.
  TimeRange lost_work(const RateRange& losses) const;

 private:
  TimeRange last_writes() const;
  TimeRange election(int priorities_lost) const;
  TimeRange lost_in_sync(const failure::Mode& mode, const world::Consequence& hit) const;
  TimeRange restart(const failure::Mode& mode, const world::Consequence& hit) const;
  TimeRange interruptions(double loading_s) const;
  RecoveryTime by_election(const failure::Mode& mode, const world::Consequence& hit) const;
  RecoveryTime by_restore(const world::Cases& machines, world::RestoreFrom from) const;
  void add_failover(const failure::Mode& mode, const world::Consequence& hit, Recovery& recovery) const;

  const world::Options& options_;
  std::size_t cluster_;
  const raft::Profile& profile_;
  const world::BackupRestore* restore_;
  world::Consequences consequences_;
  std::shared_ptr<const failure::StartTable> starts_;
  double round_trip_s_;  // To a quorum.
  // Faults that stop some broker; only set for a cluster with backups.
  double stops_per_s_ = 0;
  double stopped_share_ = 0;
  double stopped_for_s_ = 0;  // The mean wait from a random instant until all brokers run.
};

}  // namespace nines::analysis
