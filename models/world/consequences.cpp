#include "models/world/consequences.hpp"

#include <algorithm>

#include "models/quorum/quorum.hpp"
#include "models/world/in_sync/network_cut.hpp"
#include "models/world/clients/ways.hpp"

namespace nines::world {
namespace {

using Replicas = std::vector<Replica>;

bool is_among(std::span<const std::uint32_t> brokers, const Replica& replica) {
  return std::binary_search(brokers.begin(), brokers.end(), replica.broker.value);
}

int count_among(std::span<const std::uint32_t> brokers, const Replicas& replicas) {
  return static_cast<int>(std::count_if(replicas.begin(), replicas.end(), [&](const Replica& replica) { return is_among(brokers, replica); }));
}

const Replica& primary_of(const Replicas& replicas) {
  return *std::max_element(replicas.begin(), replicas.end(), [](const Replica& a, const Replica& b) { return a.priority < b.priority; });
}

int priorities_lost_with(std::span<const std::uint32_t> brokers, const Replicas& replicas) {
  int remaining = 0;
  for (const Replica& replica : replicas)
    if (!is_among(brokers, replica)) remaining = std::max(remaining, replica.priority);
  return remaining == 0 ? 0 : primary_of(replicas).priority - remaining;
}

}  // namespace

Consequences::Consequences(const Options& options, std::size_t cluster)
    : options_(options),
      cluster_(cluster),
      profile_(options.clusters[cluster].profile),
      site_(site_of(options)),
      brokers_of_(options),
      partitions_of_(options.brokers.size()) {
  const auto& partitions = options.clusters[cluster].partitions;
  for (std::uint32_t p = 0; p < partitions.size(); ++p)
    for (const Replica& replica : partitions[p]) partitions_of_[replica.broker.index()].push_back(p);
  for (const BrokerId controller : options.clusters[cluster].controllers()) controllers_.push_back({.broker = controller});
  for (std::uint32_t region = 0; region < brokers_of_.region.size(); ++region)
    if (!inside(failure::Scope::region, region).empty()) regions_.emplace_back(region);
}

std::vector<std::uint32_t> Consequences::inside(failure::Scope scope, std::uint32_t index) const {
  std::vector<std::uint32_t> brokers;
  switch (scope) {
    case failure::Scope::broker:
    case failure::Scope::broker_pair: brokers = {index}; break;
    case failure::Scope::node: brokers = brokers_of_.node[index]; break;
    case failure::Scope::rack: brokers = brokers_of_.rack[index]; break;
    case failure::Scope::zone:
    case failure::Scope::zone_pair: brokers = brokers_of_.zone[index]; break;
    case failure::Scope::region:
    case failure::Scope::region_pair: brokers = brokers_of_.region[index]; break;
    case failure::Scope::cluster: brokers = brokers_of_.cluster[index]; break;
    case failure::Scope::backbone: brokers = brokers_of_.all; break;
    case failure::Scope::pool_in_zone:
      brokers = brokers_of_.cluster[cluster_];
      std::erase_if(brokers, [&](std::uint32_t b) { return site_.node_pool_zone[site_.broker_node[b]] != index; });
      break;
    case failure::Scope::spot_in_region:
      brokers = brokers_of_.region[index];
      std::erase_if(brokers, [&](std::uint32_t b) { return site_.node_spot_region[site_.broker_node[b]] != index; });
      break;
    case failure::Scope::component:
    case failure::Scope::external: break;
  }
  std::erase_if(brokers,
                [&](std::uint32_t b) { return partitions_of_[b].empty() && std::ranges::count(controllers_, BrokerId{b}, &Replica::broker) == 0; });
  return brokers;
}

// Sets only the members that describe the controllers. `reached` is as for count().
template <class Reached>
PartitionCounts Consequences::count_controllers(std::span<const std::uint32_t> brokers, const Reached& reached) const {
  if (controllers_.empty()) return {};
  const int all = static_cast<int>(controllers_.size()), hit = count_among(brokers, controllers_);
  const auto has_quorum = [&](const Replica& one) { return reached(controllers_, one, hit) >= quorum::majority(all); };
  return {.stops_controllers = std::ranges::none_of(controllers_, has_quorum), .controllers_inside = static_cast<double>(hit) / all};
}

// Counts the partitions that have a replica on `brokers`. `reached(replicas, one, hit)` is the number of replicas that `one` reaches, itself
// included, if `hit` of them are on these brokers. It is 0 if `one` is down.
template <class Reached>
PartitionCounts Consequences::count(std::span<const std::uint32_t> brokers, const Reached& reached) const {
  const Cluster& cluster = options_.clusters[cluster_];
  PartitionCounts counts = count_controllers(brokers, reached);
  for (const std::uint32_t broker : brokers) {
    for (const std::uint32_t p : partitions_of_[broker]) {
      const Replicas& replicas = cluster.partitions[p];
      const auto is_earlier = [&](const Replica& one) { return one.broker.value < broker && is_among(brokers, one); };
      if (std::any_of(replicas.begin(), replicas.end(), is_earlier)) continue;  // It has been counted.
      const int all = static_cast<int>(replicas.size()), needed = cluster.needed_of(replicas), hit = count_among(brokers, replicas);
      counts.majority_inside += hit >= (cluster.in_sync ? all : needed) ? 1U : 0U;
      counts.all_inside += hit == all ? 1 : 0;
      const int by_primary = reached(replicas, primary_of(replicas), hit);
      const auto has_quorum = [&](const Replica& one) { return reached(replicas, one, hit) >= needed; };
      // Only the controllers can replace a leader, or remove a follower that writes wait for.
      const bool needs_controller = by_primary < (cluster.writes.waits_for_all ? all : needed);
      if (counts.stops_controllers && needs_controller) {
        ++counts.no_quorum;
        counts.without_controllers += std::any_of(replicas.begin(), replicas.end(), has_quorum) ? 1U : 0U;
      } else if (by_primary >= needed)
        counts.degraded += by_primary < all ? 1 : 0;
      else
        ++(std::any_of(replicas.begin(), replicas.end(), has_quorum) ? counts.leader_moves : counts.no_quorum);
      if (by_primary < all) counts.priorities_lost = std::max(counts.priorities_lost, priorities_lost_with(brokers, replicas));
    }
  }
  return counts;
}

PartitionCounts Consequences::without(std::span<const std::uint32_t> brokers) const {
  return count(brokers, [&](const Replicas& replicas, const Replica& one, int hit) {
    return is_among(brokers, one) ? 0 : static_cast<int>(replicas.size()) - hit;
  });
}

// Brokers on one node always reach each other.
PartitionCounts Consequences::cut_off(const Consequence& fault) const {
  const failure::Scope scope = fault.element.scope;
  const std::vector<std::uint32_t> second = failure::is_pair(scope) ? inside(scope, fault.element.b) : std::vector<std::uint32_t>{};
  const auto are_cut = [&](const Replica& a, const Replica& b) {
    if (site_.broker_node[a.broker.index()] == site_.broker_node[b.broker.index()]) return false;
    if (scope == failure::Scope::backbone) return region_of(options_, a.broker) != region_of(options_, b.broker);
    if (!failure::is_pair(scope)) return is_among(fault.brokers, a) != is_among(fault.brokers, b);
    return (is_among(fault.brokers, a) && is_among(second, b)) || (is_among(fault.brokers, b) && is_among(second, a));
  };
  PartitionCounts counts = count(fault.brokers, [&](const Replicas& replicas, const Replica& one, int /*hit*/) {
    if (fault.hides_brokers && is_among(fault.brokers, one)) return 0;
    return static_cast<int>(std::count_if(replicas.begin(), replicas.end(), [&](const Replica& other) { return !are_cut(one, other); }));
  });
  if (controllers_.empty() || in_sync::isolates_one_node(options_, cluster_, fault)) return counts;
  counts.controllers_inside += count_among(second, controllers_) / static_cast<double>(controllers_.size());
  // No replica is elected just because it reaches more of the others.
  const in_sync::NetworkCut cut(options_, site_, cluster_, fault.element);
  counts.no_quorum = counts.leader_moves = counts.degraded = 0;
  for (const Replicas& replicas : options_.clusters[cluster_].partitions) {
    const in_sync::NetworkCut::Outcome outcome = cut.of(replicas);
    if (outcome.leader == nullptr)
      ++counts.no_quorum;
    else if (outcome.leader != &primary_of(replicas))
      ++counts.leader_moves;
    else if (outcome.loses_replicas)
      ++counts.degraded;
  }
  return counts;
}

PartitionCounts Consequences::slowed(std::span<const std::uint32_t> brokers) const {
  const PartitionCounts counts = count(brokers, [&](const Replicas& replicas, const Replica& one, int /*hit*/) {
    return is_among(brokers, one) ? 0 : static_cast<int>(replicas.size());
  });
  const std::uint32_t primaries = counts.no_quorum + counts.leader_moves;
  return {.leader_moves = primaries, .degraded = without(brokers).affected() - primaries};
}

// People take a region for lost if none of its brokers runs and reaches a broker elsewhere. Of two regions that are cut from each other, that is the
// one with fewer brokers, or else the later one. Brokers without a vote count too, as in procedure_failover.cpp.
std::optional<RegionId> Consequences::lost_region(const Consequence& fault, failure::Effect effect) const {
  const failure::Scope scope = fault.element.scope;
  const auto brokers_at = [&](failure::Scope place, std::uint32_t index) {
    std::vector<std::uint32_t> brokers = brokers_of_.cluster[cluster_];
    std::erase_if(brokers, [&](std::uint32_t b) { return !is_inside(site_, server_of(options_, BrokerId{b}), place, index); });
    return brokers;
  };
  const auto brokers_in = [&](RegionId region) { return brokers_at(failure::Scope::region, region.value); };
  if (regions_.size() < 2 || fault.brokers.empty() || !(traits(effect).stops || traits(effect).cuts)) return std::nullopt;
  const RegionId region = region_of(options_, BrokerId{fault.brokers.front()});
  if (scope != failure::Scope::backbone && brokers_at(scope, fault.element.a) != brokers_in(region)) return std::nullopt;
  if (traits(effect).stops) return region;
  if (regions_.size() > 2) return failure::is_link(scope) ? std::nullopt : std::optional(region);
  if (failure::is_pair(scope) && brokers_at(scope, fault.element.b) != brokers_in(regions_[region == regions_[0] ? 1 : 0])) return std::nullopt;
  return regions_[brokers_in(regions_[0]).size() < brokers_in(regions_[1]).size() ? 0 : 1];
}

// The procedures get a loss in this order, as in procedures.cpp.
RecoveryBy Consequences::way_back(const Consequence& fault) const {
  if (!controllers_.empty()) return way_back_in_sync(fault);
  if (fault.partitions.affected() == 0) return RecoveryBy::nothing;
  if (!fault.loses_quorum()) return RecoveryBy::election;
  if (fault.lost_region && without(inside(failure::Scope::region, fault.lost_region->value)).all_inside == 0) return RecoveryBy::failover;
  if (!fault.empties_majority()) return RecoveryBy::repair;
  if (!fault.empties_all() && last_replica_of(options_, cluster_) != nullptr) return RecoveryBy::last_replica;
  return fault.from == RestoreFrom::nothing ? RecoveryBy::repair : RecoveryBy::restore;
}

// People restore the cluster only if all controllers have lost their disks. A partition that has lost all of its disks begins anew,
// and they write its backup into it while it runs.
RecoveryBy Consequences::way_back_in_sync(const Consequence& fault) const {
  const PartitionCounts& counts = fault.partitions;
  const bool loses_metadata = fault.empties && counts.controllers_inside >= 1;
  if (loses_metadata && fault.from != RestoreFrom::nothing) return RecoveryBy::restore;
  if (fault.loses_quorum()) return RecoveryBy::repair;
  return counts.affected() == 0 ? RecoveryBy::nothing : RecoveryBy::election;
}

DataLost Consequences::loss_in_sync(const Consequence& fault, failure::Effect effect) const {
  using enum DataLost;
  const InSyncRules& rules = options_.clusters[cluster_].in_sync.value().rules;
  const PartitionCounts& counts = fault.partitions;
  if (counts.all_inside > 0 && traits(effect).disk == failure::DiskDamage::all) return fault.from == RestoreFrom::nothing ? all : since_copy;
  // Brokers give up the partitions that new controllers do not know.
  if (fault.empties && counts.controllers_inside >= 1) return perhaps_all;
  const bool loses_power = failure::stops_machines(fault.element.scope, effect) && rules.writeback > 0ns;
  if (counts.all_inside > 0 && traits(effect).stops && (loses_power || traits(effect).damages_disks())) return last_writes;
  const bool replaces_leader = counts.leader_moves > 0 || counts.no_quorum > counts.all_inside;
  return rules.acks == Acks::leader && replaces_leader && traits(effect).takes_brokers() && !traits(effect).of_disks ? last_writes : nothing;
}

DataLost Consequences::loss_by(const Consequence& fault, failure::Effect effect) const {
  using enum DataLost;
  if (fault.by == RecoveryBy::restore) return since_copy;
  if (!controllers_.empty()) return loss_in_sync(fault, effect);
  if (fault.by == RecoveryBy::last_replica) return fault.partitions.majority_inside > 0 ? last_writes : nothing;
  if (fault.by == RecoveryBy::failover) return removal_may_lose(options_, cluster_) ? last_writes : nothing;
  if (fault.partitions.majority_inside == 0 || !traits(effect).stops) return nothing;
  if (fault.empties) return fault.empties_all() ? all : profile_.match_may_fall ? perhaps_all : last_writes;
  if (traits(effect).damages_disks()) return unknown;
  return failure::stops_machines(fault.element.scope, effect) && profile_.flush.delay > 0ns ? last_writes : nothing;
}

Consequence Consequences::of(const failure::Element& element, failure::Effect effect) const {
  Consequence fault{.element = element};
  if (!traits(effect).hits_brokers()) return fault;
  fault.brokers = inside(element.scope, element.a);
  const bool is_minority = 2 * fault.brokers.size() < brokers_of_.cluster[cluster_].size();
  fault.hides_brokers = !controllers_.empty() && traits(effect).cuts && !failure::is_link(element.scope) && is_minority;
  fault.partitions = traits(effect).cuts ? cut_off(fault) : takes_members(effect, profile_) ? without(fault.brokers) : slowed(fault.brokers);
  fault.empties = empties_disks(effect, options_.clusters[cluster_]);
  fault.half_is_majority = controllers_.empty() && half_is_majority(options_, cluster_);
  if (failover_of(options_, cluster_) != nullptr) fault.lost_region = lost_region(fault, effect);
  if (const BackupRestore* restore = restore_of(options_, cluster_))
    fault.from = restore_from(options_, *restore, failure::destroyed_scope(element.scope, effect));
  fault.by = way_back(fault);
  const bool leaves_few_controllers = fault.partitions.stops_controllers && fault.partitions.controllers_inside < 1 && fault.empties && !fault.empties_all();
  if (leaves_few_controllers && fault.by == RecoveryBy::repair && last_replica_of(options_, cluster_) != nullptr) fault.by = RecoveryBy::last_replica;
  fault.lost = loss_by(fault, effect);
  return fault;
}

Consequence Consequences::of(const failure::Element& element, const failure::Mode& mode) const {
  Consequence fault = of(element, mode.effect);
  const BackupRestore* restore = restore_of(options_, cluster_);
  if (!mode.deletes || restore == nullptr) return fault;
  fault.from = restore_from(options_, *restore, element.scope, mode);
  fault.by = way_back(fault);
  fault.lost = loss_by(fault, mode.effect);
  return fault;
}

std::vector<Consequence> Consequences::of(const failure::Mode& mode) const {
  std::vector<Consequence> all;
  const double per_s = faults_per_s(mode);
  for (const failure::Element& origin : failure::elements_of(site_, mode)) {
    const auto add = [&](const failure::Element& element, double share) {
      if (share <= 0) return;
      Consequence fault = of(element, mode);
      if (fault.by == RecoveryBy::nothing) return;
      fault.per_s = per_s * share;
      fault.share = share;
      fault.is_grown = element != origin && share < 1;  // A fault that always grows is a fault of the larger element.
      all.push_back(std::move(fault));
    };
    add(origin, mode.escalation ? 1 - mode.escalation->probability : 1);
    if (mode.escalation) add(failure::enclosing(site_, origin, mode.escalation->to), mode.escalation->probability);
  }
  return all;
}

bool Consequences::causes_failovers(const failure::Mode& mode) const {
  if (failover_of(options_, cluster_) == nullptr) return false;
  std::vector<Consequence> all = of(mode);
  std::erase_if(all, [](const Consequence& fault) { return fault.is_grown || !fault.loses_quorum(); });
  return !all.empty() && std::all_of(all.begin(), all.end(), [](const Consequence& fault) { return fault.by == RecoveryBy::failover; });
}

bool removal_may_lose(const Options& options, std::size_t cluster) {
  if (options.clusters[cluster].profile.flush.delay > 0ns) return true;
  for (const auto& replicas : options.clusters[cluster].partitions) {
    const int members = static_cast<int>(replicas.size());
    std::vector<int> inside(options.topology.regions.size());
    for (const Replica& replica : replicas) ++inside[region_of(options, replica.broker).index()];
    for (const int gone : inside) {
      const int left = members - gone;
      if (gone == 0 || left == 0) continue;                  // Nobody is removed, or nobody is left.
      const int hold_it = quorum::majority(members) - gone;  // Of those left, at least.
      if (left - hold_it >= quorum::majority(left)) return true;
    }
  }
  return false;
}

}  // namespace nines::world
