#include "models/workload/carried.hpp"

#include <algorithm>
#include <memory>
#include <vector>

#include "models/workload/capacity.hpp"
#include "models/workload/changing_capacity.hpp"
#include "models/workload/losses.hpp"

namespace nines::workload {
namespace {

constexpr std::size_t most_partitions = 256;  // With more, trying every broker takes too long.

// The least that is carried when one of the brokers that run leads all of its partitions. The search ends with the first load below `too_little`.
double least_in(const Deployment& deployment, const State& state, double too_little) {
  std::vector<std::vector<std::size_t>> partitions_of(deployment.brokers());
  for (std::size_t p = 0; p < deployment.partitions.size(); ++p)
    for (const std::uint16_t broker : deployment.partitions[p].leaders())
      if (state.leader[p] >= 0) partitions_of[broker].push_back(p);
  ChangingCapacity changing(std::make_shared<const Deployment>(deployment));
  double least = changing.per_s(state);
  for (std::uint16_t broker = 0; broker < deployment.brokers() && least >= too_little; ++broker) {
    if (state.up[broker] == 0 || partitions_of[broker].empty()) continue;
    State moved = state;
    for (const std::size_t p : partitions_of[broker]) moved.leader[p] = static_cast<std::int16_t>(broker);
    least = std::min(least, changing.per_s(moved));
  }
  return least;
}

bool all_lead(const State& state) {
  return std::all_of(state.leader.begin(), state.leader.end(), [](std::int16_t leader) { return leader >= 0; });
}

}  // namespace

double least_while_all_run(const Deployment& deployment) { return least_in(deployment, healthy(deployment), 0); }

Carried carried(const Deployment& deployment, double demand_per_s, double* worst_per_s) {
  const State whole = healthy(deployment);
  if (capacity(deployment, whole).per_s < demand_per_s) return Carried::never;
  if (deployment.partitions.size() > most_partitions) return Carried::sometimes;
  const double too_little = worst_per_s == nullptr ? demand_per_s : 0;
  double worst = least_in(deployment, whole, too_little);
  const auto lose = [&](const std::vector<std::uint16_t>& place_of, int which) {
    if (which < 0 || worst < too_little) return;
    const State left = without(deployment, brokers_at(place_of, which));
    if (!all_lead(left)) return;  // Some partition is down: that is no matter of capacity.
    worst = std::min(worst, least_in(deployment, left, too_little));
  };
  lose(deployment.machine_of, node_lost(deployment).which);
  lose(deployment.zone_of, zone_lost(deployment).which);
  lose(deployment.region_of, region_lost(deployment).which);
  if (worst_per_s != nullptr) *worst_per_s = worst;
  return worst < demand_per_s ? Carried::sometimes : Carried::always;
}

}  // namespace nines::workload
