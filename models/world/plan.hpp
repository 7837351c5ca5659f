// The immutable side of a world: groups with their links, disks and window lengths, worked out once from Options and shared by copies.
#pragma once

#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "models/base/random.hpp"
#include "models/raft/types.hpp"
#include "models/services/watch.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"
#include "models/world/site.hpp"
#include "models/world/stream_key.hpp"

namespace nines::world {

// A law as a table of quantiles: one uniform number gives one duration in a few nanoseconds, the same on every machine.
class Quantiles {
 public:
  Quantiles() = default;
  static Quantiles fixed(Duration value);
  static Quantiles of(const Law& law);
  static Quantiles of(const topology::LinkLaw& law);
  bool is_fixed() const { return points_.empty(); }
  Duration least() const { return least_; }
  Duration most() const { return most_; }
  Duration at(double u) const;                 // u in (0, 1)
  Duration at_bits(std::uint32_t bits) const;  // 16 of them: the quantile at (bits + 1/2) / 65,536.

 private:
  static constexpr std::size_t steps = 512;
  Duration least_{0}, most_{0};
  std::vector<std::int64_t> points_;  // steps + 1 of them, ns.
};

// How a message gets from one place to another.
struct Link {
  Quantiles delay;
  double loss = 0;
  double bytes_per_s = 0;  // 0: no limit.

  // How long entries of `bytes` together take to be put on the link.
  Duration transmission(std::int64_t bytes) const { return bytes_per_s > 0 ? from_seconds(static_cast<double>(bytes) / bytes_per_s) : 0ns; }
};

// TCP resends what was lost after a time-out that doubles (RFC 6298; Linux: at least 200 ms).
inline constexpr Duration resend_timeout = 200ms;
// Lost packets delay a message by at most this time. After a cut, raft::Profile::reconnect_after applies, whose default is the same: Zeebe's heartbeat
// timeout between brokers (zeebe.broker.network.heartbeatTimeout).
inline constexpr Duration reconnect_after = 15s;

// A snapshot travels over a connection of its own. This is its rate if the profile gives none.
inline constexpr double snapshot_bytes_per_s = failure::StartCosts{}.transfer_bytes_per_s;

// Does the answer to one append, or to a heartbeat meanwhile, bring on another append without entries (etcd)?
inline bool answers_bring_appends(const raft::Profile& profile) { return !profile.heartbeat_checks_log || profile.announce_commit; }
// How many exchanges, one after the other, a proposal may bring on: its entries; the empty append that follows the answer; and where followers
// fetch, first of all the fetch that was not there to be answered.
inline int exchanges(const raft::Profile& profile) {
  return profile.replication == raft::Replication::pull ? 3 : answers_bring_appends(profile) ? 2 : 1;
}

// Who shall belong to a group, and who of these shall vote.
struct Lineup {
  quorum::MemberSet members, voters;
  bool operator==(const Lineup& other) const { return members == quorum::Members{other.members} && voters == quorum::Members{other.voters}; }
};

struct GroupPlan {
  PartitionId partition;
  std::uint16_t cluster = 0;
  std::uint8_t members = 0;
  int top_priority = 1;
  std::vector<BrokerId> brokers;       // Per member.
  std::vector<int> priorities;         // Per member.
  std::vector<std::uint16_t> links;    // From * members + to: an index into Plan::links.
  std::vector<std::uint16_t> flushes;  // Per member: an index into Plan::flushes.
  std::uint64_t key = 0;               // Names the group's random streams: from the cluster's name and the partition's number.
  Duration arrival_interval{0};        // Between proposals; 0: no load.
  Duration arrival_phase{0};
  std::uint32_t arrival_entries = 1;
  std::int64_t arrival_bytes = 0;  // Of each entry.
  double drift = 1;  // The chance that the last thing to move leadership was the loss of a member, not a rebalancing; see rebalancing.cpp.
  Lineup first{};    // At the start. The other members are spares.
  quorum::MemberSet witnesses{};
};

// The numbers of the brokers in each place.
struct BrokersOf {
  explicit BrokersOf(const Options& options);

  std::vector<std::vector<std::uint32_t>> broker, node, rack, zone, region, cluster;
  std::vector<std::uint32_t> all{};
};

// Ends a simulation whose Plan::stopped has returned true. The world cannot be used afterwards.
struct Stopped : std::exception {
  const char* what() const noexcept override { return "the simulation was stopped"; }
};

namespace in_sync {
struct Layout;
}

struct Plan {
  explicit Plan(Options options);

  Options options;
  std::vector<Link> links;
  std::vector<Quantiles> flushes;
  std::vector<GroupPlan> groups;
  BrokersOf brokers_of;
  std::vector<std::vector<std::uint32_t>> groups_of_broker;
  failure::Site site;                                            // Of the options.
  std::vector<std::vector<std::uint32_t>> brokers_of_pool_zone;  // As the site counts them.
  std::vector<std::vector<std::uint32_t>> spot_brokers;          // Per region, the brokers on its spot machines.
  std::shared_ptr<const services::Watch> watch;                  // Of the services, where there are capabilities.
  // Polled every few thousand events, on each thread that simulates. May be empty.
  std::function<bool()> stopped{};
  // These four are only set if some cluster has in-sync replicas. Its partitions are among `groups`, but no Group runs them.
  std::shared_ptr<const Plan> raft{};                             // The same world, in which such a cluster has one partition: its controllers.
  std::vector<std::uint32_t> raft_groups{};                       // By partition: its index into raft->groups, or no_raft_group.
  std::vector<std::shared_ptr<const in_sync::Layout>> layouts{};  // By cluster; null for Raft.
  std::shared_ptr<const Twins> twins{};
  bool omits_twins = false;  // Equal partitions are recorded once: see Record::omitted.

  static constexpr std::uint32_t no_raft_group = ~std::uint32_t{0};
  std::uint32_t raft_group_of(std::uint32_t partition) const { return raft ? raft_groups[partition] : partition; }

  void throw_if_stopped() const;

  // What a fault of this scope hits; of a pair, its first side.
  const std::vector<std::uint32_t>& brokers_at(failure::Scope scope, std::uint32_t index) const;
  const raft::Profile& profile(const GroupPlan& group) const { return options.clusters[group.cluster].profile; }
  const Membership& membership(const GroupPlan& group) const { return options.clusters[group.cluster].members; }
  const Link& link(const GroupPlan& group, raft::Member from, raft::Member to) const {
    return links[group.links[static_cast<std::size_t>(from) * group.members + to]];
  }
};

Twins twins_of(const Options& options);

// Sets GroupPlan::drift of all groups.
void plan_drift(Plan& plan);

}  // namespace nines::world
