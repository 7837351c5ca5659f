// The numbers of brokers, partitions and replicas that `nines advise` tries at each site, and the disks that they need.
#pragma once

#include <cstdint>
#include <limits>
#include <vector>

#include "sim/commands/advise/choices.hpp"

namespace nines::scenarios {

inline constexpr int most_partitions = 256;           // The worst distribution of leaders is not computed for more.
inline constexpr int most_partitions_per_broker = 4;  // Beyond the number that the load needs.
inline constexpr int least_disk_gib = 32;
inline constexpr int most_disk_gib = 16'384;  // Several types of network disks are no larger.

// What a small cluster carries on the strongest machine type, and how much it stores.
// Assumption: one consumer reads at most so much, and each partition of a topic has only one consumer in a group.
inline constexpr double most_partition_bytes_per_s = 10e6;

// Up to this size, a site that is only shown for comparison has the same numbers of brokers as one that may be advised.
inline constexpr int most_brokers_everywhere = 4;

struct Measured {
  bool has_partitions = true;
  double broker_per_s = 0;                                         // Commands a second for each broker, with enough partitions.
  double weakest_per_s = std::numeric_limits<double>::infinity();  // The same on the weakest type.
  double partition_per_s = 0;                                      // The most that a partition carries.
  double log_bytes_per_s = 0;                                      // Of all partitions, without copies.
  double kept_log_s = 0;                                           // The most log that a disk must hold, with exports or without.
  std::int64_t state_bytes = 0;                                    // Of a partition.
  Footprint footprint{};
  double running = 0;  // Instances, if the requirements name them.
  double payload_bytes = 0;
  double vcpu_per_s = 0;            // Commands a second for each vCPU of a broker, on the type with the strongest ones.
  double transfer_bytes_per_s = 0;  // The rate at which one broker sends its log to another.
  double open_segment_bytes = 0;    // With tiered storage, each replica keeps this much beyond its retention.
};

// The most replicas on one broker. Round robin puts the replicas of a partition on consecutive brokers.
int most_replicas(int brokers, int partitions, int copies);

std::vector<Arrangement> layouts_for(const Needs& needs, const Measured& measured, const std::vector<Site>& sites);

}  // namespace nines::scenarios
