// The primaries of a placement, by which tests judge its balance.
#pragma once

#include <algorithm>
#include <vector>

#include "models/broker/placement.hpp"

namespace nines::broker {

// Whether one broker alone has the highest priority; without that a partition has no primary (Zeebe FixedPartitionDistributor).
inline bool has_primary(const Partition& partition) {
  int highest = 0;
  int holders = 0;
  for (const Assignment& here : partition) {
    if (here.priority > highest) holders = 0;
    highest = std::max(highest, here.priority);
    if (here.priority == highest) ++holders;
  }
  return holders == 1;
}

// For how many partitions each broker is the primary: what a balanced cluster's leadership looks like.
inline std::vector<int> primaries(const Partitions& placement, int brokers) {
  std::vector<int> counts(static_cast<std::size_t>(brokers), 0);
  for (const Partition& partition : placement) {
    const auto primary = std::max_element(partition.begin(), partition.end(), [](const auto& a, const auto& b) { return a.priority < b.priority; });
    if (primary != partition.end()) ++counts[static_cast<std::size_t>(primary->broker)];
  }
  return counts;
}

}  // namespace nines::broker
