// A cluster deals with members that stay away (Membership::healing): it removes them, promotes learners, or makes their replicas again elsewhere.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class HealingProcedure {
 public:
  HealingProcedure(const Options& options, std::uint16_t cluster) : cluster_(cluster), groups_(options.clusters[cluster].partitions.size()) {}

  Instant due() const { return dues_.empty() ? never : dues_.begin()->first; }
  void observe(const Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);
  void review(Controls& world, const GroupPlan& group, Instant at);  // Decides anew whom the group needs.

  std::uint16_t cluster() const { return cluster_; }
  static bool is_in_charge() { return false; }
  void hear(const Controls& /*world*/, Notice /*notice*/, Instant /*at*/) {}
  void report(const Controls& /*world*/, Record& /*record*/) const {}  // The record's changes of voters say it all.

 private:
  // When a member counts as each of the three in Health, if it stays as it is.
  struct Seat {
    Instant to_replace = never, to_remove = never, stable = long_ago;
    std::optional<Instant> joined{};  // When somebody has joined it again. Set once a member of Watched::given_up is back.
  };
  struct Watched {
    std::vector<Seat> seats;  // Empty until a member is away.
    Instant due = never;
    bool is_displaced = false;  // The last review found a member away for too long, or the group not as intended.
    // Both are empty without Healing::rejoining.
    MemberSet given_up;  // The group was told to remove them, and nobody has joined them since.
    MemberSet emptied;   // They have lost their disks during their last absence, so they join as any new server does.
  };
  Watched& watched(const Controls& world, const GroupPlan& group);
  void watch(const Controls& world, const GroupPlan& group, const failure::Change& change);
  Seat away_since(const Controls& world, BrokerId broker, const failure::Change& change) const;
  MemberSet left_out(const Controls& world, const GroupPlan& group, MemberSet to_remove, Instant at);
  void schedule(Watched& group, PartitionId partition, Instant from);
  void set_due(Watched& group, PartitionId partition, Instant due);

  std::uint16_t cluster_;
  bool has_begun_ = false;
  std::vector<Watched> groups_;
  std::set<std::pair<Instant, std::uint32_t>> dues_;  // With the partition.
};

}  // namespace nines::world
