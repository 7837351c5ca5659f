// The whole simulated world as a value: what is down, cut and degraded now, and the groups that live in it. A copy continues identically.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "models/failure/timeline.hpp"
#include "models/topology/reach.hpp"
#include "models/world/detail/entrances.hpp"
#include "models/world/plan.hpp"
#include "models/world/procedures/operators.hpp"
#include "models/world/procedures/restorers.hpp"
#include "models/world/record.hpp"
#include "sim/engine/cluster/detail/groups.hpp"
#include "sim/engine/cluster/detail/in_sync_clusters.hpp"
#include "sim/engine/cluster/detail/procedures.hpp"
#include "sim/engine/cluster/group.hpp"

namespace nines::world {

// Where a step of a core writes. It is large and says nothing between steps, so a copy of a world begins with a new one.
class Scratch {
 public:
  Scratch() = default;
  Scratch(const Scratch&) {}  // NOLINT(modernize-use-equals-default)
  Scratch(Scratch&&) noexcept = default;
  Scratch& operator=(const Scratch&) { return *this; }  // NOLINT(bugprone-unhandled-self-assignment)
  Scratch& operator=(Scratch&&) noexcept = default;
  ~Scratch() = default;

  raft::Output& output() {
    if (!output_) output_ = std::make_unique<raft::Output>();
    return *output_;
  }

 private:
  std::unique_ptr<raft::Output> output_;
};

class World {
 public:
  // `active` is what is already going on at the start, see failure::Timeline::active().
  World(std::shared_ptr<const Plan> plan, const Streams& streams, const std::vector<failure::Change>& active);

  // Faults first: everything before change.at happens, then the change.
  void apply(const failure::Change& change);
  // Runs every group up to `t`; a group that nothing happened to may otherwise lag behind.
  void advance(Instant t);
  // Brings outages and losses of quorums up to date to `t`. Groups in which nothing happens may stay at an earlier instant.
  void follow(Instant t);
  // A large world then lets changes wait until their group has some of them, so that the group is fetched from memory once for all. Look at no group before
  // advance(), follow(), outages_by() or finish().
  void defer_changes();
  // Drops what has been noted so far: the copies of a world that has lived long carry it no further. Assigning this world to one of
  // its later copies then costs only the groups that have changed there.
  void forget_books();
  // Outages, losses of quorums and failovers up to `horizon`, where nothing else of the record is asked for.
  Record outages_by(Instant horizon);
  // Closes the books at the horizon. `faults` is the failure source's count.
  Record finish(Instant horizon, std::uint64_t faults);

  // The Raft groups. If a cluster has in-sync replicas, they are numbered as in Plan::raft.
  Group& group(PartitionId partition) { return groups_.edit(partition.index()); }
  const Group& group(PartitionId partition) const { return groups_[partition.index()]; }
  std::size_t groups() const { return groups_.size(); }
  raft::Output& scratch() { return scratch_.output(); }
  // When a procedure or a postponed stop acts next; never if all wait for something to happen.
  Instant next_action() const;
  Instant next_procedure() const { return procedures_.recovery_due(); }  // Only procedures, and no rebalancing, which never ends.
  std::uint64_t digest() const;                                          // Over all groups, after advance().
  std::size_t bytes() const;                                             // Of memory, about.
  std::uint64_t events() const;                                          // Executed so far.
  const Plan& plan() const { return *whole_; }

 private:
  friend class Controls;
  friend class InSyncClusters;

  struct BrokerState {
    NodeId node;
    ZoneId zone;
    RackId rack;
    std::uint16_t stopped = 0;  // Faults that keep it down now.
    std::uint16_t paused = 0;
    std::uint16_t cut_in = 0;  // Nothing comes in from other nodes.
    std::uint16_t cut_out = 0;
    std::uint16_t dark = 0;  // Faults that keep its machine down, not only its process.
    std::uint16_t hung = 0;  // Faults by which its disk finishes nothing.
    bool lost = false;       // Its disk; until it runs again.
    bool corrupt = false;    // The end of its log; until it runs again.
    Duration slow_disk{0};
  };
  enum class Way : std::uint8_t { out, in };  // Of a pair: from the first to the second, or back. Of one element: from it, or to it.

  Around around(const GroupPlan& group) const;
  bool passes(BrokerId from, BrokerId to) const;
  bool places_pass(BrokerId from, BrokerId to) const;  // Without the cuts between single brokers.
  Quality quality(BrokerId from, BrokerId to) const;
  void disks_around(const GroupPlan& group, Around& around) const;
  bool runs_gateway(ZoneId zone, std::uint16_t cluster) const;
  bool clients_may_miss() const;
  std::vector<Members> clients_around(const GroupPlan& group) const;
  const std::vector<std::uint32_t>& brokers_of(failure::Scope scope, std::uint32_t index) const { return plan_->brokers_at(scope, index); }
  bool inside(BrokerId broker, failure::Scope scope, std::uint32_t index) const;
  void mark(const failure::Change& change);
  void stop(const failure::Change& change, int sign);
  void note(Instant at, std::uint32_t broker, BrokerChange::What what);
  void note_links(Instant at);
  void cut(const failure::Element& element, Way way, int sign);
  void cut_zones(ZoneId from, ZoneId to, int sign);
  void touch(const std::vector<std::uint32_t>& brokers);
  void take_effect(const failure::Change& change);
  void surround(std::uint32_t group, Instant at, Around next, std::uint16_t mode);
  void rebalance(std::uint32_t group, Instant at);
  void catch_up(std::uint32_t group);
  void defer_unless(bool groups_are_read);
  void operate_before(Instant t);
  void change_groups(const failure::Change& change);

  std::shared_ptr<const Plan> whole_;  // With all partitions.
  std::shared_ptr<const Plan> plan_;   // With the Raft groups: the same, or its Plan::raft.
  Streams streams_;
  std::vector<BrokerState> brokers_;
  topology::Network network_;
  std::vector<std::uint16_t> rack_cut_in_;  // Per rack: faults by which nothing comes in from outside it.
  std::vector<std::uint16_t> rack_cut_out_;
  std::vector<failure::Change> pair_cuts_;     // Between two brokers; stage widen: the way back.
  std::vector<failure::Change> widened_;       // One-way cuts that have become two-way.
  std::vector<failure::Change> degradations_;  // Slow and lossy faults that are going on.
  std::size_t disk_faults_ = 0;                // Slow and hung disks that are going on.
  std::size_t cuts_ = 0;                       // Ways that are cut now, of any kind: 0 means that everything passes.
  std::vector<std::uint32_t> touched_;         // Scratch: groups of one change, each once.
  std::vector<std::uint64_t> stamp_;
  std::uint64_t stamps_ = 0;
  Groups groups_;
  static constexpr std::size_t together = 16;  // Changes that a group goes through at once.
  struct Waiting {
    Instant at;
    std::uint16_t mode = no_mode;
    Around next;
    bool rebalances = false;  // Leadership goes back to the first choice; nothing around the group changes.
  };
  std::vector<std::vector<Waiting>> waiting_;  // Per group; empty where changes do not wait.
  bool may_defer_ = false;
  Scratch scratch_;
  Procedures procedures_;
  std::vector<failure::Change> fences_;  // What procedures did to brokers.
  Entrances entrances_;
  InSyncClusters in_sync_;
  Hash faults_seen_;
  std::vector<BrokerChange> broker_changes_;
  std::vector<LinkChange> link_changes_;
  std::vector<Slowdown> slowdowns_;
  std::vector<std::uint8_t> passing_;  // From * brokers + to; only where links are kept.
};

}  // namespace nines::world
