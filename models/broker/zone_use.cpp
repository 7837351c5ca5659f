#include "models/broker/zone_use.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace nines::broker {

int partitions_wasting_zones(const topology::Topology& topology, const Partitions& partitions, const std::vector<NodeId>& where,
                             const std::vector<NodeId>& nodes, quorum::WriteRule writes) {
  const auto zone_of = [&](NodeId node) { return topology.nodes[node.index()].zone; };
  std::map<RegionId, std::set<ZoneId>> zones;
  for (const NodeId node : nodes) zones[topology.zones[zone_of(node).index()].region].insert(zone_of(node));
  int count = 0;
  for (const Partition& partition : partitions) {
    std::map<ZoneId, int> in_zone;
    std::map<RegionId, int> in_region;
    for (const Assignment& replica : partition) {
      const ZoneId zone = zone_of(where[static_cast<std::size_t>(replica.broker)]);
      ++in_zone[zone];
      ++in_region[topology.zones[zone.index()].region];
    }
    int most = 0, needed = 0;  // Replicas in the fullest zone: as they are, and when spread evenly over the zones of their region.
    for (const auto& [zone, replicas] : in_zone) most = std::max(most, replicas);
    for (const auto& [region, replicas] : in_region) {
      const int places = static_cast<int>(zones[region].size());
      needed = std::max(needed, (replicas + places - 1) / places);
    }
    const int spare = writes.tolerated(static_cast<int>(partition.size()));
    if (most > spare && needed <= spare) ++count;
  }
  return count;
}

}  // namespace nines::broker
