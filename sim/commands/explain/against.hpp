// Compares a scenario with the reference architecture: three zones, three replicas per partition, brokers spread over the zones, and a secondary
// storage that survives the loss of a node. Calculates how many minutes of downtime per year each difference costs.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

class Variants;

struct Departure {
  std::string cluster;
  std::string what;      // For example "two replicas".
  std::string sentence;  // Why that is a disadvantage.
  std::string instead;   // What the reference has: "three replicas".
  std::string of;        // The kind of downtime: "a partition does not accept writes" or "Operate is unavailable".
  // The downtime that the reference would avoid, with everything else unchanged. Absent if it is not known.
  std::optional<double> minutes_a_year;
};

// All differences, cluster by cluster, not sorted by importance.
std::vector<Departure> departures_of(Variants& variants);

}  // namespace nines::scenarios
