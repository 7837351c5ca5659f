#include "scenarios/run/translate/membership_of.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "models/raft/types.hpp"
#include "scenarios/run/translate/deployment_of.hpp"
#include "scenarios/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

using Replicas = std::vector<world::Replica>;

bool has_broker(const Replicas& replicas, BrokerId broker) {
  return std::any_of(replicas.begin(), replicas.end(), [&](const world::Replica& replica) { return replica.broker == broker; });
}

const topology::Node& node_of(const world::Options& world, BrokerId broker) { return world.topology.nodes[world.brokers[broker.index()].node.index()]; }

// Hands out further places in partitions: in the zone that has the fewest of them, on the broker that has got the fewest so far.
class SeatDealer {
 public:
  SeatDealer(const world::Options& world, std::size_t first, int brokers) {
    for (std::size_t b = first; b < first + static_cast<std::size_t>(brokers); ++b) by_zone_[node_of(world, BrokerId{b}).zone].emplace(0, BrokerId{b});
  }

  // Fewer than `wanted` if no broker is left that is not among `taken`.
  Replicas deal(const Replicas& taken, std::size_t wanted) {
    Replicas dealt;
    std::map<ZoneId, int> in_zone;
    while (dealt.size() < wanted) {
      std::set<std::tuple<int, Use, ZoneId>> choices;
      for (const auto& [zone, brokers] : by_zone_) {
        const auto is_free = [&](const Use& use) { return !has_broker(taken, use.second) && !has_broker(dealt, use.second); };
        if (const auto free = std::find_if(brokers.begin(), brokers.end(), is_free); free != brokers.end()) choices.emplace(in_zone[zone], *free, zone);
      }
      if (choices.empty()) break;
      const auto& [beside, use, zone] = *choices.begin();
      by_zone_[zone].erase(use);
      by_zone_[zone].emplace(use.first + 1, use.second);
      ++in_zone[zone];
      dealt.push_back({.broker = use.second});
    }
    return dealt;
  }

 private:
  using Use = std::pair<int, BrokerId>;
  std::map<ZoneId, std::set<Use>> by_zone_;
};

// The voting brokers on the smallest machines, then those in the region and the zone with the fewest, then the last ones.
std::vector<BrokerId> witnesses_of(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  std::set<BrokerId> voting;
  for (const Replicas& replicas : world.clusters[cluster].partitions)
    for (const world::Replica& replica : replicas) voting.insert(replica.broker);
  std::map<RegionId, int> in_region;
  std::map<ZoneId, int> in_zone;
  for (const BrokerId broker : voting) {
    ++in_region[world::region_of(world, broker)];
    ++in_zone[node_of(world, broker).zone];
  }
  const auto size_at = [&](BrokerId broker) {
    const topology::Node& node = node_of(world, broker);
    const auto pool = std::find_if(scenario.topology.pools.begin(), scenario.topology.pools.end(), [&](const NodePool& one) { return one.name == node.pool; });
    return std::tuple(pool->machine.cores, pool->machine.memory_bytes, in_region[world::region_of(world, broker)], in_zone[node.zone]);
  };
  std::vector<BrokerId> witnesses(voting.rbegin(), voting.rend());
  std::stable_sort(witnesses.begin(), witnesses.end(), [&](BrokerId a, BrokerId b) { return size_at(a) < size_at(b); });
  witnesses.resize(static_cast<std::size_t>(scenario.clusters[cluster].witnesses));
  return witnesses;
}

// The other replicas keep their order, and move up into the priorities of the witnesses.
void put_last(const std::vector<BrokerId>& witnesses, Replicas& replicas) {
  Replicas ranked = replicas;
  std::stable_sort(ranked.begin(), ranked.end(), [](const world::Replica& a, const world::Replica& b) { return a.priority > b.priority; });
  replicas = ranked;
  std::stable_partition(replicas.begin(), replicas.end(),
                        [&](const world::Replica& one) { return std::find(witnesses.begin(), witnesses.end(), one.broker) == witnesses.end(); });
  for (std::size_t r = 0; r < replicas.size(); ++r) replicas[r].priority = ranked[r].priority;
}

world::Healing healing_of(const Cluster& cluster, const failure::Shift& shift) {
  const MemberRules& rules = product_of(cluster).members;
  const auto noticed = [&](Duration after) { return rules.looks_every > 0ns ? Law::uniform(after, after + rules.looks_every) : Law::fixed(after); };
  world::Healing healing;
  if (cluster.profile.membership == raft::Membership::fixed) return healing;
  const SelfHealing kind = rules.is_healing_on ? rules.healing : SelfHealing::none;
  healing.promotes = cluster.learners > 0 && rules.promotion != Promotion::never;
  healing.copies = kind == SelfHealing::copies && cluster.brokers > cluster.replication + cluster.learners;
  if (kind == SelfHealing::removes) healing.removes_after = noticed(rules.heals_after);
  if (healing.copies) {
    healing.replaces_after = noticed(rules.heals_after);
  } else if (healing.promotes && rules.promotion == Promotion::by_zones) {
    healing.replaces_after = noticed(rules.promotes_after);
    healing.by_zones = true;
  } else if (healing.promotes) {
    healing.replaces_after = Law::lognormal(30min, 0.8);  // Assumption.
    healing.shift = shift;
  }
  if (healing.acts()) healing.stable = rules.stable;
  return healing;
}

}  // namespace

void put_membership(const Scenario& scenario, std::size_t cluster, const failure::Shift& shift, world::Options& world) {
  const Cluster& from = scenario.clusters[cluster];
  const MemberRules& rules = product_of(from).members;
  world::Cluster& placed = world.clusters[cluster];
  world::Membership& members = placed.members;
  members.healing = healing_of(from, shift);
  members.least_voters = members.healing.removes_after ? rules.least_voters : 1;
  members.most_learners = std::max(rules.most_learners, from.learners);
  members.joins_as_voter = rules.joins_as_voter;
  members.checks_health = rules.checks_health;
  members.keeps_data = rules.healing == SelfHealing::removes;
  if (from.witnesses > 0) {
    members.witnesses = witnesses_of(scenario, world, cluster);
    for (Replicas& replicas : placed.partitions) put_last(members.witnesses, replicas);
  }
  if (from.learners == 0 && !members.healing.copies) return;
  SeatDealer learners(world, first_broker(scenario, cluster), from.brokers), spares = learners;
  for (Replicas taken : placed.partitions) {
    if (from.learners > 0) {
      const Replicas& dealt = members.learners.emplace_back(learners.deal(taken, static_cast<std::size_t>(from.learners)));
      taken.insert(taken.end(), dealt.begin(), dealt.end());
    }
    if (members.healing.copies) members.spares.push_back(spares.deal(taken, std::min<std::size_t>(static_cast<std::size_t>(from.replication), raft::max_members - taken.size())));
  }
}

void put_member_steps(std::vector<world::MemberStep> steps, world::Options& world) {
  for (const world::MemberStep& step : steps) {
    world::Cluster& cluster = world.clusters[step.cluster];
    for (std::size_t p = 0; p < cluster.partitions.size(); ++p) {
      if (has_broker(world::seats_of(cluster, p), step.broker)) continue;
      cluster.members.spares.resize(cluster.partitions.size());
      cluster.members.spares[p].push_back({.broker = step.broker});
    }
  }
  world.member_steps = std::move(steps);
}

}  // namespace nines::scenarios
