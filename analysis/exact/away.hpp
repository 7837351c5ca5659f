// Bounds on what faults cost while another member of the partition is away. Elections are measured on single faults, so they lack these cases.
#pragma once

#include <cstddef>

#include "analysis/exact/capability.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// An upper bound of the share of time in which a partition lacks some of its replicas, but not all. Each absence counts `longer` more.
double share_with_member_away(const world::Options& options, std::size_t cluster, Duration longer = Duration{0});

// Whether new members that wait for a quorum (procedures/empty_wait.hpp) may add more than 0.5 % to the cluster's time without one.
bool empty_wait_matters(const world::Options& options, std::size_t cluster);

// Whether the procedure is improvised, and may change the cluster's time without a quorum by more than 0.5 %.
bool improvising_matters(const world::Options& options, const world::LastReplica& steps);

// Whether quorums may spend a notable part of some cluster's downtime waiting for a member that needs a snapshot after a cut link.
// The solver has only a bound of that time. expressible() must accept the world.
bool wait_after_cuts_matters(const world::Options& options);

class MemberAway {
 public:
  MemberAway(const world::Options& options, std::size_t cluster);

  // What to add to the limits of gaps that were measured on single faults. Its value is 0, and its lower limit is negative.
  Gap margin_of(double gaps) const;
  // Upper bounds of the share of failovers that happen while a member is away, and of how long they take.
  double share_of_failovers() const { return failovers_; }
  double longest_failover_s() const { return longest_failover_s_; }

 private:
  double near_ = 0;  // The chance that a fault meets a missing member in one of its partitions.
  double more_ = 0;  // The share of time that pauses, elections and snapshots cost then.
  double failovers_ = 0, longest_failover_s_ = 0;
};

}  // namespace nines::analysis
