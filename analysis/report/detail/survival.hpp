// The failures that a cluster survives: every partition keeps its quorum.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace nines::analysis {

struct SurvivedFailures {
  bool zone = false, region = false;        // Any one of them.
  bool region_by_failover = false;          // People can go on without a region.
  std::size_t machines = 0;                 // Any so many at once.
  bool shares_machines = false;             // Some machine holds several replicas of a partition.
  bool has_upgrades = false;                // Brokers are stopped for planned work.
  std::optional<std::size_t> upgrading;     // The machines that may fail during such a stop. Absent if the stop alone takes a quorum.
  std::vector<std::string> zone_takes;      // The capabilities that some zone takes with it until it is back.
  std::vector<std::string> region_takes{};  // The same for a region that the partitions can do without, also of the management cluster.
};

}  // namespace nines::analysis
