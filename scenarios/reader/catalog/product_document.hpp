// The section `product:` of a profile, as a file writes it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/catalog/cited.hpp"
#include "scenarios/reader/catalog/product.hpp"

namespace nines::scenarios {

struct ProductWordsDocument {
  Written<std::string> broker, partition, appends;
};

struct RecommendedSizeDocument {
  Written<double> up_to;
  Written<int> cores, physical_cores;
  Written<std::int64_t> memory;
};

struct MemberRulesDocument {
  Cited<int> most_learners, least_voters;
  Cited<bool> has_witnesses, joins_as_voter, checks_health, needs_replacing, is_healing_on;
  Cited<Promotion> promotion;
  Cited<SelfHealing> healing;
  Cited<Duration> heals_after, promotes_after, looks_every, stable;
  Cited<bool> rejoins{}, adds_absent{}, promotes_absent{}, removes_needed{}, can_change{};
};

struct DirectUpgradeDocument {
  Written<std::string> from, to;
};

struct StepsDocument {
  Cited<std::string> fewer_brokers, more_brokers, fewer_partitions, more_partitions, replication, downgrade, patch_downgrade, skipped_release;
  Cited<std::string> pre_release, upgrades_from;
  Cited<int> most_releases;
  Cited<std::vector<DirectUpgradeDocument>> direct_upgrades;
};

struct ProductDocument {
  Written<std::string> name, scope, services_of, chart, release;
  ProductWordsDocument words;
  MemberRulesDocument members;
  StepsDocument steps;
  Cited<analysis::Grounds> elections, capacity;
  Cited<LoadUnit> load;
  Cited<PlacementRule> placement;
  Cited<EqualZones> equal_zones;
  Cited<BackupContent> backup;
  Cited<std::string> zone_setting, zone_aware_since, sync_setting, three_zones_by, metadata_capability;
  Cited<Duration> balances_every, longest_election_timeout;
  Cited<bool> has_continuous_backups, compresses, needs_odd_replicas, has_fixed_timers, has_region_failover, resends, allows_hard_disks;
  Cited<int> most_replicas, least_heartbeats;
  Cited<std::vector<RecommendedSizeDocument>> sizes;
  Cited<clients::Way> client_way;
  Cited<std::string> client_library;
  Cited<clients::KeepAlive> keep_alive;
  Cited<bool> counts_bytes{}, runs_raft{}, truncates_damaged_log{};
  Cited<FullDiskReaction> full_disk{};
  Cited<int> state_fsyncs{};
};

template <>
struct Table<ProductDocument> {
  static const char* name() { return "product"; }
  static Fields<ProductDocument> fields();
};

template <>
struct Words<PlacementRule> {
  using enum PlacementRule;
  static constexpr std::pair<const char*, PlacementRule> words[] = {{"round-robin", round_robin}, {"across-zones", across_zones}, {"random", random}};
};

template <>
struct Words<Promotion> {
  using enum Promotion;
  static constexpr std::pair<const char*, Promotion> words[] = {{"by-hand", by_hand}, {"redundancy-zones", by_zones}, {"never", never}};
};

// The times of healing: up to a year.
using HealingTime = Time<0, 31'536'000'000'000'000>;  // 365 days.

template <>
struct Words<clients::Way> {
  using enum clients::Way;
  static constexpr std::pair<const char*, clients::Way> words[] = {{"gateway", gateway}, {"any-member", any_member}, {"leader", leader}};
};

template <>
struct Words<clients::Via::Kind> {
  using enum clients::Via::Kind;
  static constexpr std::pair<const char*, clients::Via::Kind> words[] = {{"direct", direct}, {"service", service}, {"proxy", proxy}, {"global", global}};
};

// A time, or `{min: 4min, max: 6min}`.
struct KeepAliveText {
  using Value = clients::KeepAlive;
  static bool read(const Node& node, Value& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// The product of a profile whose other sections are in `entry` already. A profile without the section gets the rules that its name once implied.
Product to_product(const std::optional<ProductDocument>& document, const ProfileEntry& entry, Context& context);

}  // namespace nines::scenarios
