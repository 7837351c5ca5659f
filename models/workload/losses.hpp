// What is left of the capacity when something is lost, and what catching up costs once it is back.
#pragma once

#include <cstdint>

#include "models/workload/capacity.hpp"

namespace nines::workload {

struct Loss {
  int which = -1;  // The machine, zone or region whose loss leaves least; the first of equals. -1: there is none.
  Capacity left;
  std::size_t stopped = 0;    // The partitions that have no leader after it.
  int looked_at = 0, of = 0;  // Of thousands of machines under thousands of partitions some are tried, evenly among them.
};

// The worst loss of one machine (with all brokers on it), zone or region. The secondary storage loses its nodes there. If it binds after the loss of
// a machine, that machine is one of its hosts, and `which` is only the worst machine of the brokers.
Loss node_lost(const Deployment& deployment, Routing routing = Routing::even);
Loss zone_lost(const Deployment& deployment, Routing routing = Routing::even);
Loss region_lost(const Deployment& deployment, Routing routing = Routing::even);
// The deployment in which people have removed the replicas of a lost region. It is unchanged if all partitions keep their quorum without the region,
// or if one would have no replica left.
Deployment after_failover(Deployment deployment, int region);
// The worst loss of a region for a cluster that people fail over.
Loss region_lost_with_failover(const Deployment& deployment, Routing routing = Routing::even);

struct CatchUp {
  double seconds = 0;  // Until the last of its partitions has caught up; infinite if one never does.
  Capacity meanwhile;  // Of the cluster, with what is sent to the follower beside the load.
};
// `broker`, a follower in `state`, has missed `missed_s` seconds of `demand_per_s` evenly over the partitions. Each leader sends it what is missing as
// fast as its window carries, and as CPU, disks and network of both ends have left beside the demand, evenly over the partitions that catch up. Log
// entries, not snapshots.
CatchUp catch_up(const Deployment& deployment, const State& state, std::uint16_t broker, double demand_per_s, double missed_s, Routing routing = Routing::even);

}  // namespace nines::workload
