#include "analysis/why/round_trip.hpp"

#include <algorithm>
#include <vector>

#include "models/topology/delay.hpp"

namespace nines::analysis {
namespace {

// Any of the survivors may be the candidate. It needs the answers of its nearest ones.
double mean_round_trip_s(const topology::Topology& topology, const std::vector<NodeId>& survivors, std::size_t quorum) {
  if (survivors.size() < quorum) return 0;
  double sum = 0;
  for (std::size_t from = 0; from < survivors.size(); ++from) {
    std::vector<double> trips(survivors.size());
    for (std::size_t to = 0; to < survivors.size(); ++to)
      if (to != from)
        trips[to] =
            topology::mean_delay_s(topology.link(survivors[from], survivors[to])) + topology::mean_delay_s(topology.link(survivors[to], survivors[from]));
    std::ranges::sort(trips);
    sum += trips[quorum - 1];
  }
  return sum / static_cast<double>(survivors.size());
}

double longest_round_trip_s(const topology::Topology& topology, const std::vector<NodeId>& nodes) {
  const auto without = [&](const auto& is_lost) {
    std::vector<NodeId> survivors = nodes;
    std::erase_if(survivors, is_lost);
    return mean_round_trip_s(topology, survivors, nodes.size() / 2 + 1);
  };
  const auto zone_of = [&](NodeId node) { return topology.nodes[node.index()].zone; };
  double longest = without([](NodeId) { return false; });
  for (const NodeId lost : nodes)
    longest =
        std::max({longest, without([&](NodeId node) { return node == lost; }), without([&](NodeId node) { return zone_of(node) == zone_of(lost); }),
                  without([&](NodeId node) { return topology.region_of(node) == topology.region_of(lost); })});
  return longest;
}

}  // namespace

double quorum_round_trip_s(const world::Options& options, std::size_t cluster) {
  constexpr std::size_t most_partitions = 3;  // Placements spread the others over the same places.
  const auto& partitions = options.clusters[cluster].partitions;
  double longest = 0;
  for (std::size_t p = 0; p < std::min(most_partitions, partitions.size()); ++p) {
    std::vector<NodeId> nodes;
    for (const world::Replica& replica : partitions[p]) nodes.push_back(options.brokers[replica.broker.index()].node);
    longest = std::max(longest, longest_round_trip_s(options.topology, nodes));
  }
  return longest;
}

}  // namespace nines::analysis
