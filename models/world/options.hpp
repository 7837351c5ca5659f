// What a world is made of: the values a scenario is translated into. Names have been resolved; everything here is plain data.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "models/base/id.hpp"
#include "models/base/law.hpp"
#include "models/base/time.hpp"
#include "models/failure/detail/start.hpp"
#include "models/failure/mode.hpp"
#include "models/failure/trace.hpp"
#include "models/raft/profile.hpp"
#include "models/services/services.hpp"
#include "models/topology/topology.hpp"
#include "models/world/detail/in_sync_rules.hpp"
#include "models/world/detail/member_step.hpp"

namespace nines::world {

struct Replica {
  BrokerId broker;        // Of the whole world, see Options::brokers.
  int priority = 1;       // Zeebe's election priority; the highest is the primary.
  std::uint16_t topic{};  // An index into Cluster::topics, if it has any. All replicas of a partition have the same.
};

struct Broker {
  std::string name;  // "orders/0": cluster and number.
  NodeId node;
  Law flush;  // How long an fsync of its disk takes.
};

struct Load {
  double appends_per_second = 0;  // Per partition. 0: no load.
  std::int64_t bytes = 0;         // Per append.
  Duration together{0};           // What arrives within so long is proposed together. A heartbeat's length moves a failover by less than that.
};

// When people give leadership back to the members of first choice, in the way that the profile says (raft::Profile::rebalance). Only where all members of
// a partition run.
struct Rebalancing {
  Duration after_work{0};  // So long after planned work on a broker has ended, for the partitions it holds; 0: not then.
  Duration every{0};       // All partitions, at equal intervals; 0: not so.
};

// What the start of a broker depends on, in addition to its replicas and their load (starts.hpp).
struct StartOptions {
  failure::StartCosts costs;
  double entry_bytes = 0;             // Of one entry of the log.
  double cores = 0;                   // Of a broker; 0: one for each replica.
  double write_bytes_per_s = 0;       // What the disk and the network of a broker take; 0: no limit.
  bool begins_with_snapshot = false;  // A snapshot is taken at the first instant. If false, each run draws the phase of the snapshots.
  failure::Shift key_holders{};       // When people are there to unseal a process.
  double scan_s = 0;                  // After a crash, a broker reads the unflushed log of each of its replicas for so long.
  failure::Readiness readiness{};
  // The next two make a snapshot endless. Only incidents set them; a run counts one snapshot and raises an alarm.
  double probe_s = 0;             // A probe kills a broker that needs longer to open its state and receive a snapshot. 0: no probe does.
  bool can_be_overtaken = false;  // A follower never catches up if the leader deletes the log behind its snapshot too soon.
};

// How a server comes back that its cluster has removed, if it cannot do that by itself: somebody deletes its data and joins it again.
struct Rejoining {
  std::optional<Law> takes;  // From the return of the server; absent: only the steps of a script do it.
  failure::Shift shift;      // It begins only while somebody of it is at work.
  bool is_by_people = true;  // If false, an operator program does it.
};

// What a cluster does about a member that stays away (procedures/procedure_healing.cpp).
struct Healing {
  std::optional<Law> replaces_after;     // Until a learner or a spare takes its vote; absent: none does.
  std::optional<Law> removes_after;      // Until it is removed even if nobody takes its place; absent: it stays.
  failure::Shift shift;                  // Replacements begin only while somebody of it is at work.
  bool promotes = false;                 // Learners may take a vote.
  bool copies = false;                   // So may spares. A voter that was replaced loses its replica.
  bool by_zones = false;                 // Voters stay where they are unless a zone has none. If false, the first voters get their votes back.
  Duration stable{0};                    // A member that is back may vote only after this time.
  std::optional<Rejoining> rejoining{};  // Absent: a member that was removed joins by itself when it is back.

  bool acts() const { return replaces_after || removes_after; }
};

// The steps of a script that the product accepts although they can cost its quorum.
struct UnsafeSteps {
  bool add_absent = false;      // A member is added although it does not run.
  bool promote_absent = false;  // A learner that is away is promoted, if it had caught up with the present leader.
  bool remove_needed = false;   // A voter is removed although the others are no working quorum.
};

// Who belongs to the groups of a cluster besides the voters of Cluster::partitions, and the product's rules for changing that.
struct Membership {
  // Each is empty, or has one list for each partition. A partition has at most 15 voters, learners and spares together.
  std::vector<std::vector<Replica>> learners;  // They are sent the log, and do not vote.
  std::vector<std::vector<Replica>> spares;    // They hold nothing until they are added.
  std::vector<BrokerId> witnesses;             // Their replicas vote, and serve no client.
  Healing healing;
  int least_voters = 1;         // No voter is removed below this number.
  int most_learners = 14;       // A step that adds one more is refused.
  bool joins_as_voter = false;  // A new voter counts for the quorum before it has caught up.
  bool checks_health = false;   // A step that adds a member is refused while a voter is away.
  bool keeps_data = false;      // A member that was removed joins again with what its disk holds.
  bool replaces_empty = true;   // If false, a member that has lost its disk stays out until steps remove and add it.
  Duration log_copy{0};         // A new replica needs so long for the log that the product retains, in addition to its state.
  UnsafeSteps accepts{};
};

// What a replica does after a crash that has damaged the end of its log.
enum class DamagedLog : std::uint8_t {
  discarded,  // It starts again with an empty disk.
  truncated,  // It cuts off the end and keeps the rest. A Raft group needs Profile::match_may_fall for that.
  intact,     // Its log is flushed and nearly idle, so crashes do not damage it.
};

struct Cluster {
  std::string name;
  raft::Profile profile;
  Load load;
  std::int64_t state_bytes = std::int64_t{1} << 30;  // Of one partition: what a member that has lost its disk is sent as a snapshot.
  std::vector<std::vector<Replica>> partitions;      // Per partition its replicas, at most 15.
  Rebalancing rebalancing{};
  StartOptions start{};
  Membership members{};
  quorum::WriteRule writes{};
  // Present if the partitions are no Raft groups. `profile` is then that of the controllers, and `writes` follows from these rules.
  std::optional<InSync> in_sync{};
  std::vector<TopicRules> topics{};             // Only with in-sync replicas. Empty: all partitions have the cluster's rules.
  std::vector<std::vector<Replica>> offsets{};  // Further partitions, which only consumers need.
  std::optional<DamagedLog> damaged_log{};      // Absent: it follows from the rules of replication.

  DamagedLog log_after_damage() const {
    return damaged_log.value_or(profile.match_may_fall || !writes.is_majority() ? DamagedLog::truncated : DamagedLog::discarded);
  }
  // The load of the partition of this replica, relative to the mean partition.
  double weight_of(const Replica& one) const { return topics.empty() ? 1 : topics[one.topic].weight; }
  // Those that choose the leaders. Empty if each partition elects its own.
  std::span<const BrokerId> controllers() const { return in_sync ? std::span(in_sync->controllers) : std::span<const BrokerId>(); }
  // How long a replica that is gone can hold up writes.
  Duration longest_stall() const { return in_sync ? in_sync->rules.longest_stall() : 0ns; }
  // For the partition of this replica.
  quorum::WriteRule writes_to(const Replica& one) const {
    return topics.empty() || !writes.waits_for_all ? writes : quorum::WriteRule{topics[one.topic].min_replicas, true};
  }
  int needed_of(std::span<const Replica> replicas) const { return writes_to(replicas.front()).needed(static_cast<int>(replicas.size())); }
};

// How people bring a cluster back that has lost its quorums with a region, and the region afterwards (models/world/procedures/operators.hpp). Steps come one
// after the other, each as long as its law says.
struct RegionFailover {
  std::uint16_t cluster = 0;
  failure::Shift shift;  // When somebody is there who may decide, and who redeploys. What has begun goes on into the night.
  // From the loss of the quorums to writes:
  Law detection;  // Somebody knows, and knows that it is the region.
  Law decision;   // Somebody who may has decided to go on without it.
  Law reroute;    // Clients are sent to the other region.
  Law removal;    // The region's brokers are removed by force, and exporters to it switched off.
  // From the region's return to all replicas:
  Law redeploy;  // Its brokers are installed anew, empty.
  Law restore;   // Its secondary storage holds what the other's does, and is exported to again.
};

// How people bring a cluster back from its last backup when its data are lost (models/world/procedures/restorers.hpp).
struct BackupRestore {
  std::uint16_t cluster = 0;
  failure::Shift shift;                    // When somebody is there who may decide.
  Duration every{std::chrono::hours{24}};  // From the beginning of a backup to that of the next; more than 0.
  Duration takes{0};                       // Until it is complete. What is acknowledged after its beginning is not in it.
  // From the loss of the data, one after the other:
  Law detection;  // Somebody knows.
  Law decision;   // Somebody who may has decided to go back to the backup.
  // From then on, and when every broker's machine runs:
  Law download;  // The brokers hold what the backup holds.
  Law start;     // They run.
  // When data are lost with a region or a zone.
  bool is_lost_with_region = false;  // The backups lie there too.
  struct Standby {
    std::optional<Duration> behind;      // What it lacks of the cluster's data; nothing: it holds the last backup.
    Law start;                           // In place of both above.
    std::vector<std::string> bridges{};  // The modes whose outages end early, because people move to it.
  };
  std::optional<Standby> standby;  // Machines elsewhere that hold the data.

  Duration history{0};      // The restore of the secondary storage, which comes before the download. A standby needs none.
  bool has_backups = true;  // If false, the hot standby is the only copy.
  int kept = 0;             // The number of backups. 0: it is not known, and they are assumed to reach back far enough.
  Duration noticed{0};      // From a mistake that destroys the data until somebody notices it. Backups go on meanwhile.
};

// How people force the surviving replicas back into service when a majority has lost its disks (sim/engine/cluster/procedures/procedure_last_replica.cpp).
struct LastReplica {
  std::uint16_t cluster = 0;
  failure::Shift shift;  // When somebody is there who may decide.
  // From the loss of the majority, one after the other:
  Law detection;         // Somebody knows that the disks are gone for good.
  Law decision;          // Somebody who may has accepted that the last writes can be lost.
  Law force;             // The survivors run as the only voters.
  bool is_improvised{};  // Nobody has prepared it, so the times are assumptions of ours.
};

// How a member that has lost its disk comes back while the others keep their quorum (procedures/procedure_replace_member.cpp).
struct MemberReplacement {
  enum class By : std::uint8_t { product, operator_program, people };
  std::uint16_t cluster = 0;
  By by = By::product;
  failure::Shift shift;  // Of the people.
  Law takes;             // From the return of its machine until the old member is removed and the new one is added.
  Duration copy{0};      // Until it has received the log that the product retains.
};

enum class Fidelity : std::uint8_t { sleep, full };

struct Options {
  topology::Topology topology;
  std::vector<Broker> brokers;
  std::vector<Cluster> clusters;
  std::vector<failure::Mode> modes;
  std::vector<failure::ScriptedFault> script;
  std::shared_ptr<const failure::Trace> trace;  // Null: none. Its modes stand among `modes`.
  std::vector<RegionFailover> failovers;        // At most one a cluster.
  std::vector<BackupRestore> restores;          // At most one a cluster.
  services::Services services;                  // What runs beside the brokers. It moves nothing in them.
  Duration horizon = year;
  Fidelity fidelity = Fidelity::sleep;
  bool keeps_links = false;                              // Record::link_changes: every pair of brokers is looked at after every change.
  std::vector<LastReplica> last_replicas{};              // At most one a cluster.
  bool starts_balanced{};                                // The run begins as if leaders had just been rebalanced, not in the stationary state.
  std::vector<MemberStep> member_steps{};                // In the order of time.
  std::vector<MemberReplacement> member_replacements{};  // At most one a cluster.
  // With `starts_balanced`, a cluster with a single partition also begins with its preferred leader. If false, that leader is drawn.
  bool starts_with_preferred_leader{};
};

// Whether something happens at times that the scenario names.
inline bool has_script(const Options& options) { return !options.script.empty() || !options.member_steps.empty(); }

// The voters of a partition, then its learners.
inline std::vector<Replica> holders_of(const Cluster& cluster, std::size_t partition) {
  std::vector<Replica> holders = cluster.partitions[partition];
  if (const auto& learners = cluster.members.learners; !learners.empty())
    holders.insert(holders.end(), learners[partition].begin(), learners[partition].end());
  return holders;
}

// The same, and then its spares. These are the members of its group, in this order.
inline std::vector<Replica> seats_of(const Cluster& cluster, std::size_t partition) {
  std::vector<Replica> seats = holders_of(cluster, partition);
  if (const auto& spares = cluster.members.spares; !spares.empty()) seats.insert(seats.end(), spares[partition].begin(), spares[partition].end());
  return seats;
}

// The brokers that have a seat in a partition of the cluster, and its controllers. Ascending.
std::vector<BrokerId> brokers_in(const Cluster& cluster);

// Where a broker stands.
inline RegionId region_of(const Options& options, BrokerId broker) {
  const topology::Node& node = options.topology.nodes[options.brokers[broker.index()].node.index()];
  return options.topology.zones[node.zone.index()].region;
}

}  // namespace nines::world
