#include "models/workload/losses.hpp"

#include <algorithm>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "models/workload/bottlenecks.hpp"
#include "models/workload/storage.hpp"

namespace nines::workload {
namespace {

constexpr std::size_t most_work = 2'000'000;  // Partitions that are weighed again for each loss, together.
constexpr std::size_t least_places = 16;

// A limit of the whole cluster may be the same after every loss. Then the next limit tells which loss is the worst.
bool leaves_less(const Capacity& a, const Capacity& b) {
  if (a.per_s != b.per_s) return a.per_s < b.per_s;
  return a.binding.where < 0 && b.binding.where < 0 && a.next.per_s < b.next.per_s;
}

// Makes the loss of `place`, which stops the brokers `down`, the `worst` one if it leaves less.
void keep_if_worse(int place, const Deployment& rest, const std::vector<std::uint16_t>& down, Routing routing, Loss& worst) {
  const State state = without(rest, down);
  Capacity left = capacity(rest, state, routing);
  if (worst.which >= 0 && !leaves_less(left, worst.left)) return;
  worst.which = place;
  worst.left = std::move(left);
  worst.stopped = static_cast<std::size_t>(std::count_if(state.leader.begin(), state.leader.end(), [](auto leader) { return leader < 0; }));
}

// `storage_place` is null for machines: the storage then loses a host, wherever that is.
Loss worst(const Deployment& deployment, const std::vector<std::uint16_t>& place_of, StoragePlace storage_place, Routing routing) {
  Loss loss;
  if (place_of.empty()) return loss;
  std::uint16_t places = *std::max_element(place_of.begin(), place_of.end());
  std::optional<Deployment> with_less_storage;
  if (!deployment.storage.nodes.empty()) {
    with_less_storage = deployment;
    with_less_storage->storage = without_a_host(deployment.storage);
  }
  if (storage_place != nullptr)
    for (const SecondaryStorage::Node& node : deployment.storage.nodes) places = std::max(places, static_cast<std::uint16_t>(node.*storage_place));
  const std::size_t count = places + std::size_t{1};
  const std::size_t affordable = std::max(least_places, most_work / std::max<std::size_t>(1, deployment.partitions.size()));
  std::size_t step = (count + affordable - 1) / affordable;
  while (step > 1 && std::gcd(step, count) != 1) ++step;  // Not in step with zones or racks.
  loss.of = static_cast<int>(count);
  for (int place = 0; place <= places; place += static_cast<int>(step)) {
    ++loss.looked_at;
    const std::vector<std::uint16_t> down = brokers_at(place_of, place);
    if (with_less_storage && storage_place != nullptr)
      with_less_storage->storage = without_nodes_at(deployment.storage, storage_place, static_cast<std::size_t>(place));
    const Deployment& rest = with_less_storage ? *with_less_storage : deployment;
    if (down.empty() && rest.storage == deployment.storage) continue;
    keep_if_worse(place, rest, down, routing, loss);
  }
  return loss;
}

}  // namespace

Loss node_lost(const Deployment& deployment, Routing routing) { return worst(deployment, deployment.machine_of, nullptr, routing); }
Loss zone_lost(const Deployment& deployment, Routing routing) {
  return worst(deployment, deployment.zone_of, &SecondaryStorage::Node::zone, routing);
}
Loss region_lost(const Deployment& deployment, Routing routing) {
  return worst(deployment, deployment.region_of, &SecondaryStorage::Node::region, routing);
}

Deployment after_failover(Deployment deployment, int region) {
  std::vector<Partition> remaining = deployment.partitions;
  bool is_needed = false;
  for (Partition& partition : remaining) {
    const int quorum = partition.quorum();
    partition.brokers.resize(partition.voters().size());
    partition.learners = partition.witnesses = 0;
    std::erase_if(partition.brokers, [&](std::uint16_t broker) { return deployment.region_of[broker] == region; });
    if (partition.brokers.empty()) return deployment;
    is_needed = is_needed || static_cast<int>(partition.brokers.size()) < quorum;
  }
  if (is_needed) deployment.partitions = std::move(remaining);
  return deployment;
}

Loss region_lost_with_failover(const Deployment& deployment, Routing routing) {
  Loss loss;
  for (const int region : std::set<int>(deployment.region_of.begin(), deployment.region_of.end())) {
    Deployment rest = after_failover(deployment, region);
    rest.storage = without_nodes_at(rest.storage, &SecondaryStorage::Node::region, static_cast<std::size_t>(region));
    loss.of = ++loss.looked_at;
    keep_if_worse(region, rest, brokers_at(rest.region_of, region), routing, loss);
  }
  return loss;
}

CatchUp catch_up(const Deployment& deployment, const State& state, std::uint16_t broker, double demand_per_s, double missed_s, Routing routing) {
  Bottlenecks law(deployment, state);
  law.add_up();
  const double rate = demand_per_s / static_cast<double>(deployment.partitions.size());
  const auto bytes = static_cast<double>(deployment.service.bytes);
  double cost[uses] = {};
  cost[use_cpu] = law.follower_cost_s;
  cost[use_disk] = bytes;
  cost[use_network_in] = cost[use_network_out] = deployment.replication.sent(bytes);
  struct Stream {
    std::uint16_t leader, follower;
    double window;
  };
  std::vector<Stream> streams;
  for (const Row& row : law.rows) {
    for (std::uint32_t c = row.first; c < row.first + row.copies; ++c) {
      if (law.copies[c].broker == broker) streams.push_back({row.machine, law.copies[c].machine, law.copies[c].most_per_s});
    }
  }
  // What is left of a resource beside the demand, for each of those that share it.
  const auto left = [&](std::size_t machine, Use use, double shared_by) {
    const Sum& sum = law.sums[machine][use];
    if (sum.limit <= 0 || cost[use] <= 0) return unlimited;
    return std::max(0.0, sum.limit - sum.fixed - sum.slope * rate) / cost[use] / shared_by;
  };
  CatchUp answer;
  std::vector<Sums> extra(law.sums.size());
  for (const Stream& stream : streams) {
    const auto sharing = static_cast<double>(streams.size());
    const auto from_there =
        static_cast<double>(std::count_if(streams.begin(), streams.end(), [&](const Stream& other) { return other.leader == stream.leader; }));
    double more = std::max(0.0, stream.window - rate);
    for (const Use use : {use_cpu, use_disk, use_network_in}) {
      if (use == use_network_in && stream.leader == stream.follower) continue;
      more = std::min(more, left(stream.follower, use, sharing));
    }
    if (stream.leader != stream.follower) more = std::min(more, left(stream.leader, use_network_out, from_there));
    answer.seconds = std::max(answer.seconds, rate * missed_s <= 0 ? 0 : more > 0 ? rate * missed_s / more : unlimited);
    if (more == unlimited) continue;
    for (const Use use : {use_cpu, use_disk, use_network_in}) {
      if (use == use_network_in && stream.leader == stream.follower) continue;
      extra[stream.follower][use].fixed += more * cost[use];
    }
    if (stream.leader != stream.follower) extra[stream.leader][use_network_out].fixed += more * cost[use_network_out];
  }
  answer.meanwhile = capacity_beside(deployment, state, routing, extra);
  return answer;
}

}  // namespace nines::workload
