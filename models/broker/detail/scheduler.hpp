// The layouts that Kubernetes' scheduler makes under a spread constraint over zones with maxSkew 1. A StatefulSet creates its pods in the order of their
// numbers, and each goes to one of the zones with the fewest. So every N consecutive brokers of a region get its N zones in any order.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "models/base/id.hpp"
#include "models/broker/placement.hpp"
#include "models/topology/topology.hpp"

namespace nines::broker {

// Each of the brokers gets another one of the zones, and all such assignments are equally likely. Draws are independent of each other.
struct ZoneDraw {
  std::vector<int> brokers;   // Ascending.
  std::vector<ZoneId> zones;  // At least as many as brokers.
};
// Every broker of a cluster is in exactly one draw.
using ZoneDraws = std::vector<ZoneDraw>;

// Each region is a Kubernetes cluster of its own, and a broker's number decides its region, as with Spread::zone. Of the zones with the fewest brokers,
// those with the emptiest node come first (an assumption: it is certain only under an anti-affinity for hosts).
ZoneDraws scheduler_draws(const topology::Topology& topology, const std::vector<NodeId>& nodes, int brokers);

// The zone of each broker in one outcome of the draws. Sample 0 keeps the order of the zones; the others are pseudo-random.
std::vector<ZoneId> sampled_layout(const ZoneDraws& draws, std::uint64_t sample);

// The layout that half of all outcomes are no better than. Layouts are ranked by the number of zones whose loss stops a partition, then by the number
// of stopped partitions. Up to 1,296 outcomes are enumerated; of more, 255 are sampled.
std::vector<ZoneId> median_layout(const ZoneDraws& draws, const Partitions& partitions);

// The partitions that the loss of a zone stops in at least one outcome.
Partitions partitions_at_risk(const ZoneDraws& draws, const Partitions& partitions);

// Whether every partition keeps its quorum, whichever single zone is lost.
bool survives_every_zone(std::span<const ZoneId> zone_of, const Partitions& partitions);

}  // namespace nines::broker
