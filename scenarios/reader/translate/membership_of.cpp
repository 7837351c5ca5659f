#include "scenarios/reader/translate/membership_of.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "models/base/check.hpp"
#include "models/raft/types.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/starts.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"

namespace nines::scenarios {
namespace {

using Replicas = std::vector<world::Replica>;

bool has_broker(const Replicas& replicas, BrokerId broker) {
  return std::any_of(replicas.begin(), replicas.end(), [&](const world::Replica& replica) { return replica.broker == broker; });
}

const topology::Node& node_of(const world::Options& world, BrokerId broker) {
  return world.topology.nodes[world.brokers[broker.index()].node.index()];
}

// Hands out further places in partitions: in the zone that has the fewest of them, on the broker that has got the fewest so far.
class SeatDealer {
 public:
  SeatDealer(const world::Options& world, std::size_t first, int brokers) {
    for (std::size_t b = first; b < first + static_cast<std::size_t>(brokers); ++b)
      by_zone_[node_of(world, BrokerId{b}).zone].emplace(0, BrokerId{b});
  }

  // Fewer than `wanted` if no broker is left that is not among `taken`.
  Replicas deal(const Replicas& taken, std::size_t wanted) {
    Replicas dealt;
    std::map<ZoneId, int> in_zone;
    while (dealt.size() < wanted) {
      std::set<std::tuple<int, Use, ZoneId>> choices;
      for (const auto& [zone, brokers] : by_zone_) {
        const auto is_free = [&](const Use& use) { return !has_broker(taken, use.second) && !has_broker(dealt, use.second); };
        if (const auto free = std::find_if(brokers.begin(), brokers.end(), is_free); free != brokers.end())
          choices.emplace(in_zone[zone], *free, zone);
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
    const auto pool =
        std::find_if(scenario.topology.pools.begin(), scenario.topology.pools.end(), [&](const NodePool& one) { return one.name == node.pool; });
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

Law replacing_takes(const Scenario& scenario, ReplacedBy by) {
  if (scenario.operations && scenario.operations->replacing_takes) return *scenario.operations->replacing_takes;
  return Law::fixed(usual_replacing_time(by));
}

ReplacedBy replaced_by(const Scenario& scenario, const Cluster& cluster) {
  if (scenario.operations && scenario.operations->replaced_by) return *scenario.operations->replaced_by;
  return product_of(cluster).members.needs_replacing ? ReplacedBy::people : ReplacedBy::product;
}

// The time to receive the retained log of so many replicas at once. Each other broker sends at the product's rate.
Duration log_copy_of(const Cluster& cluster, const world::Options& world, std::size_t index, int replicas) {
  const double bytes = replicas * log_bytes_per_s(cluster.load) / cluster.partitions * mean_retained_s(cluster);
  if (bytes <= 0 || std::ranges::max(topics_of(cluster), {}, &Topic::replication).replication < 2) return 0ns;
  const double sent = std::min(replicas, cluster.brokers - 1) * world::slowest_transfer_rate(world, index);
  const double written = world.clusters[index].start.write_bytes_per_s;
  const double entries = cluster.load.appends_per_s / cluster.partitions * mean_retained_s(cluster);
  const double entries_s = entries * seconds(cluster.start.costs.transfer_entry);
  return from_seconds(std::min(seconds(year), entries_s + bytes / (written > 0 ? std::min(sent, written) : sent)));
}

int most_replicas_on_a_broker(const world::Cluster& cluster) {
  std::map<BrokerId, int> held;
  int most = 0;
  for (const Replicas& replicas : cluster.partitions)
    for (const world::Replica& replica : replicas) most = std::max(most, ++held[replica.broker]);
  return most;
}

// Where the product puts the replicas if it has only the first `brokers` of the cluster.
std::vector<std::vector<world::MemberStep::Place>> placement_with(Cluster cluster, int brokers, std::size_t first, const world::Options& world) {
  SIM_CHECK(brokers <= cluster.brokers, "a scenario is scaled without room for it");
  cluster.brokers = brokers;
  cluster.placement = Placement::round_robin;
  std::vector<NodeId> where;
  for (std::size_t b = first; b < first + static_cast<std::size_t>(brokers); ++b) where.push_back(world.brokers[b].node);
  std::vector<std::vector<world::MemberStep::Place>> placement;
  for (const broker::Partition& partition : placement_of(cluster, world.topology, where)) {
    placement.emplace_back();
    for (const broker::Assignment& one : partition)
      placement.back().push_back({BrokerId{first + static_cast<std::size_t>(one.broker)}, one.priority});
  }
  return placement;
}

// A product that fills an empty member by itself still needs somebody to empty this one.
world::Rejoining rejoining_of(const Scenario& scenario, const Cluster& cluster, const failure::Shift& shift) {
  const ReplacedBy by = replaced_by(scenario, cluster);
  if (by == ReplacedBy::nobody) return {};
  if (by == ReplacedBy::operator_program) return {.takes = replacing_takes(scenario, by), .shift = {}, .is_by_people = false};
  return {.takes = replacing_takes(scenario, ReplacedBy::people), .shift = shift};
}

world::Healing healing_of(const Scenario& scenario, const Cluster& cluster, const failure::Shift& shift) {
  const MemberRules& rules = product_of(cluster).members;
  const auto noticed = [&](Duration after) { return rules.looks_every > 0ns ? Law::uniform(after, after + rules.looks_every) : Law::fixed(after); };
  world::Healing healing;
  if (cluster.profile.membership == raft::Membership::fixed) return healing;
  const SelfHealing kind = rules.is_healing_on ? rules.healing : SelfHealing::none;
  const bool is_left_to_scripts = rules.promotion == Promotion::by_hand && replaced_by(scenario, cluster) == ReplacedBy::nobody;
  healing.promotes = cluster.learners > 0 && rules.promotion != Promotion::never && !is_left_to_scripts;
  healing.copies = kind == SelfHealing::copies && cluster.brokers > cluster.replication + cluster.learners;
  if (kind == SelfHealing::removes) healing.removes_after = noticed(rules.heals_after);
  if (kind == SelfHealing::removes && !rules.rejoins) healing.rejoining = rejoining_of(scenario, cluster, shift);
  if (healing.copies) {
    healing.replaces_after = noticed(rules.heals_after);
  } else if (healing.promotes && rules.promotion == Promotion::by_zones) {
    healing.replaces_after = noticed(rules.promotes_after);
    healing.by_zones = true;
  } else if (healing.promotes) {
    const bool is_by_people = replaced_by(scenario, cluster) != ReplacedBy::operator_program;
    healing.replaces_after = replacing_takes(scenario, is_by_people ? ReplacedBy::people : ReplacedBy::operator_program);
    if (is_by_people) healing.shift = shift;
  }
  if (healing.acts()) healing.stable = rules.stable;
  return healing;
}

}  // namespace

Duration refill_of(const Cluster& cluster, const world::Options& world, std::size_t index) {
  return log_copy_of(cluster, world, index, most_replicas_on_a_broker(world.clusters[index]));
}

void put_membership(const Scenario& scenario, std::size_t cluster, const failure::Shift& shift, world::Options& world) {
  const Cluster& from = scenario.clusters[cluster];
  const MemberRules& rules = product_of(from).members;
  world::Cluster& placed = world.clusters[cluster];
  world::Membership& members = placed.members;
  members.healing = healing_of(scenario, from, shift);
  members.replaces_empty = replaced_by(scenario, from) != ReplacedBy::nobody;
  members.log_copy = write_rule_of(from).is_majority() ? log_copy_of(from, world, cluster, 1) : 0ns;
  members.least_voters = members.healing.removes_after ? rules.least_voters : 1;
  members.most_learners = std::max(rules.most_learners, from.learners);
  members.joins_as_voter = rules.joins_as_voter;
  members.checks_health = rules.checks_health;
  members.keeps_data = rules.healing == SelfHealing::removes && rules.rejoins;
  members.accepts = {.add_absent = rules.adds_absent, .promote_absent = rules.promotes_absent, .remove_needed = rules.removes_needed};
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
    if (members.healing.copies)
      members.spares.push_back(spares.deal(taken, std::min<std::size_t>(static_cast<std::size_t>(from.replication), raft::max_members - taken.size())));
  }
}

void put_member_steps(std::vector<world::MemberStep> steps, const Scenario& scenario, world::Options& world) {
  for (world::MemberStep& step : steps) {
    world::Cluster& cluster = world.clusters[step.cluster];
    const std::size_t first = first_broker(scenario, step.cluster);
    if (step.what == world::MemberStep::What::scale)
      step.placement = placement_with(scenario.clusters[step.cluster], step.to, first, world);
    else
      step.broker = BrokerId{first + step.broker.index()};
    cluster.members.spares.resize(cluster.partitions.size());
    for (std::size_t p = 0; p < cluster.partitions.size(); ++p)
      for (const world::MemberStep::Place& place : step.placement.empty() ? std::vector{world::MemberStep::Place{step.broker}} : step.placement[p])
        if (!has_broker(world::seats_of(cluster, p), place.broker)) cluster.members.spares[p].push_back({place.broker, place.priority});
  }
  world.member_steps = std::move(steps);
}

void put_member_procedures(const Scenario& scenario, const failure::Shift& shift, world::Options& world) {
  // Assumption: without a procedure, people need longer to understand what has happened, to find a way, and to get it right.
  const LastReplica improvised{.detection = Law::fixed(15min), .decision = Law::fixed(1h), .force = Law::fixed(105min)};
  const bool is_prepared = scenario.operations && scenario.operations->last_replica;
  const LastReplica& steps = is_prepared ? *scenario.operations->last_replica : improvised;
  for (std::uint16_t c = 0; c < static_cast<std::uint16_t>(world.clusters.size()); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    // Where empty brokers vote, they are filled by themselves, or elect one of them. People who have a backup watch for that, and lose less by forcing.
    const bool refills = cluster.profile.match_may_fall, can_be_forced = cluster.profile.membership != raft::Membership::fixed;
    const bool do_replicas_vote = world.clusters[c].writes.is_majority();
    const int voters = do_replicas_vote ? cluster.replication : cluster.controllers;
    if (can_be_forced && voters > (refills ? 2 : 1) && (is_prepared || !refills || world::restore_of(world, c) != nullptr))
      world.last_replicas.push_back({c, shift, steps.detection, steps.decision, steps.force, !is_prepared});
    const ReplacedBy by = replaced_by(scenario, cluster);
    const Duration copy = do_replicas_vote ? refill_of(cluster, world, c) : 0ns;  // In-sync replicas copy while their broker runs.
    if (by == ReplacedBy::nobody || (by == ReplacedBy::product && copy == 0ns) || voters < 3) continue;
    using By = world::MemberReplacement::By;
    world.member_replacements.push_back({.cluster = c,
                                         .by = by == ReplacedBy::people    ? By::people
                                               : by == ReplacedBy::product ? By::product
                                                                           : By::operator_program,
                                         .shift = by == ReplacedBy::people ? shift : failure::Shift{},
                                         .takes = replacing_takes(scenario, by),
                                         .copy = copy});
  }
}

}  // namespace nines::scenarios
