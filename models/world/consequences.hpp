// Predicts what one long fault does to a cluster while everything else works: which quorums it costs, how the cluster recovers, and what is lost.
// The simulation decides the same by acting, and consequences_figures_test.cpp compares the two. All other code reads this prediction.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "models/world/plan.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::world {

// Both are in the order of harm.
enum class RecoveryBy : std::uint8_t { nothing, election, failover, last_replica, repair, restore };
enum class DataLost : std::uint8_t { nothing, last_writes, since_copy, unknown, perhaps_all, all };

// Numbers of partitions. Leaders are taken to be on their primaries, the replicas of the highest priority.
struct PartitionCounts {
  std::uint32_t no_quorum = 0;
  std::uint32_t leader_moves = 0;     // A quorum remains, but the primary is not in it.
  std::uint32_t degraded = 0;         // The primary keeps a quorum, but misses some replica.
  std::uint32_t majority_inside = 0;  // More than half of the replicas are on the brokers that the fault hits.
  std::uint32_t all_inside = 0;
  int priorities_lost = 0;  // The largest distance between a partition's highest priority and that of its best remaining replica.
  // Only with in-sync replicas. Only the loss of all replicas loses their data, so `majority_inside` equals `all_inside`.
  std::uint32_t without_controllers = 0;  // Those of `no_quorum` that have enough replicas, but no controller to change their in-sync set.
  bool stops_controllers = false;         // The controllers lose their quorum.
  double controllers_inside = 0;          // Their share. It is the chance that the fault hits the active one.

  std::uint32_t affected() const { return no_quorum + leader_moves + degraded; }
};

// Members that describe one partition describe the one that is hit hardest.
struct Consequence {
  failure::Element element;
  double per_s = 0;                      // How often this fault occurs. Only set for the faults of a mode.
  double share = 1;                      // Of the mode's faults_per_s(). Less than 1 if only some of its faults grow.
  bool is_grown = false;                 // It began on a smaller element.
  std::vector<std::uint32_t> brokers{};  // The cluster's brokers inside the element, ascending. For a pair, those of its first side.
  PartitionCounts partitions{};          // A fault that takes no broker away counts the primaries and the other replicas that it slows down.
  bool empties = false;                  // These brokers come back without their data.
  RecoveryBy by = RecoveryBy::nothing;
  std::optional<RegionId> lost_region{};  // The region that people take for lost. Only set if the cluster has a failover.
  RestoreFrom from = RestoreFrom::nothing;
  DataLost lost = DataLost::nothing;
  bool half_is_majority{};  // See half_is_majority().
  bool hides_brokers{};     // One in-sync replica can be enough for writes, but most clients do not reach these brokers.

  bool loses_quorum() const { return partitions.no_quorum > 0; }
  std::uint32_t majorities_emptied() const { return !empties ? 0 : half_is_majority ? partitions.no_quorum : partitions.majority_inside; }
  bool empties_majority() const { return majorities_emptied() > 0; }
  bool empties_all() const { return empties && partitions.all_inside > 0; }
  // The region that people remove if the fault lasts until they have failed over.
  std::optional<RegionId> given_up() const { return by == RecoveryBy::failover ? lost_region : std::nullopt; }
};

// Of one cluster. Nothing is computed in advance, and several threads may ask at once.
class Consequences {
 public:
  Consequences(const Options& options, std::size_t cluster);  // `options` must outlive it.

  // One for each element on which the mode affects a partition of the cluster.
  std::vector<Consequence> of(const failure::Mode& mode) const;
  Consequence of(const failure::Element& element, failure::Effect effect) const;
  Consequence of(const failure::Element& element, const failure::Mode& mode) const;
  // While these brokers are down. They must be ascending.
  PartitionCounts without(std::span<const std::uint32_t> brokers) const;

  // The cluster's brokers inside an element of one place, ascending.
  std::vector<std::uint32_t> inside(failure::Scope scope, std::uint32_t index) const;
  // Whether the mode costs a quorum without growing, and people fail over wherever it does.
  bool causes_failovers(const failure::Mode& mode) const;

 private:
  template <class Reached>
  PartitionCounts count(std::span<const std::uint32_t> brokers, const Reached& reached) const;
  template <class Reached>
  PartitionCounts count_controllers(std::span<const std::uint32_t> brokers, const Reached& reached) const;
  RecoveryBy way_back_in_sync(const Consequence& fault) const;
  DataLost loss_in_sync(const Consequence& fault, failure::Effect effect) const;
  PartitionCounts cut_off(const Consequence& fault) const;
  PartitionCounts slowed(std::span<const std::uint32_t> brokers) const;
  std::optional<RegionId> lost_region(const Consequence& fault, failure::Effect effect) const;
  RecoveryBy way_back(const Consequence& fault) const;
  DataLost loss_by(const Consequence& fault, failure::Effect effect) const;

  const Options& options_;
  std::size_t cluster_;
  const raft::Profile& profile_;
  failure::Site site_;
  BrokersOf brokers_of_;
  std::vector<std::vector<std::uint32_t>> partitions_of_;  // Per broker.
  std::vector<RegionId> regions_;                          // Those with replicas, ascending.
  std::vector<Replica> controllers_;                       // Empty for Raft.
};

// How often the mode hits one of its elements.
inline double faults_per_s(const failure::Mode& mode) { return 1 / (mode.up_time.sample_mean_s() + mean_repair_s(mode)); }

// Whether a broker comes back from such a fault without its data.
inline bool empties_disks(failure::Effect effect, const Cluster& cluster) {
  return traits(effect).disk == failure::DiskDamage::all || (traits(effect).damages_disks() && cluster.log_after_damage() == DamagedLog::discarded);
}

// Whether people force the survivors when half of the disks are empty. A new member is added by a quorum, and the other half is none.
inline bool half_is_majority(const Options& options, std::size_t cluster) {
  return !options.clusters[cluster].profile.match_may_fall && last_replica_of(options, cluster) != nullptr;
}

// Whether a long fault takes its brokers away from their quorums. A hung disk does only if followers write before they answer.
inline bool takes_members(failure::Effect effect, const raft::Profile& profile) {
  const failure::EffectTraits what = traits(effect);
  return what.stops || (what.pauses && (!what.of_disks || (profile.flush.follower_before_ack && profile.flush.delay == 0ns)));
}

// Whether removing the brokers of a region by force can lose acknowledged writes. It cannot if every majority of the remaining replicas includes one
// that holds them.
bool removal_may_lose(const Options& options, std::size_t cluster);

}  // namespace nines::world
