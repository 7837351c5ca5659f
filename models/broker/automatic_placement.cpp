#include "models/broker/automatic_placement.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>

#include "models/base/check.hpp"
#include "models/base/hash.hpp"

namespace nines::broker {
namespace {

// A number for each level of places: region, zone, node.
using ByLevel = std::array<std::size_t, 3>;

// How many of `others` share the broker's region, zone and node.
ByLevel neighbours_of(int broker, std::span<const Assignment> others, const std::vector<ByLevel>& places) {
  ByLevel shared{};
  for (const Assignment& other : others)
    for (std::size_t level = 0; level < shared.size(); ++level)
      if (places[static_cast<std::size_t>(other.broker)][level] == places[static_cast<std::size_t>(broker)][level]) ++shared[level];
  return shared;
}

// How many pairs of replicas share a region, a zone and a node.
ByLevel crowding_of(const Partitions& placement, const std::vector<ByLevel>& places) {
  ByLevel pairs{};
  for (const Partition& partition : placement)
    for (std::size_t r = 0; r < partition.size(); ++r) {
      const ByLevel shared = neighbours_of(partition[r].broker, std::span(partition).first(r), places);
      for (std::size_t level = 0; level < pairs.size(); ++level) pairs[level] += shared[level];
    }
  return pairs;
}

// In each partition, the broker that leads the fewest so far becomes the preferred leader.
void give_priorities(Partitions& placement, int brokers) {
  std::vector<int> led(static_cast<std::size_t>(brokers));
  const auto leads = [&](const Assignment& replica) -> int& { return led[static_cast<std::size_t>(replica.broker)]; };
  for (Partition& partition : placement) {
    std::stable_sort(partition.begin(), partition.end(), [&](const Assignment& a, const Assignment& b) { return leads(a) < leads(b); });
    ++leads(partition.front());
    int priority = static_cast<int>(partition.size());
    for (Assignment& replica : partition) replica.priority = priority--;
  }
}

// Gives each replica to the free broker with the lowest `rank(partition's number, its replicas so far, broker, broker's replicas so far)`.
template <class Rank>
Partitions place_greedily(int brokers, int partitions, int replication, const Rank& rank) {
  SIM_CHECK(replication >= 1 && replication <= brokers, "a partition needs as many brokers as replicas");
  Partitions placement(static_cast<std::size_t>(partitions));
  std::vector<int> held(static_cast<std::size_t>(brokers));
  for (int p = 0; p < partitions; ++p) {
    Partition& partition = placement[static_cast<std::size_t>(p)];
    for (int r = 0; r < replication; ++r) {
      std::optional<decltype(rank(p, partition, 0, 0))> lowest;
      int best = 0;
      for (int b = 0; b < brokers; ++b) {
        if (std::any_of(partition.begin(), partition.end(), [&](const Assignment& replica) { return replica.broker == b; })) continue;
        const auto own = rank(p, partition, b, held[static_cast<std::size_t>(b)]);
        if (lowest && !(own < *lowest)) continue;
        lowest = own;
        best = b;
      }
      partition.push_back({.broker = best});
      ++held[static_cast<std::size_t>(best)];
    }
  }
  give_priorities(placement, brokers);
  return placement;
}

}  // namespace

Partitions across_zones(const topology::Topology& topology, const std::vector<NodeId>& where, int partitions, int replication) {
  const int brokers = static_cast<int>(where.size());
  std::vector<ByLevel> places;
  places.reserve(where.size());
  for (const NodeId node : where) places.push_back({topology.region_of(node).index(), topology.nodes[node.index()].zone.index(), node.index()});
  const Partitions apart = place_greedily(brokers, partitions, replication, [&](int, const Partition& so_far, int broker, int held) {
    return std::tuple(neighbours_of(broker, so_far, places), held);
  });
  const Partitions in_turn = round_robin(brokers, partitions, replication);
  return crowding_of(in_turn, places) <= crowding_of(apart, places) ? in_turn : apart;
}

Partitions at_random(int brokers, int partitions, int replication) {
  if (brokers == replication) return round_robin(brokers, partitions, replication);
  return place_greedily(brokers, partitions, replication, [](int partition, const Partition&, int broker, int held) {
    Hash lot;
    for (const int number : {partition, broker, partition}) lot.add(static_cast<std::uint64_t>(number));
    return std::tuple(held, lot.value());
  });
}

}  // namespace nines::broker
