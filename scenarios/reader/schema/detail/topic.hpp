// A topic of Kafka, with the values that it has or takes from its cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "models/base/time.hpp"

namespace nines::scenarios {

inline constexpr const char* offsets_topic = "__consumer_offsets";

struct Topic {
  std::string name{};  // Empty for the partitions that belong to no named topic.
  int partitions = 1;
  int replication = 1;
  int min_replicas = 1;  // At most `replication`.
  bool unclean_election = false;
  Duration retention{0};             // Duration::max() if the user's files set no limit.
  std::int64_t retention_bytes = 0;  // Of each partition; 0: no limit.
  std::vector<Place> places{};       // Of these values in the user's files. That of the name comes first.
  bool is_tiered = false;            // Closed segments are copied to an object storage.
  Duration local_retention{0};       // Then the disks keep them only so long; 0: as `retention`.
  bool is_minimum_capped = false;    // The minimum that was asked for exceeds `replication`.
  // Its part of the cluster's load, if the scenario gives its throughput. The other topics share the rest by partitions.
  std::optional<double> load_share{};
  double weight = 1;  // The load of one partition, relative to the mean partition. Only topics_of() sets it.

  bool holds_offsets() const { return name == offsets_topic; }
  int tolerated() const { return replication - min_replicas; }
};

}  // namespace nines::scenarios
