// Reads a catalogue of the kind Profile.
#include <memory>

#include <fmt/format.h>

#include "scenarios/reader/catalog/catalog_document.hpp"
#include "scenarios/reader/catalog/catalog_kinds.hpp"
#include "scenarios/reader/catalog/detail/footprint_document.hpp"
#include "scenarios/reader/catalog/detail/in_sync_document.hpp"
#include "scenarios/reader/catalog/detail/start_document.hpp"
#include "scenarios/reader/catalog/flow_document.hpp"
#include "scenarios/reader/catalog/older_profiles.hpp"
#include "scenarios/reader/catalog/product_document.hpp"
#include "scenarios/reader/catalog/profile_document.hpp"
#include "scenarios/reader/catalog/profile_tree.hpp"
#include "scenarios/reader/catalog/service_document.hpp"

namespace nines::scenarios {
namespace {

enum class Groups : std::uint8_t { one, many };

struct SupportDocument {
  Cited<int> regions, round_trips;
  Cited<bool> arm;
  Cited<std::string> more_regions_from, arm_from;
  Cited<double> least_iops;
  Cited<std::vector<std::string>> storages, two_region_storages, more_region_storages;
  Cited<std::int64_t> memory_per_replica;
  Cited<Duration> most_round_trip;
  Cited<int> optimize_regions, two_region_replicas;
  Cited<std::vector<std::string>> multi_region_platforms;
  Cited<std::string> hot_standby, hot_standby_note;
  Cited<double> worker_bytes_per_s;
};

struct LargestTestsDocument {
  Cited<double> total, per_broker, per_broker_without_exporting, bytes_per_s;
};

struct ProfileCatalogDocument {
  Written<std::string> api_version, kind, extends;
  std::vector<std::string> without;
  Cited<Groups> groups;
  CatalogMetadata metadata;
  RaftDocument raft;
  ServiceDocument service;
  CitedFlow flow;
  StartDocument start;
  SupportDocument support;
  FootprintDocument footprint;
  Cited<bool> flushes_each_append;
  LargestTestsDocument measured;
  std::optional<ProductDocument> product;
  std::optional<InSyncDocument> in_sync;
};

// Decodes a value that is written as {value, source}. If the value is a single word such as `aimd`, this source explains the word. The settings that
// the word stands for have sources of their own.
template <class Codec>
typename Codec::Value explained(const Node& cited, const char* name, std::vector<Explanation>& explanations) {
  Context context;
  const Context::Step step(context, name);
  Node value = *cited.find("value");
  value.is_default = true;
  context.default_source = cited.find("source")->text;
  typename Codec::Value out;
  Codec::read(value, out, context);
  explanations.insert(explanations.end(), context.explanations.begin(), context.explanations.end());
  return out;
}

void add_flow(const Node& written, ProfileEntry& entry) {
  entry.flow.requests = explained<RequestLimitText>(*written.find("requests"), "requests", entry.flow_explanations);
  entry.flow.writes = explained<WriteLimitText>(*written.find("writes"), "writes", entry.flow_explanations);
}

// These keys replace what the other sections imply. The model of in-sync replicas has only one answer for three of them.
void lay_behaviour(const ProductDocument& document, Product& product, Context& context) {
  const auto lay_if_modelled = [&](const Cited<bool>& cited, bool& value) {
    if (product.in_sync && cited.given && *cited != value)
      context.error(cited.place, std::string("with 'inSync', only ") + (value ? "true" : "false") + " is modelled");
    lay(cited, value);
  };
  lay(document.counts_bytes, product.counts_bytes);
  lay_if_modelled(document.members.can_change, product.members.can_change);
  lay_if_modelled(document.runs_raft, product.runs_raft);
  lay_if_modelled(document.truncates_damaged_log, product.truncates_damaged_log);
}

}  // namespace

template <>
struct Words<Groups> {
  static constexpr std::pair<const char*, Groups> words[] = {{"one", Groups::one}, {"many", Groups::many}};
};

template <>
struct Table<SupportDocument> {
  static const char* name() { return "support"; }
  static Fields<SupportDocument> fields() {
    using D = SupportDocument;
    static constexpr Field<D> all[]{
        optional_field<Sourced<Integer<1, 1000>>, &D::regions>("regions",
                                                               "The maximum number of regions that a cluster may span. Default: no limit."),
        optional_field<Sourced<Name>, &D::more_regions_from>("moreRegionsFrom", "The profile of the first release that supports more regions."),
        optional_field<Sourced<Flag>, &D::arm>("arm", "Whether brokers may run on Arm processors. Default: true."),
        optional_field<Sourced<Name>, &D::arm_from>("armFrom", "The profile of the first release that supports Arm processors."),
        optional_field<Sourced<Rate>, &D::least_iops>("minIops", "The minimum IOPS of a broker's disk. Default: any."),
        optional_field<Sourced<List<Name>>, &D::storages>("storages", "The kinds of secondary storage of a cluster in one region."),
        optional_field<Sourced<List<Name>>, &D::two_region_storages>("twoRegionStorages",
                                                                     "The kinds of secondary storage of a cluster in two regions."),
        optional_field<Sourced<List<Name>>, &D::more_region_storages>("moreRegionStorages",
                                                                      "The kinds of secondary storage of a cluster in three or more regions."),
        optional_field<Sourced<Bytes>, &D::memory_per_replica>("memoryPerReplica", "The memory that a broker should have for each replica."),
        optional_field<Sourced<Integer<1, 1000>>, &D::round_trips>("minRoundTrips", "The shortest election timeout, in round trips. Default: any."),
        optional_field<Sourced<PositiveTime>, &D::most_round_trip>("maxRoundTrip", "The longest round trip between two replicas. Default: any."),
        optional_field<Sourced<Integer<1, 1000>>, &D::optimize_regions>("optimizeRegions",
                                                                        "The maximum number of regions of a cluster with Optimize. Default: any."),
        optional_field<Sourced<Integer<1, 15>>, &D::two_region_replicas>(
            "twoRegionReplicas",
            "The replication of a round-robin cluster in two regions, which then needs an even number of brokers. Default: any."),
        optional_field<Sourced<List<Name>>, &D::multi_region_platforms>("multiRegionPlatforms", "The platforms for several regions. Default: all."),
        optional_field<Sourced<Text>, &D::hot_standby>("hotStandby", "The tool that keeps a standby cluster up to date. Default: none."),
        optional_field<Sourced<Text>, &D::hot_standby_note>("hotStandbyNote", "What users must know before they fail over to the standby."),
        optional_field<Sourced<Bandwidth>, &D::worker_bytes_per_s>("hotStandbyWorker",
                                                                   "How much one worker of that tool can copy. Default: the tool has no workers."),
    };
    return all;
  }
};

template <>
struct Table<LargestTestsDocument> {
  static const char* name() { return "measured"; }
  static Fields<LargestTestsDocument> fields() {
    using D = LargestTestsDocument;
    static constexpr Field<D> all[]{
        required<Sourced<Rate>, &D::total>("total", "The highest rate of appends in a published test."),
        optional_field<Sourced<Rate>, &D::per_broker>("perBroker", "The highest rate of appends per broker in a published test."),
        optional_field<Sourced<Rate>, &D::per_broker_without_exporting>("perBrokerWithoutExporting",
                                                                        "The highest rate of appends per broker without a secondary storage."),
        optional_field<Sourced<Bandwidth>, &D::bytes_per_s>("throughput", "The highest throughput in bytes in a published test."),
    };
    return all;
  }
};

template <>
struct Table<ProfileCatalogDocument> {
  static const char* name() { return "profileCatalog"; }
  static Fields<ProfileCatalogDocument> fields() {
    using D = ProfileCatalogDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Profile."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name, description and aliases."),
        optional_field<Name, &D::extends>("extends", "The profile whose values apply where this one gives none."),
        optional_field<List<Text>, &D::without>("without", "Keys of that profile that are not inherited."),
        optional_field<Sourced<Enum<Groups>>, &D::groups>(
            "groups", "Whether the product is a single Raft group ('one') or has partitions ('many'). Default: many."),
        optional_field<Object<ProductDocument>, &D::product>("product", "The product's terms, placement, limits and sizing rules."),
        required<SourcedRaft, &D::raft>("raft", "Timers and rules, each {value, source}."),
        optional_field<SourcedInSync, &D::in_sync>(
            "inSync", "Only if its partitions keep in-sync replicas, each {value, source}. 'raft' then describes the controllers."),
        required<SourcedService, &D::service>("service", "What an append costs, each {value, source}."),
        required<Object<CitedFlow>, &D::flow>("flowControl", "The limits on requests and writes, each {value, source}."),
        optional_field<SourcedStart, &D::start>("start", "What the start of a broker costs, each {value, source}. Default: it takes no time."),
        optional_field<Sourced<Flag>, &D::flushes_each_append>("flushesEachAppend",
                                                               "Whether a follower runs one fsync for each append. Default: false."),
        optional_field<Object<LargestTestsDocument>, &D::measured>("measured",
                                                                   "The largest published load tests, each {value, source}. Default: none."),
        optional_field<SourcedFootprint, &D::footprint>("footprint", "The disk and memory requirements, each {value, source}. Default: nothing."),
        optional_field<Object<SupportDocument>, &D::support>("support", "What the vendor supports in production, each {value, source}."),
    };
    return all;
  }
};

namespace {

std::vector<std::string> keys_of_table(const AnyFields& fields) {
  std::vector<std::string> keys;
  keys.reserve(fields.count);
  for (std::size_t i = 0; i < fields.count; ++i) keys.emplace_back(fields[i].name);
  return keys;
}

// The decoder would report each missing key, although one line would supply them all. A misspelt key is an
// error of its own, and does not count as missing.
bool check_complete(const Node& root, Context& context) {
  const std::pair<std::string, AnyFields> sections[]{
      {"raft", keys_of_raft_section()}, {"service", keys_of_service_section()}, {"flowControl", any(Table<CitedFlow>::fields())}};
  const std::vector<std::string> top = keys_of_table(any(Table<ProfileCatalogDocument>::fields()));
  std::vector<std::string> missing;
  for (const auto& [name, fields] : sections) {
    const Node* section = root.find(name);
    if (section == nullptr && is_misspelt(root, name, top)) continue;
    for (std::size_t i = 0; i < fields.count; ++i) {
      const char* key = fields[i].name;
      if (fields[i].fallback != nullptr || (section != nullptr && section->find(key) != nullptr)) continue;
      if (section == nullptr || !is_misspelt(*section, key, keys_of_table(fields))) missing.push_back(name + '.' + key);
    }
  }
  if (missing.size() < 2) return true;
  check_map(root, top, context);
  if (is_misspelt(root, "extends", top)) return false;
  for (const auto& [name, fields] : sections)
    if (const Node* section = root.find(name)) check_map(*section, keys_of_table(fields), context);
  return context.error(root.place, fmt::format("this profile lacks {} required keys, such as {} and {}. To inherit them, add "
                                               "'extends: NAME' with a similar profile from 'nines list', such as etcd-3.6",
                                               missing.size(), missing[0], missing[1]));
}

// The explanations list all values of the main sections. They list other values only if these have no source.
void explain_section(const Node& map, const std::string& prefix, std::vector<Explanation>& explanations) {
  const bool is_main =
      prefix == "raft." || prefix == "inSync." || prefix == "service." || prefix == "start." || prefix == "footprint." || prefix == "product.";
  for (const Node::Entry& entry : map.entries) {
    const Node *value = entry.value.find("value"), *source = entry.value.find("source");
    if (value == nullptr || source == nullptr) {
      if (!prefix.empty()) explain_section(entry.value, prefix + entry.key + '.', explanations);
    } else if (is_main || source->text.starts_with(plain_value_source)) {
      explanations.push_back({prefix + entry.key, value->flow(), source->flow(), Place{}});
    }
  }
}

ProfileEntry entry_of_profile(const Node& root, const ProfileCatalogDocument& document, Context& context) {
  ProfileEntry entry;
  entry.profile.name = *document.metadata.name;
  entry.profile.rebalance = *document.raft.rebalance;
  if (!apply(document.raft, entry.profile, root.place, context)) return entry;
  apply(document.service, entry.costs);
  apply(document.start, entry.start);
  apply(document.footprint, entry.footprint);
  entry.has_partitions = !document.groups.given || *document.groups == Groups::many;
  lay(document.support.regions, entry.support.regions);
  lay(document.support.more_regions_from, entry.support.more_regions_from);
  lay(document.support.arm, entry.support.arm);
  lay(document.support.arm_from, entry.support.arm_from);
  lay(document.support.least_iops, entry.support.least_iops);
  lay(document.support.round_trips, entry.support.round_trips);
  lay(document.support.storages, entry.support.storages);
  lay(document.support.two_region_storages, entry.support.two_region_storages);
  lay(document.support.more_region_storages, entry.support.more_region_storages);
  lay(document.support.memory_per_replica, entry.support.memory_per_replica);
  lay(document.support.most_round_trip, entry.support.most_round_trip);
  lay(document.support.optimize_regions, entry.support.optimize_regions);
  lay(document.support.two_region_replicas, entry.support.two_region_replicas);
  lay(document.support.multi_region_platforms, entry.support.multi_region_platforms);
  lay(document.support.hot_standby, entry.support.hot_standby);
  lay(document.support.hot_standby_note, entry.support.hot_standby_note);
  lay(document.support.worker_bytes_per_s, entry.support.worker_bytes_per_s);
  lay(document.flushes_each_append, entry.costs.flushes_each_append);
  entry.measured = {*document.measured.total, *document.measured.per_broker, *document.measured.per_broker_without_exporting,
                    *document.measured.bytes_per_s, document.measured.bytes_per_s.source};
  for (const auto& alias : document.metadata.aliases) entry.aliases.push_back(*alias);
  Product product = to_product(document.product, entry, context);
  if (document.in_sync) {
    apply(*document.in_sync, product.in_sync.emplace(), context);
    imply_rules_of_in_sync(product);
  }
  if (document.product) lay_behaviour(*document.product, product, context);
  // A leader must send again what a follower has cut off.
  if (product.truncates_damaged_log && !product.in_sync) entry.profile.match_may_fall = true;
  entry.product = std::make_shared<const Product>(std::move(product));
  explain_section(root, "", entry.explanations);
  for (const std::string key : {"raft", "inSync", "service", "start", "footprint", "product", "support", "measured"})
    if (const Node* section = root.find(key)) explain_section(*section, key + '.', entry.explanations);
  add_flow(*root.find("flowControl"), entry);
  return entry;
}

}  // namespace

std::optional<ProfileEntry> read_profile(Node root, const SourceFile& file, const ProfileEntry* base, Context& context) {
  const std::size_t errors = context.error_count();
  const bool has_plain_values = cite_plain_values(root);
  const auto gives = [&](const char* section, const char* key) {
    const Node* map = root.find(section);
    return map != nullptr && map->find(key) != nullptr;
  };
  const bool names_services = gives("product", "servicesOf"), gives_rebalance = gives("raft", "rebalance");
  if (base != nullptr)
    inherit_values(root, *base, context);
  else if (!check_complete(root, context))
    return std::nullopt;
  else if (const Node* without = root.find("without"))
    context.error(without->place, "'without' applies only to a profile with 'extends'");
  ProfileCatalogDocument document;
  if (!Object<ProfileCatalogDocument>::read(root, document, context) || context.error_count() > errors) return std::nullopt;
  // As in a scenario, an inherited 'rebalance' is no error if the extension turns priorities off.
  document.raft.rebalance.given = gives_rebalance;
  ProfileEntry entry = entry_of_profile(root, document, context);
  if (context.error_count() > errors) return std::nullopt;
  entry.text = std::make_shared<const std::string>(base != nullptr || has_plain_values ? root.written() : file.text);
  if (base == nullptr) return entry;
  // A profile that replaces its base must still answer to the base's other names.
  if (entry.profile.name == base->profile.name && entry.aliases.empty()) entry.aliases = base->aliases;
  if (names_services) return entry;
  entry.services_from = base->services_from;
  entry.services_from.insert(entry.services_from.begin(), base->profile.name);
  return entry;
}

}  // namespace nines::scenarios
