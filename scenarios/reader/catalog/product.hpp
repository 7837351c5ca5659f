// The rules of a product that are neither Raft's nor costs: its words, how it places replicas, what it rejects, and how `nines advise` sizes it. They
// come from the section `product:` of a profile. No code may derive them from the profile's name.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/detail/product_facts.hpp"
#include "models/base/time.hpp"
#include "models/clients/detail/rules.hpp"
#include "models/world/detail/in_sync_rules.hpp"
#include "scenarios/reader/catalog/client_library.hpp"

namespace nines::scenarios {

// How replicas are placed if the scenario lists neither them nor the shares of zones.
enum class PlacementRule : std::uint8_t {
  round_robin,   // On brokers with consecutive numbers.
  across_zones,  // As far apart as the brokers allow.
  random,        // On any brokers, without regard to zones.
};

// Where the preferred leaders are if several zones of `zoneAware` have the highest priority.
enum class EqualZones : std::uint8_t {
  take_turns,
  first_leads,  // In the first of them. If all zones have the same priority, their shares are ignored.
};

enum class LoadUnit : std::uint8_t { appends, process_instances };

enum class BackupContent : std::uint8_t {
  snapshot,      // The state, and the log since the last snapshot, which a restore replays.
  retained_log,  // Also the log of the whole retention. It is the data, so a restore does not replay it.
};

// The smallest machine that the vendor recommends for a load.
struct RecommendedSize {
  std::optional<double> up_to_per_s{};  // Absent: any load.
  int cores = 0;
  std::int64_t memory_bytes = 0;
  int physical_cores{};
};

struct FixedTimers {
  Duration heartbeat{0}, election_timeout{0};
};

// Who gives a learner the vote of a member that stays away.
enum class Promotion : std::uint8_t {
  by_hand,
  by_zones,  // The product, so that each zone has a voter.
  never,
};

// What a product does by itself about a member that stays away.
enum class SelfHealing : std::uint8_t { none, removes, copies };

// What a broker does when its disk is full.
enum class FullDiskReaction : std::uint8_t {
  stops,           // It stops working, and cannot start until there is space.
  rejects,         // It keeps its leaderships, rejects their commands, and accepts no entries as a follower.
  blocks_cluster,  // All brokers refuse writes.
};

// How members come and go. The defaults allow everything, since nothing is known of such a product.
struct MemberRules {
  int most_learners = 14;  // Of one partition.
  bool has_witnesses = true;
  bool joins_as_voter = false;  // See world::Membership for these two.
  bool checks_health = false;
  bool needs_replacing = false;  // A broker with an empty disk cannot join until somebody has removed the old member.
  SelfHealing healing = SelfHealing::none;
  Duration promotes_after{0};  // With Promotion::by_zones.
  Duration looks_every{0};     // The product acts up to this much later than its times say.
  Duration stable{0};          // A member that is back may vote only after this time.
  // In a Cluster, the scenario's choices replace these.
  Promotion promotion = Promotion::by_hand;
  bool is_healing_on = true;
  Duration heals_after{0};
  int least_voters = 1;
  bool rejoins = true;  // A member that the cluster has removed joins by itself when it is back.
  bool adds_absent = false, promotes_absent = false, removes_needed = false;  // See world::UnsafeSteps.
  bool can_change = true;                                                     // Steps of a script may add and remove members, or scale the cluster.
};

// What people must do for a change of a running cluster: "move the partitions with ...". Absent: it is not known. Empty: nothing, the product does it
// in place.
struct StepProcedures {
  std::optional<std::string> fewer_brokers{}, more_brokers{}, fewer_partitions{}, more_partitions{}, replication{};
  std::optional<std::string> downgrade{}, patch_downgrade{}, skipped_release{};
  int most_releases = 1;  // By how many minor releases one upgrade may advance.
  std::optional<std::string> pre_release{};
  std::vector<std::pair<std::string, std::string>> direct_upgrades{};  // Further upgrades that need no procedure: from "24.3" to "25.1".
  std::string upgrades_from{};                                         // The earliest patch from which the next minor release may be installed.
};

// A product whose partitions are no Raft groups. Controllers choose their leaders among the in-sync replicas, as in Kafka.
struct InSyncProduct {
  world::InSyncRules rules{};
  std::int64_t segment_bytes = std::int64_t{1} << 30;  // A segment of the log is flushed when it is full, or `segment_age` old.
  Duration segment_age = 168h;
  std::int64_t fetch_bytes = std::int64_t{1} << 20;          // The most that a follower gets of one partition in one round trip.
  std::int64_t batch_bytes = 16 * std::int64_t{1024};        // The default of load.size.
  bool followers_serve = false;                              // Consumers read from a replica in their own zone.
  std::int64_t retention_bytes{};                            // Of each partition; 0: no limit.
  std::int64_t receive_buffer_bytes{}, send_buffer_bytes{};  // Of the sockets between brokers; 0: Linux chooses.
  int fetchers = 1;                                          // The connections of a follower to each other broker.
  bool is_tiered = false;                                    // These two are as in Topic.
  Duration local_retention{0};
  bool caps_minimum = true;  // If false, a topic with fewer replicas than its minimum refuses writes.
};

struct Product {
  analysis::ProductWords words{};
  analysis::ProductEvidence evidence{};
  LoadUnit load = LoadUnit::appends;

  PlacementRule placement = PlacementRule::round_robin;  // In a Cluster, the scenario's choice replaces it.
  std::string zone_setting{};                            // What a user does to get `across_zones`; empty: the product cannot place so.
  EqualZones equal_zones = EqualZones::take_turns;
  std::string zone_aware_since{};  // The later release that can place by `zoneAware`; empty: this one can.
  Duration balances_every{0};      // The product itself returns leaders at this interval; 0: only people do.

  std::string sync_setting{};  // What a user does to have writes on disk before they are acknowledged; may be empty.
  BackupContent backup = BackupContent::snapshot;
  bool has_continuous_backups = false;
  bool compresses = false;  // Replication can be compressed, so the bill says what that would save.

  // The capability that needs a Raft group of all brokers, which holds the cluster's metadata: "create-stream". Empty: it has no such group.
  std::string metadata_capability{};

  bool is_one_group = false;
  int most_replicas = 0;  // 0: no limit.
  bool needs_odd_replicas = false;
  int least_heartbeats = 0;                   // In an election timeout.
  Duration longest_election_timeout{0};       // 0: no limit.
  std::optional<FixedTimers> fixed_timers{};  // Present if users cannot change them.

  std::string services_of{};  // A profile whose service catalogue applies if none lists this one.
  std::string chart{};        // The release of Camunda's Helm chart for which `advise --helm` writes values: "8.9".

  bool has_region_failover = false;      // The vendor documents a cluster in two regions that people fail over.
  std::string three_zones_by{};          // Who asks for three zones: "Camunda's reference architecture".
  std::vector<RecommendedSize> sizes{};  // By ascending load.

  // In a Cluster, the scenario's choices replace these.
  clients::Way client_way = clients::Way::gateway;
  ClientChoice client{};
  std::optional<clients::KeepAlive> keep_alive{};  // It replaces the timers of the library. Without both: the timeout of a command.
  bool is_keep_alive_assumed = true;
  bool are_sizes_assumed = false;
  bool retries = false;            // Of clients without a library.
  bool resends = false;            // See clients::Rules.
  Duration token_lifetime = 300s;  // Keycloak's DEFAULT_ACCESS_TOKEN_LIFESPAN. 0: commands carry no token.

  MemberRules members{};

  std::string release{};  // "8.9"; empty if the profile stands for several.
  StepProcedures steps{};

  bool allows_hard_disks = false;

  bool counts_bytes = false;           // People state its load and its throughput in bytes a second.
  bool runs_raft = true;               // Its partitions run the Raft core, so `nines fuzz` can test its rules.
  bool truncates_damaged_log = false;  // See world::DamagedLog.

  std::optional<InSyncProduct> in_sync{};  // In a Cluster, the scenario's choices replace its values.

  FullDiskReaction full_disk = FullDiskReaction::stops;
  bool is_full_disk_assumed = true;
  std::optional<int> state_fsyncs{};  // See workload::Load.

  quorum::WriteRule write_rule() const { return in_sync ? in_sync->rules.write_rule() : quorum::WriteRule{}; }
  bool has_topics() const { return in_sync.has_value(); }  // Producers write to them, and consumers read them.
  bool do_followers_serve() const { return in_sync && in_sync->followers_serve; }
  // The usual size of an append, if people measure the load in bytes.
  std::optional<std::int64_t> batch_bytes() const { return in_sync ? std::optional(in_sync->batch_bytes) : std::nullopt; }
  bool has_timers_of_library() const { return client.library && !keep_alive; }
  bool counts_instances() const { return load == LoadUnit::process_instances; }
};

// The product of a ProfileEntry or a Cluster. One that a program has built without a product has the defaults above.
const Product& product_or_default(const std::shared_ptr<const Product>& product);

}  // namespace nines::scenarios
