// All that a procedure can see and change in a world. A procedure must not decide by Raft's state, such as who leads: a sleeping group does not have
// it, and every fidelity has to give the same history.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string_view>
#include <utility>

#include "sim/engine/cluster/world.hpp"

namespace nines::world {

class Controls {
 public:
  // Procedures act on Raft groups, so a cluster with in-sync replicas appears as the group of its controllers.
  explicit Controls(World& world) : Controls(world, *world.plan_) {}
  // For reading a record, whose partitions are those of World::plan().
  Controls(World& world, const Plan& plan) : world_(world), plan_(plan) {}

  const Plan& plan() const { return plan_; }
  const Options& options() const { return plan().options; }
  const Cluster& whole_cluster(std::uint16_t cluster) const { return world_.plan().options.clusters[cluster]; }  // With its in-sync replicas.
  const std::vector<std::uint32_t>& brokers_of(std::uint16_t cluster) const { return plan().brokers_of.cluster[cluster]; }
  std::span<const GroupPlan> groups_of(std::uint16_t cluster) const;

  // Random numbers of one kind of procedure in one cluster.
  Stream stream(std::string_view kind, std::uint16_t cluster) const;
  // The first instant from `t` on at which somebody of the shift is at work.
  Instant staffed(const failure::Shift& shift, Instant t) const;

  // Brokers.
  int stops(std::uint32_t broker) const { return world_.brokers_[broker].stopped; }  // Faults and procedures that keep it down.
  bool runs(std::uint32_t broker) const { return stops(broker) == 0; }
  bool has_lost_disk(std::uint32_t broker) const { return world_.brokers_[broker].lost; }  // Until it runs again.
  bool are_connected(std::uint32_t a, std::uint32_t b) const {
    return world_.passes(BrokerId{a}, BrokerId{b}) && world_.passes(BrokerId{b}, BrokerId{a});
  }
  // Stops a broker and empties its disk. It stays down until release().
  void hold(std::uint32_t broker, Instant at, std::uint16_t mode) { fence(broker, at, failure::Stage::begin, mode); }
  void release(std::uint32_t broker, Instant at, std::uint16_t mode) { fence(broker, at, failure::Stage::end, mode); }

  // Groups. One that no change has touched may lag behind; advance() brings it to `at`.
  const Group& state_of(const GroupPlan& group) const { return world_.groups_[group.partition.index()]; }
  std::uint64_t quorums_emptied(std::uint16_t cluster) const;  // The sum over its groups.
  std::uint64_t majorities_lost(std::uint16_t cluster) const;  // The same.
  void advance(const GroupPlan& group, Instant at);
  Around around(const GroupPlan& group) const { return world_.around(group); }  // Of all its seats.
  // Changes whom people mean the group to have. The cluster's healing passes it on at once.
  void intend(const GroupPlan& group, Instant at, Lineup intended);
  // See the functions of Group with these names.
  void want(const GroupPlan& group, Instant at, Lineup wanted);
  void reconfigure(const GroupPlan& group, Instant at, Lineup next);
  void prioritize(const GroupPlan& group, Instant at, std::span<const int> priorities);
  void force(const GroupPlan& group, Instant at, MemberSet kept, std::uint16_t mode);
  void restore_backup(const GroupPlan& group, Instant at, Duration since_backup, std::uint16_t mode);
  void rebalance(const GroupPlan& group, Instant at);  // Does nothing unless all members run and reach each other.

  // Other procedures.
  bool is_recovering(std::uint16_t cluster) const { return world_.procedures_.is_recovering(cluster); }
  void tell(std::uint16_t cluster, Notice notice, Instant at) { world_.procedures_.tell(*this, cluster, notice, at); }
  // Lets all procedures observe the world again, after one has changed what the others wait for.
  void review(Instant at, std::uint16_t mode) { world_.procedures_.observe(*this, {.at = at, .element = {}, .mode = mode}); }

 private:
  void fence(std::uint32_t broker, Instant at, failure::Stage stage, std::uint16_t mode);

  World& world_;
  const Plan& plan_;
};

// The end of the last outage of the cluster that overlaps the time from `from` to `to`; `from` if there is none.
Instant end_of_outages(const Plan& plan, const Record& record, std::uint16_t cluster, Instant from, Instant to);

// Appends the steps of one run of a procedure that happened within the record's horizon. `common` has what they share.
void add_steps(Step common, std::initializer_list<std::pair<Step::What, Instant>> steps, Record& record);

// The acknowledged writes that new leaders of the cluster lacked between two instants.
struct LostWrites {
  std::uint64_t entries = 0;
  Duration time{0};  // In the partition that lost most: how long it takes to write as many.
};
LostWrites lost_writes(const Plan& plan, const Record& record, std::uint16_t cluster, Instant from, Instant to);

}  // namespace nines::world
