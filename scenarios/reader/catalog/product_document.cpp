#include "scenarios/reader/catalog/product_document.hpp"

#include "analysis/report/layout.hpp"
#include "scenarios/reader/catalog/older_profiles.hpp"

namespace nines::scenarios {

template <>
struct Words<analysis::Grounds> {
  using enum analysis::Grounds;
  static constexpr std::pair<const char*, analysis::Grounds> words[] = {{"assumed", assumed}, {"published", published}, {"measured", measured}};
};
template <>
struct Words<LoadUnit> {
  static constexpr std::pair<const char*, LoadUnit> words[] = {{"appends", LoadUnit::appends}, {"process-instances", LoadUnit::process_instances}};
};
template <>
struct Words<EqualZones> {
  static constexpr std::pair<const char*, EqualZones> words[] = {{"take-turns", EqualZones::take_turns}, {"first-leads", EqualZones::first_leads}};
};
template <>
struct Words<BackupContent> {
  static constexpr std::pair<const char*, BackupContent> words[] = {{"snapshot", BackupContent::snapshot}, {"retained-log", BackupContent::retained_log}};
};

template <>
struct Words<FullDiskReaction> {
  using enum FullDiskReaction;
  static constexpr std::pair<const char*, FullDiskReaction> words[] = {{"stops", stops}, {"rejects", rejects}, {"blocks-cluster", blocks_cluster}};
};

template <>
struct Words<SelfHealing> {
  using enum SelfHealing;
  static constexpr std::pair<const char*, SelfHealing> words[] = {{"none", none}, {"removes", removes}, {"copies", copies}};
};

template <>
struct Table<MemberRulesDocument> {
  static const char* name() { return "memberRules"; }
  static Fields<MemberRulesDocument> fields() {
    using D = MemberRulesDocument;
    using Wait = Sourced<HealingTime>;
    static constexpr Field<D> all[]{
        optional_field<Sourced<Integer<0, 14>>, &D::most_learners>("maxLearners",
                                                                   "The maximum number of non-voting members per partition. Default: no limit."),
        optional_field<Sourced<Enum<Promotion>>, &D::promotion>("promotion", "The default of cluster.promotion. Default: by-hand."),
        optional_field<Wait, &D::promotes_after>("promotesAfter", "How long a voter must be down before redundancy zones replace it. Default: 0s."),
        optional_field<Sourced<Flag>, &D::has_witnesses>("witness",
                                                         "Whether the product supports witnesses, which vote but never lead. Default: true."),
        optional_field<Sourced<Flag>, &D::joins_as_voter>("joinsAsVoter", "Whether a new voter counts before it has caught up. Default: false."),
        optional_field<Sourced<Flag>, &D::checks_health>("checksHealth",
                                                         "Whether the product refuses to add a member while a voter is down. Default: false."),
        optional_field<Sourced<Flag>, &D::needs_replacing>("needsReplacing",
                                                           "Whether operators must replace a member that has an empty disk. Default: false."),
        optional_field<Sourced<Enum<SelfHealing>>, &D::healing>(
            "healing", "Whether the product removes a member that stays down, or copies its replicas to other brokers. Default: none."),
        optional_field<Sourced<Flag>, &D::is_healing_on>("healsByDefault",
                                                         "Whether self-healing is on even without cluster.selfHealing. Default: true."),
        optional_field<Wait, &D::heals_after>("healsAfter", "The default of cluster.selfHealing.after. Default: 0s."),
        optional_field<Sourced<Integer<1, 15>>, &D::least_voters>("minQuorum", "The default of cluster.selfHealing.minQuorum. Default: 1."),
        optional_field<Wait, &D::looks_every>("looksEvery", "How often the product checks for members that are down. Default: 0s."),
        optional_field<Wait, &D::stable>("stableAfter", "How long a member must be back before it may vote again. Default: 0s."),
        optional_field<Sourced<Flag>, &D::rejoins>(
            "rejoins", "Whether a removed member rejoins automatically. If not, an operator must delete its data and add it again. Default: true."),
        optional_field<Sourced<Flag>, &D::adds_absent>("addsAbsent", "Whether the product can add a member that is not running. Default: false."),
        optional_field<Sourced<Flag>, &D::promotes_absent>(
            "promotesAbsent", "Whether the product promotes a learner that had caught up but is now down. Default: false."),
        optional_field<Sourced<Flag>, &D::removes_needed>("removesNeeded",
                                                          "Whether the product removes a voter that the quorum needs. Default: false."),
        optional_field<Sourced<Flag>, &D::can_change>("changeable", "Whether steps may change the members. Default: true, or false with 'inSync'."),
    };
    return all;
  }
};

template <>
struct Table<DirectUpgradeDocument> {
  static const char* name() { return "directUpgrade"; }
  static Fields<DirectUpgradeDocument> fields() {
    using D = DirectUpgradeDocument;
    static constexpr Field<D> all[]{
        required<Text, &D::from>("from", "The major and minor release before the upgrade."),
        required<Text, &D::to>("to", "The major and minor release after it."),
    };
    return all;
  }
};

template <>
struct Table<StepsDocument> {
  static const char* name() { return "productSteps"; }
  static Fields<StepsDocument> fields() {
    using D = StepsDocument;
    using Procedure = Sourced<Text>;
    static constexpr Field<D> all[]{
        optional_field<Procedure, &D::fewer_brokers>("fewerBrokers", "The procedure before brokers are removed, or 'in-place' if none is needed."),
        optional_field<Procedure, &D::more_brokers>("moreBrokers", "The procedure that puts new brokers to use, or 'in-place' if none is needed."),
        optional_field<Procedure, &D::fewer_partitions>("fewerPartitions", "The procedure for removing partitions, or 'in-place' if none is needed."),
        optional_field<Procedure, &D::more_partitions>("morePartitions", "The procedure for adding partitions, or 'in-place' if none is needed."),
        optional_field<Procedure, &D::replication>("replication",
                                                   "The procedure for changing the replication factor, or 'in-place' if none is needed."),
        optional_field<Procedure, &D::downgrade>("downgrade",
                                                 "The procedure for downgrading to an earlier minor release, or 'in-place' if none is needed."),
        optional_field<Procedure, &D::patch_downgrade>("patchDowngrade", "The procedure for downgrading to an earlier patch. Default: in-place."),
        optional_field<Procedure, &D::skipped_release>("skippedRelease",
                                                       "The procedure for an upgrade that skips releases, or 'in-place' if none is needed."),
        optional_field<Sourced<Integer<1, 100>>, &D::most_releases>("maxReleases",
                                                                    "The number of minor releases that one upgrade may advance. Default: 1."),
        optional_field<Sourced<List<Object<DirectUpgradeDocument>, 1>>, &D::direct_upgrades>("directUpgrades",
                                                                                             "Additional upgrade paths that the product supports."),
        optional_field<Procedure, &D::upgrades_from>("upgradesFrom", "The earliest patch that may be upgraded to the next minor release."),
        optional_field<Procedure, &D::pre_release>("preRelease", "The procedure for changing from or to a pre-release. Default: in-place."),
    };
    return all;
  }
};

template <>
struct Table<ProductWordsDocument> {
  static const char* name() { return "productWords"; }
  static Fields<ProductWordsDocument> fields() {
    using D = ProductWordsDocument;
    static constexpr Field<D> all[]{
        optional_field<Name, &D::broker>("broker", "The word for one broker, such as 'member'. Its plural adds an s."),
        optional_field<Name, &D::partition>("partition", "The word for one partition, such as 'stream'. Its plural adds an s."),
        optional_field<Name, &D::appends>("appends", "The word for many appends, such as 'messages'."),
    };
    return all;
  }
};

template <>
struct Table<RecommendedSizeDocument> {
  static const char* name() { return "recommendedSize"; }
  static Fields<RecommendedSizeDocument> fields() {
    using D = RecommendedSizeDocument;
    static constexpr Field<D> all[]{
        optional_field<Rate, &D::up_to>("upTo", "The highest load for this size. Default: any."),
        optional_field<Integer<1, 1024>, &D::cores>("cores", "The minimum number of vCPUs of a broker's machine."),
        optional_field<Integer<1, 1024>, &D::physical_cores>("physicalCores",
                                                             "The minimum number of physical cores. On most machines, two vCPUs share one core."),
        optional_field<Bytes, &D::memory>("memory", "The minimum memory of a broker's machine."),
    };
    return all;
  }
};

namespace {

using KeepAliveTime = Time<0, 86'400'000'000'000>;

struct KeepAliveDocument {
  Written<Duration> least, most;
};

}  // namespace

template <>
struct Table<KeepAliveDocument> {
  static const char* name() { return "keepAlive"; }
  static Fields<KeepAliveDocument> fields() {
    static constexpr Field<KeepAliveDocument> all[]{
        required<KeepAliveTime, &KeepAliveDocument::least>("min",
                                                           "The time after which the first clients drop their connection to an unresponsive server."),
        required<KeepAliveTime, &KeepAliveDocument::most>("max",
                                                          "The time after which the last clients drop their connection to an unresponsive server."),
    };
    return all;
  }
};

bool KeepAliveText::read(const Node& node, Value& out, Context& context) {
  if (node.kind != Node::Kind::map) {
    const bool is_good = KeepAliveTime::read(node, out.least, context);
    out.most = out.least;
    return is_good;
  }
  KeepAliveDocument range;
  if (!Object<KeepAliveDocument>::read(node, range, context) || !range.least.ok || !range.most.ok) return false;
  if (*range.least > *range.most) return context.error(range.least.place, "min must not be longer than max");
  out = {*range.least, *range.most};
  return true;
}

std::string KeepAliveText::schema(Definitions& definitions) {
  return any_of({KeepAliveTime::schema(definitions), Object<KeepAliveDocument>::schema(definitions)});
}

Fields<ProductDocument> Table<ProductDocument>::fields() {
  using D = ProductDocument;
  using Evidence = Sourced<Enum<analysis::Grounds>>;
  static constexpr Field<D> all[]{
      required<Text, &D::name>("name", "The common name of the product."),
      optional_field<Object<ProductWordsDocument>, &D::words>("words", "The product's own terms, which the output uses."),
      optional_field<Text, &D::scope>("scope", "What the first line of the output says if the profile covers only a part of the product."),
      optional_field<Evidence, &D::elections>("elections", "Whether the rules under 'raft' were compared with the running product."),
      optional_field<Evidence, &D::capacity>("capacity", "Whether the costs under 'service' were compared with the running product."),
      optional_field<Sourced<Enum<LoadUnit>>, &D::load>("load", "What --load counts. Default: appends."),
      optional_field<Sourced<Enum<PlacementRule>>, &D::placement>("placement", "The default of cluster.placement. Default: round-robin."),
      optional_field<Sourced<Text>, &D::zone_setting>(
          "zoneSetting", "The setting that enables the placement across-zones. Default: the product does not support it."),
      optional_field<Sourced<Enum<EqualZones>>, &D::equal_zones>(
          "equalZones", "Which zone gets the leaders if several have the same priority. Default: take-turns."),
      optional_field<Sourced<Text>, &D::zone_aware_since>("zoneAwareSince", "The later release that introduced the placement zoneAware."),
      optional_field<Sourced<Time<1'000'000'000, 86'400'000'000'000>>, &D::balances_every>(
          "balancesEvery", "The interval of its own leader balancer. Default: it has none."),
      optional_field<Sourced<Text>, &D::sync_setting>("syncSetting", "The setting that corresponds to 'raft.flushDelay: 0'."),
      optional_field<Sourced<Enum<BackupContent>>, &D::backup>("backup", "What a backup holds. Default: snapshot."),
      optional_field<Sourced<Flag>, &D::has_continuous_backups>("continuousBackups",
                                                                "Whether the product supports continuous backups. Default: false."),
      optional_field<Sourced<Flag>, &D::compresses>("compresses", "Whether it can compress replication. Default: false."),
      optional_field<Sourced<Name>, &D::metadata_capability>("metadataGroup", "The capability that needs a majority of all brokers. Default: none."),
      optional_field<Sourced<Integer<1, 15>>, &D::most_replicas>("maxReplicas", "The maximum number of replicas per partition. Default: no limit."),
      optional_field<Sourced<Flag>, &D::needs_odd_replicas>("oddReplicas", "Whether it rejects even numbers of replicas. Default: false."),
      optional_field<Sourced<Integer<1, 1000>>, &D::least_heartbeats>("minHeartbeats", "The shortest election timeout, in heartbeats."),
      optional_field<Sourced<PositiveTime>, &D::longest_election_timeout>("maxElectionTimeout", "The longest election timeout that it accepts."),
      optional_field<Sourced<Flag>, &D::has_fixed_timers>("fixedTimers", "Whether heartbeat and election timeout are constants. Default: false."),
      optional_field<Name, &D::services_of>("servicesOf", "A profile whose service catalogue applies if none lists this profile."),
      optional_field<Text, &D::chart>("chart", "The release of Camunda's Helm chart for which 'advise --helm' writes values."),
      optional_field<Sourced<Flag>, &D::has_region_failover>("regionFailover", "Whether 'advise' may propose two regions. Default: false."),
      optional_field<Sourced<Text>, &D::three_zones_by>("threeZonesBy", "Who recommends three zones."),
      optional_field<Sourced<List<Object<RecommendedSizeDocument>, 1>>, &D::sizes>("sizes", "The smallest machines that 'advise' proposes, by load."),
      optional_field<Sourced<Enum<clients::Way>>, &D::client_way>("clientWay", "The default of cluster.client.way. Default: gateway."),
      optional_field<Sourced<Name>, &D::client_library>("clientLibrary", "The default of cluster.client.library."),
      optional_field<Sourced<KeepAliveText>, &D::keep_alive>("keepAlive", "The default of cluster.client.keepAlive. Default: raft.clientTimeout."),
      optional_field<Sourced<Flag>, &D::resends>("resends", "Whether a server keeps its clients' commands during an election. Default: false."),
      optional_field<Sourced<Flag>, &D::allows_hard_disks>("hardDisks", "Whether its vendor allows the log on hard disks. Default: false."),
      optional_field<Sourced<Flag>, &D::counts_bytes>("countsBytes", "Whether its throughput is shown in bytes. Default: only with 'inSync'."),
      optional_field<Sourced<Flag>, &D::runs_raft>("runsRaft",
                                                   "Whether 'nines fuzz' includes it as a Raft product. Default: true, or false with 'inSync'."),
      optional_field<Sourced<Flag>, &D::truncates_damaged_log>(
          "truncatesDamagedLog",
          "Whether a replica keeps the rest of a damaged log. For Raft, true turns raft.matchMayFall on. Default: only with 'inSync'."),
      optional_field<Sourced<Enum<FullDiskReaction>>, &D::full_disk>(
          "fullDisk", "What a broker does when its disk is full. Default: rejects with footprint.freeForCommands, otherwise stops."),
      optional_field<Sourced<Integer<0, 10>>, &D::state_fsyncs>("stateFsyncs",
                                                                "The number of fsyncs of the state that applying an entry waits for. Set it if a "
                                                                "member responds only after it has written and applied the entry itself."),
      optional_field<Object<MemberRulesDocument>, &D::members>("members", "How members are added and removed."),
      optional_field<Text, &D::release>("release", "Its major and minor release, if the profile describes a single one."),
      optional_field<Object<StepsDocument>, &D::steps>("steps", "The procedures for changes of a running cluster, for --policy safety."),
  };
  return all;
}

namespace {

// These texts become parts of answers, so they lose their control characters.
void lay_text(const Written<std::string>& written, std::string& text) {
  if (written.given) text = analysis::plain(*written);
}
void lay_text(const Cited<std::string>& cited, std::string& text) {
  if (cited.given) text = analysis::plain(*cited);
}

void lay_words(const ProductDocument& document, Product& product) {
  lay_text(document.name, product.words.name);
  lay_text(document.scope, product.words.scope);
  lay_text(document.words.broker, product.words.broker);
  lay_text(document.words.partition, product.words.partition);
  lay_text(document.words.appends, product.words.appends);
  lay_text(document.zone_setting, product.zone_setting);
  lay_text(document.zone_aware_since, product.zone_aware_since);
  lay_text(document.sync_setting, product.sync_setting);
  lay_text(document.three_zones_by, product.three_zones_by);
  lay_text(document.services_of, product.services_of);
  lay_text(document.metadata_capability, product.metadata_capability);
  lay_text(document.chart, product.chart);
  lay_text(document.release, product.release);
}

void lay_steps(const StepsDocument& document, StepProcedures& steps) {
  const auto lay_procedure = [](const Cited<std::string>& cited, std::optional<std::string>& procedure) {
    if (cited.given) procedure = *cited == "in-place" ? "" : analysis::plain(*cited);
  };
  lay_procedure(document.fewer_brokers, steps.fewer_brokers);
  lay_procedure(document.more_brokers, steps.more_brokers);
  lay_procedure(document.fewer_partitions, steps.fewer_partitions);
  lay_procedure(document.more_partitions, steps.more_partitions);
  lay_procedure(document.replication, steps.replication);
  lay_procedure(document.downgrade, steps.downgrade);
  lay_procedure(document.patch_downgrade, steps.patch_downgrade);
  lay_procedure(document.skipped_release, steps.skipped_release);
  lay_procedure(document.pre_release, steps.pre_release);
  if (document.upgrades_from.given) steps.upgrades_from = analysis::plain(*document.upgrades_from);
  lay(document.most_releases, steps.most_releases);
  for (const DirectUpgradeDocument& upgrade : *document.direct_upgrades) steps.direct_upgrades.emplace_back(*upgrade.from, *upgrade.to);
}

void lay_members(const MemberRulesDocument& document, MemberRules& rules) {
  lay(document.most_learners, rules.most_learners);
  lay(document.promotion, rules.promotion);
  lay(document.promotes_after, rules.promotes_after);
  lay(document.has_witnesses, rules.has_witnesses);
  lay(document.joins_as_voter, rules.joins_as_voter);
  lay(document.checks_health, rules.checks_health);
  lay(document.needs_replacing, rules.needs_replacing);
  lay(document.healing, rules.healing);
  lay(document.is_healing_on, rules.is_healing_on);
  lay(document.heals_after, rules.heals_after);
  lay(document.least_voters, rules.least_voters);
  lay(document.looks_every, rules.looks_every);
  lay(document.stable, rules.stable);
  lay(document.rejoins, rules.rejoins);
  lay(document.adds_absent, rules.adds_absent);
  lay(document.promotes_absent, rules.promotes_absent);
  lay(document.removes_needed, rules.removes_needed);
}

void lay_sizes(const Cited<std::vector<RecommendedSizeDocument>>& sizes, Product& product, Context& context) {
  product.are_sizes_assumed = sizes.source.starts_with("assumption");
  for (const RecommendedSizeDocument& size : *sizes) {
    const std::optional<double> up_to = size.up_to.given ? std::optional(*size.up_to) : std::nullopt;
    if (!product.sizes.empty() && (!product.sizes.back().up_to_per_s || (up_to && up_to <= product.sizes.back().up_to_per_s)))
      context.error(size.up_to.given ? size.up_to.place : sizes.place, "sizes must be in ascending order, and only the last one may lack 'upTo'");
    product.sizes.push_back({up_to, *size.cores, *size.memory, *size.physical_cores});
  }
}

}  // namespace

const Product& product_or_default(const std::shared_ptr<const Product>& product) {
  static const Product plain;
  return product != nullptr ? *product : plain;
}

Product to_product(const std::optional<ProductDocument>& document, const ProfileEntry& entry, Context& context) {
  Product product = document ? Product{} : product_implied_by_name(entry);
  product.is_one_group = !entry.has_partitions;
  if (!document) return product;
  lay_words(*document, product);
  lay_members(document->members, product.members);
  lay_steps(document->steps, product.steps);
  lay(document->elections, product.evidence.elections);
  lay(document->capacity, product.evidence.capacity);
  lay(document->load, product.load);
  lay(document->placement, product.placement);
  lay(document->equal_zones, product.equal_zones);
  lay(document->balances_every, product.balances_every);
  lay(document->backup, product.backup);
  lay(document->has_continuous_backups, product.has_continuous_backups);
  lay(document->compresses, product.compresses);
  lay(document->most_replicas, product.most_replicas);
  lay(document->needs_odd_replicas, product.needs_odd_replicas);
  lay(document->least_heartbeats, product.least_heartbeats);
  lay(document->longest_election_timeout, product.longest_election_timeout);
  lay(document->has_region_failover, product.has_region_failover);
  lay(document->allows_hard_disks, product.allows_hard_disks);
  lay(document->state_fsyncs, product.state_fsyncs);
  lay(document->full_disk, product.full_disk);
  product.is_full_disk_assumed = !document->full_disk.given || document->full_disk.source.starts_with("assumption");
  lay(document->resends, product.resends);
  lay(document->client_way, product.client_way);
  lay(document->client_library, product.client.name);
  lay(document->keep_alive, product.keep_alive);
  product.is_keep_alive_assumed = !document->keep_alive.given || document->keep_alive.source.starts_with("assumption");
  if (*document->has_fixed_timers) product.fixed_timers = {entry.profile.heartbeat, entry.profile.election_timeout};
  if (document->balances_every.given && entry.profile.rebalance == raft::Rebalance::none)
    context.error(document->balances_every.place, "a leader balancer needs a way to move leaders. Set raft.rebalance to transfer or step-down");
  lay_sizes(document->sizes, product, context);
  return product;
}

}  // namespace nines::scenarios
