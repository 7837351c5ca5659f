// What a cluster cannot carry because nodes of its secondary storage are down, while enough of them remain to go on.
#pragma once

#include <cstddef>

#include "models/workload/deployment.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// Both leave out what the same faults cost by stopping brokers, which LongRun counts.
struct StorageLosses {
  double short_share = 0;  // Of time, in which the remaining nodes take less than the demand.
  double per_s = 0;        // By so many commands a second, the mean throughput is lower.
};

// Calculated from the faults' rates and durations. Faults that overlap are taken to hit different nodes.
StorageLosses storage_losses(const world::Options& world, std::size_t cluster, const workload::Deployment& deployment, std::size_t first_broker, double demand_per_s);

}  // namespace nines::analysis
