// Predicts how long a partition with in-sync replicas takes no writes after one fault. Replication decides the same by acting.
#pragma once

#include "models/failure/mode.hpp"
#include "models/world/consequences.hpp"

namespace nines::world::in_sync {

struct Stall {
  double mean_s = 0, least_s = 0, most_s = 0;
};

// From a broker's last sign of life until the controller has fenced it, if that controller stays.
Stall fencing_time(const InSyncRules& rules);

// For a fault that leaves the partition enough replicas and a quorum of controllers. `election` is the time until the
// controllers have a new leader.
Stall stall_after(const InSyncRules& rules, const failure::Mode& mode, const PartitionCounts& hit, const Stall& election);

// For any other fault: from the return of its brokers.
Stall restart_after(const Options& options, std::size_t cluster, const failure::Mode& mode, const Consequence& hit, const Stall& election);

}  // namespace nines::world::in_sync
