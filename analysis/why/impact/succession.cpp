#include "analysis/why/impact/succession.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "analysis/why/recovery.hpp"
#include "models/quorum/quorum.hpp"
#include "models/world/clients/ways.hpp"
#include "models/world/quiet.hpp"

namespace nines::analysis {

using world::Replica;

std::vector<BrokerId> possible_leaders(const world::Cluster& cluster) {
  if (cluster.partitions.size() > 1 || !cluster.writes.is_majority() || cluster.profile.priority_election || cluster.profile.rebalance != raft::Rebalance::none)
    return {};
  std::vector<Replica> voters = cluster.partitions.front();
  std::ranges::stable_sort(voters, std::greater(), &Replica::priority);
  std::vector<BrokerId> leaders;
  for (const Replica& voter : voters)
    if (std::ranges::count(cluster.members.witnesses, voter.broker) == 0) leaders.push_back(voter.broker);
  return leaders;
}

std::vector<Succession> Successions::all() const {
  const std::vector<BrokerId> leaders = possible_leaders(cluster_);
  if (leaders.empty() || hit_.loses_quorum()) return {Succession{}};
  const Replicas& replicas = cluster_.partitions.front();
  std::vector<Succession> cases;
  for (const BrokerId leader : leaders) {
    const Succession led{.leader = leader, .probability = 1 / static_cast<double>(leaders.size())};
    // It matters which replica wins only if a cut link separates some of them from more servers than others.
    std::vector<const Replica*> winners;
    if (failure::is_link(hit_.element.scope)) winners = candidates(replicas, leader_before(replicas, led));
    std::erase_if(winners, [&](const Replica* one) { return std::ranges::count(leaders, one->broker) == 0; });
    if (std::ranges::all_of(winners, [&](const Replica* one) { return entrances_without(*one) == entrances_without(*winners.front()); })) {
      cases.push_back(led);
      continue;
    }
    for (const Replica* winner : winners) cases.push_back({leader, winner->broker, led.probability / static_cast<double>(winners.size())});
  }
  return cases;
}

const Replica& Successions::leader_before(const Replicas& replicas, const Succession& succession) {
  return *std::ranges::max_element(replicas, {}, [&](const Replica& one) { return std::pair(one.broker == succession.leader, one.priority); });
}

const Replica* Successions::leader_during(const Replicas& replicas, const Succession& succession) const {
  const std::vector<const Replica*> winners = candidates(replicas, leader_before(replicas, succession));
  const auto best =
      std::ranges::max_element(winners, {}, [&](const Replica* one) { return std::pair(one->broker == succession.successor, one->priority); });
  return best == winners.end() ? nullptr : *best;
}

bool Successions::are_apart(const Replica& a, const Replica& b) const {
  return world::separates(plan_.site, hit_.element, world::server_of(plan_.options, a.broker), world::server_of(plan_.options, b.broker));
}

std::ptrdiff_t Successions::reached(const Replicas& replicas, const Replica& one) const {
  const auto runs = [&](const Replica& replica) { return !std::ranges::binary_search(hit_.brokers, replica.broker.value); };
  if (hit_.hides_brokers && !runs(one)) return 0;
  if (traits(effect_).cuts) return std::ranges::count_if(replicas, [&](const Replica& other) { return !are_apart(one, other); });
  return runs(one) ? std::ranges::count_if(replicas, runs) : 0;
}

// The number of the clients' servers that a cut separates from the replica.
std::ptrdiff_t Successions::entrances_without(const Replica& one) const {
  const world::Server server = world::server_of(plan_.options, one.broker);
  return std::ranges::count_if(world::entrances_of(plan_.options, index_),
                               [&](const world::Server& entrance) { return world::separates(plan_.site, hit_.element, entrance, server); });
}

// Raft paper 5.4.1: under load, a follower that still hears the old leader has a longer log, and does not vote for one that is cut off from it.
bool Successions::is_outdated(const Replicas& replicas, const Replica& leader, const Replica& one) const {
  if (!traits(effect_).cuts || !cluster_.writes.is_majority() || cluster_.load.appends_per_second <= 0 || !are_apart(leader, one)) return false;
  const auto votes = [&](const Replica& other) { return are_apart(leader, other) && !are_apart(one, other); };
  return std::ranges::count_if(replicas, votes) < quorum::majority(static_cast<int>(replicas.size()));
}

// The replicas that may lead during the fault. A leader with a quorum stays, unless a replica that misses it can force an election. Such elections
// end with one of the replicas that reach the most others.
std::vector<const Replica*> Successions::candidates(const Replicas& replicas, const Replica& leader) const {
  std::ptrdiff_t needed = cluster_.needed_of(replicas);
  const bool is_safe = !world::can_be_unseated(cluster_.profile);
  if (!is_safe)
    for (const Replica& one : replicas) needed = std::max(needed, reached(replicas, one));
  if (reached(replicas, leader) >= needed) return {&leader};
  std::vector<const Replica*> able;
  for (const Replica& one : replicas)
    if (reached(replicas, one) >= needed && !is_outdated(replicas, leader, one)) able.push_back(&one);
  return able;
}

}  // namespace nines::analysis
