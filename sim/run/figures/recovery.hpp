// Calculated recovery times (RTO) and lost data (RPO) of a cluster, as metrics.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "analysis/report/detail/disasters.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/why/recovery.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

enum class RecoveryRows : std::uint8_t {
  main,  // For reports: faults of zones and regions, faults that lose data or cause a failover, and backups.
  all,   // For expectations: every fault.
};

// rto and rpo, rto.FAULT and rto.backup with their 95th percentiles, rpo.FAULT, rpo.backup and related metrics. Names start with `prefix`. A figure that only a
// simulation can give is left out.
// If a fault destroys all data, its rpo has no value and a lower limit of one year.
analysis::Metrics recovery_metrics(const world::Options& world, std::size_t cluster, const std::string& prefix, RecoveryRows rows = RecoveryRows::main);
analysis::Disasters disasters_of(const world::Options& world, std::size_t cluster);
// The two steps of disasters_of(). Designs with the same solved world share only the first: they may keep their backups for different times.
analysis::Disasters worst_disasters(const world::Options& world, std::size_t cluster);
analysis::Disasters with_retention(analysis::Disasters all, const world::Options& world, std::size_t cluster);

// The most that a recovery from this mode loses of the latest work. Infinite: all data can be lost.
double most_lost_s(const world::Options& world, std::size_t cluster, const failure::Mode& mode, const analysis::Recovery& recovery);

analysis::Metric all_data_lost(const std::string& name);  // Such an rpo.

// A fault that costs a region only if it grows or meets another one is measured only in those cases, which say nothing about the usual recovery.
// Replaces these simulated figures by the calculated ones, so that each name has one meaning.
void put_usual_recoveries(const world::Options& world, analysis::Metrics& simulated);
// The simulation measures when the brokers accept writes again. This raises those recovery times to that of the external database.
void add_database_failovers(const world::Options& world, analysis::Metrics& simulated);
// A move to a hot standby loses the writes that it lacks. The simulation sees only a shorter outage, so this adds those losses to its count.
void add_standby_losses(const world::Options& world, analysis::Metrics& simulated);

}  // namespace nines::scenarios
