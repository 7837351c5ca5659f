#include "models/broker/detail/scheduler.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "models/base/hash.hpp"
#include "models/broker/spread.hpp"
#include "models/quorum/quorum.hpp"

namespace nines::broker {
namespace {

constexpr std::uint64_t most_enumerated = 1296, median_samples = 255;

std::size_t brokers_of(const ZoneDraws& draws) {
  std::size_t brokers = 0;
  for (const ZoneDraw& draw : draws) brokers += draw.brokers.size();
  return brokers;
}

// A Fisher-Yates shuffle of each draw. `pick(n)` returns a number below n.
template <class Pick>
std::vector<ZoneId> layout_by(const ZoneDraws& draws, Pick pick) {
  std::vector<ZoneId> zone_of(brokers_of(draws)), zones;
  for (const ZoneDraw& draw : draws) {
    zones = draw.zones;
    for (std::size_t k = 0; k < draw.brokers.size(); ++k) {
      std::swap(zones[k], zones[k + pick(zones.size() - k)]);
      zone_of[static_cast<std::size_t>(draw.brokers[k])] = zones[k];
    }
  }
  return zone_of;
}

std::vector<ZoneId> numbered_layout(const ZoneDraws& draws, std::uint64_t number) {
  return layout_by(draws, [&](std::size_t choices) { return std::exchange(number, number / choices) % choices; });
}

// Counts no further than just above most_enumerated.
std::uint64_t outcomes_of(const ZoneDraws& draws) {
  std::uint64_t outcomes = 1;
  for (const ZoneDraw& draw : draws)
    for (std::size_t k = 0; k < draw.brokers.size(); ++k) outcomes = std::min(outcomes * (draw.zones.size() - k), most_enumerated + 1);
  return outcomes;
}

int tolerated(const Partition& partition) { return quorum::tolerated_failures(static_cast<int>(partition.size())); }

// Calls `on_stop` once for each zone whose loss stops the partition.
template <class OnStop>
void find_stops(std::span<const ZoneId> zone_of, const Partition& partition, const OnStop& on_stop) {
  for (auto last = partition.begin(); last != partition.end(); ++last) {
    const ZoneId zone = zone_of[static_cast<std::size_t>(last->broker)];
    const auto is_there = [&](const Assignment& replica) { return zone_of[static_cast<std::size_t>(replica.broker)] == zone; };
    if (std::count_if(partition.begin(), last, is_there) == tolerated(partition)) on_stop(zone);
  }
}

// The zones whose loss stops a partition, and the sum of the partitions that they stop.
using Harm = std::pair<std::size_t, std::size_t>;

Harm harm_of(std::span<const ZoneId> zone_of, const Partitions& partitions) {
  std::vector<ZoneId> zones;
  std::size_t stops = 0;
  for (const Partition& partition : partitions)
    find_stops(zone_of, partition, [&](ZoneId zone) {
      ++stops;
      if (std::find(zones.begin(), zones.end(), zone) == zones.end()) zones.push_back(zone);
    });
  return {zones.size(), stops};
}

// Appends the draws for the brokers of one region. `nodes_in` has the number of nodes in each of its zones.
void add_draws(const std::vector<int>& brokers, const std::map<ZoneId, std::size_t>& nodes_in, ZoneDraws& draws) {
  auto next = brokers.begin();
  for (std::size_t round = 0; next != brokers.end(); ++round) {
    std::map<std::size_t, std::vector<ZoneId>> by_crowding;  // The key is the number of brokers on a zone's emptiest node.
    for (const auto& [zone, nodes] : nodes_in) by_crowding[round / nodes].push_back(zone);
    for (const auto& [crowding, zones] : by_crowding) {
      const auto end = next + std::min(std::ssize(zones), brokers.end() - next);
      if (end != next) draws.push_back({{next, end}, zones});
      next = end;
    }
  }
}

}  // namespace

ZoneDraws scheduler_draws(const topology::Topology& topology, const std::vector<NodeId>& nodes, int brokers) {
  std::map<RegionId, std::map<ZoneId, std::size_t>> nodes_in;
  for (const NodeId node : nodes) ++nodes_in[topology.region_of(node)][topology.nodes[node.index()].zone];
  std::map<RegionId, std::vector<int>> brokers_in;
  int broker = 0;
  for (const NodeId node : spread_brokers(topology, nodes, brokers, Spread::zone)) brokers_in[topology.region_of(node)].push_back(broker++);
  ZoneDraws draws;
  for (const auto& [region, here] : brokers_in) add_draws(here, nodes_in[region], draws);
  return draws;
}

std::vector<ZoneId> sampled_layout(const ZoneDraws& draws, std::uint64_t sample) {
  if (sample == 0) return numbered_layout(draws, 0);
  Hash lot;
  return layout_by(draws, [&](std::size_t choices) {
    lot.add(sample);
    lot.add(std::uint64_t{choices});
    return lot.value() % choices;
  });
}

std::vector<ZoneId> median_layout(const ZoneDraws& draws, const Partitions& partitions) {
  const Partitions at_risk = partitions_at_risk(draws, partitions);
  const std::uint64_t outcomes = at_risk.empty() ? 1 : outcomes_of(draws);
  const auto layout = outcomes <= most_enumerated ? numbered_layout : sampled_layout;
  std::vector<Harm> harms(outcomes <= most_enumerated ? outcomes : median_samples);
  for (std::size_t k = 0; k < harms.size(); ++k) harms[k] = harm_of(layout(draws, k), at_risk);
  std::vector<Harm> ranked = harms;
  std::sort(ranked.begin(), ranked.end());
  return layout(draws, static_cast<std::uint64_t>(std::find(harms.begin(), harms.end(), ranked[ranked.size() / 2]) - harms.begin()));
}

// A draw can give a zone to any one of its brokers, and to only one.
Partitions partitions_at_risk(const ZoneDraws& draws, const Partitions& partitions) {
  std::vector<std::size_t> draw_of(brokers_of(draws)), own;
  for (std::size_t d = 0; d < draws.size(); ++d)
    for (const int broker : draws[d].brokers) draw_of[static_cast<std::size_t>(broker)] = d;
  Partitions at_risk;
  std::vector<ZoneId> possible;
  for (const Partition& partition : partitions) {
    own.clear();
    possible.clear();
    for (const Assignment& replica : partition) {
      const std::size_t d = draw_of[static_cast<std::size_t>(replica.broker)];
      if (std::find(own.begin(), own.end(), d) != own.end()) continue;
      own.push_back(d);
      possible.insert(possible.end(), draws[d].zones.begin(), draws[d].zones.end());
    }
    const auto can_hold_too_many = [&](ZoneId zone) { return std::count(possible.begin(), possible.end(), zone) > tolerated(partition); };
    if (std::any_of(possible.begin(), possible.end(), can_hold_too_many)) at_risk.push_back(partition);
  }
  return at_risk;
}

bool survives_every_zone(std::span<const ZoneId> zone_of, const Partitions& partitions) {
  bool survives = true;
  for (auto partition = partitions.begin(); survives && partition != partitions.end(); ++partition)
    find_stops(zone_of, *partition, [&](ZoneId) { survives = false; });
  return survives;
}

}  // namespace nines::broker
