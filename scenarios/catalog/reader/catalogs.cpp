#include "scenarios/catalog/reader/catalogs.hpp"

#include <algorithm>
#include <set>

#include "scenarios/catalog/reader/catalog_tables.hpp"
#include "scenarios/catalog/reader/chart.hpp"
#include "scenarios/catalog/reader/detail/footprint_document.hpp"
#include "scenarios/catalog/reader/detail/start_document.hpp"
#include "scenarios/catalog/reader/flow_document.hpp"
#include "scenarios/catalog/reader/prices_document.hpp"
#include "scenarios/catalog/reader/mode_document.hpp"
#include "scenarios/catalog/reader/product_document.hpp"
#include "scenarios/catalog/reader/profile_document.hpp"
#include "scenarios/catalog/reader/service_document.hpp"
#include "scenarios/catalog/reader/services_document.hpp"

namespace nines::scenarios {

namespace {

// A round trip with its source.
struct CitedTrip {
  Written<Duration> p50, p99, max;
  Written<double> loss;
  Written<std::string> source;
};
struct CitedPair {
  Written<std::vector<Written<std::string>>> between;
  Written<Duration> p50, p99;
  Written<std::string> source;
};
struct CitedRule {
  Written<Duration> base, per_100_km;
  Written<std::string> source;
};
struct DistancesDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  CitedTrip same_node, same_zone, same_region, other_region;
  CitedRule by_distance;
  std::vector<CitedPair> pairs;
};

struct DiskSizeDocument {
  Written<std::int64_t> up_to;
  Written<double> iops, throughput;
};
struct DiskTypeDocument {
  Written<std::string> name;
  Written<Law> fsync;
  Written<double> iops, throughput, iops_per_gib, throughput_per_gib, most_iops, most_throughput;
  std::vector<DiskSizeDocument> sizes;
  Written<bool> network;
  Written<std::string> source;
};
struct DisksDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  std::vector<DiskTypeDocument> disks;
};

struct MachineTypeDocument {
  Written<std::string> name;
  Written<int> cores;
  Written<std::int64_t> memory;
  Written<double> speed, network, thread_speed, speed_high, thread_speed_high;
  Written<int> threads_per_core;
  Written<std::string> source;
};
struct MachinesDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  std::vector<MachineTypeDocument> machines;
};

struct FaultsDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  std::vector<ModeDocument> faults;
};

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
  Cited<std::string> hot_standby;
};

struct LargestTestsDocument {
  Cited<double> total, per_broker, per_broker_without_exporting;
};

struct ProfileCatalogDocument {
  Written<std::string> api_version, kind;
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
};

}  // namespace

template <>
struct Words<Groups> {
  static constexpr std::pair<const char*, Groups> words[] = {{"one", Groups::one}, {"many", Groups::many}};
};

const char* Table<CatalogMetadata>::name() { return "catalogMetadata"; }

Fields<CatalogMetadata> Table<CatalogMetadata>::fields() {
  static constexpr Field<CatalogMetadata> all[]{
      required<Name, &CatalogMetadata::name>("name", "What scenarios call it."),
      optional_field<Text, &CatalogMetadata::description>("description", "What it is."),
      optional_field<List<Sited<Name>>, &CatalogMetadata::aliases>("aliases", "Other names of it."),
  };
  return all;
}

template <>
struct Table<CitedTrip> {
  static const char* name() { return "citedTrip"; }
  static Fields<CitedTrip> fields() {
    static constexpr Field<CitedTrip> all[]{
        required<AnyTime, &CitedTrip::p50>("p50", "The median round trip."), required<AnyTime, &CitedTrip::p99>("p99", "The 99th percentile."),
        optional_field<AnyTime, &CitedTrip::max>("max", "The longest."),     optional_field<Fraction, &CitedTrip::loss>("loss", "Of each packet."),
        required<Text, &CitedTrip::source>("source", "Who measured it."),
    };
    return all;
  }
};

template <>
struct Table<CitedPair> {
  static const char* name() { return "citedPair"; }
  static Fields<CitedPair> fields() {
    static constexpr Field<CitedPair> all[]{
        required<List<Sited<Name>, 2>, &CitedPair::between>("between", "Two regions."),
        required<AnyTime, &CitedPair::p50>("p50", "The median round trip."),
        required<AnyTime, &CitedPair::p99>("p99", "The 99th percentile."),
        required<Text, &CitedPair::source>("source", "Who measured it."),
    };
    return all;
  }
};

template <>
struct Table<CitedRule> {
  static const char* name() { return "citedRule"; }
  static Fields<CitedRule> fields() {
    static constexpr Field<CitedRule> all[]{
        required<AnyTime, &CitedRule::base>("base", "The median round trip at a distance of 0."),
        required<AnyTime, &CitedRule::per_100_km>("per100km", "What each 100 km of the great circle add."),
        required<Text, &CitedRule::source>("source", "What it was fitted to, and its error."),
    };
    return all;
  }
};

template <>
struct Table<DistancesDocument> {
  static const char* name() { return "distancesCatalog"; }
  static Fields<DistancesDocument> fields() {
    using D = DistancesDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Distances."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Object<CitedTrip>, &D::same_node>("sameNode", "Between two processes of a machine."),
        required<Object<CitedTrip>, &D::same_zone>("sameZone", "Between two machines of a zone."),
        required<Object<CitedTrip>, &D::same_region>("sameRegion", "Between two zones of a region."),
        required<Object<CitedTrip>, &D::other_region>("otherRegion", "Between two regions if neither of the next keys applies."),
        optional_field<Object<CitedRule>, &D::by_distance>("byDistance", "Between two regions that have coordinates and are not named below."),
        required<List<Object<CitedPair>>, &D::pairs>("regionPairs", "Between two regions."),
    };
    return all;
  }
};

template <>
struct Table<DiskSizeDocument> {
  static const char* name() { return "diskSize"; }
  static Fields<DiskSizeDocument> fields() {
    static constexpr Field<DiskSizeDocument> all[]{
        required<Bytes, &DiskSizeDocument::up_to>("upTo", "The largest disk with these limits."),
        optional_field<Rate, &DiskSizeDocument::iops>("iops", "Replaces that of the type."),
        optional_field<Bandwidth, &DiskSizeDocument::throughput>("throughput", "Replaces that of the type."),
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
        required<Sourced<Rate>, &D::total>("total", "The most appends that a published test has reached."),
        optional_field<Sourced<Rate>, &D::per_broker>("perBroker", "The same, divided by the number of brokers."),
        optional_field<Sourced<Rate>, &D::per_broker_without_exporting>("perBrokerWithoutExporting", "The same without a secondary storage."),
    };
    return all;
  }
};

template <>
struct Table<DiskTypeDocument> {
  static const char* name() { return "diskType"; }
  static Fields<DiskTypeDocument> fields() {
    static constexpr Field<DiskTypeDocument> all[]{
        required<LawText, &DiskTypeDocument::fsync>("fsync", "How long an fsync takes; with a max."),
        optional_field<Rate, &DiskTypeDocument::iops>("iops", "How many writes it takes; no limit when it is not given."),
        optional_field<Bandwidth, &DiskTypeDocument::throughput>("throughput", "Writing; no limit when it is not given."),
        optional_field<Rate, &DiskTypeDocument::iops_per_gib>("iopsPerGiB", "What each GiB of the disk adds to iops."),
        optional_field<Bandwidth, &DiskTypeDocument::throughput_per_gib>("throughputPerGiB", "What each GiB of the disk adds to throughput."),
        optional_field<Rate, &DiskTypeDocument::most_iops>("maxIops", "The most at any size."),
        optional_field<Bandwidth, &DiskTypeDocument::most_throughput>("maxThroughput", "The most at any size."),
        optional_field<List<Object<DiskSizeDocument>>, &DiskTypeDocument::sizes>("sizes", "Sizes with limits of their own."),
        optional_field<Flag, &DiskTypeDocument::network>("network", "Whether it is attached over the network, so that the machine limits it."),
        required<Text, &DiskTypeDocument::source>("source", "Who measured it."),
    };
    return all;
  }
};

template <>
struct Table<DisksDocument> {
  static const char* name() { return "disksCatalog"; }
  static Fields<DisksDocument> fields() {
    using D = DisksDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Disks."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Named<Object<DiskTypeDocument>>, &D::disks>("disks", "Disk types by name."),
    };
    return all;
  }
};

template <>
struct Table<MachineTypeDocument> {
  static const char* name() { return "machineType"; }
  static Fields<MachineTypeDocument> fields() {
    using D = MachineTypeDocument;
    static constexpr Field<D> all[]{
        required<Integer<1, 1024>, &D::cores>("cores", "Hardware threads, as providers count virtual CPUs."),
        required<Bytes, &D::memory>("memory", "Its memory."),
        required<Real<1, 1'000'000>, &D::speed>("speed", "Of one of them while all work, relative to an m6i."),
        optional_field<Real<1, 1'000'000>, &D::thread_speed>("threadSpeed", "Of one thread on an idle machine, relative to an m6i. Default: speed."),
        optional_field<Real<1, 1'000'000>, &D::speed_high>("speedHigh", "The upper end of speed, if it is uncertain."),
        optional_field<Real<1, 1'000'000>, &D::thread_speed_high>("threadSpeedHigh", "The upper end of threadSpeed, if it is uncertain."),
        optional_field<Integer<1, 8>, &D::threads_per_core>("threadsPerCore", "How many of them share a physical core. Default: 2."),
        optional_field<Bandwidth, &D::network>("network", "Each way, what may be counted on; no limit when it is not given."),
        required<Text, &D::source>("source", "Who says so."),
    };
    return all;
  }
};

template <>
struct Table<MachinesDocument> {
  static const char* name() { return "machinesCatalog"; }
  static Fields<MachinesDocument> fields() {
    using D = MachinesDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Machines."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Named<Object<MachineTypeDocument>>, &D::machines>("machines", "Machine types by name."),
    };
    return all;
  }
};

template <>
struct Table<FaultsDocument> {
  static const char* name() { return "faultsCatalog"; }
  static Fields<FaultsDocument> fields() {
    using D = FaultsDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Faults."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Named<Object<ModeDocument>>, &D::faults>("faults", "Failure modes by name."),
    };
    return all;
  }
};

template <>
struct Table<SupportDocument> {
  static const char* name() { return "support"; }
  static Fields<SupportDocument> fields() {
    using D = SupportDocument;
    static constexpr Field<D> all[]{
        optional_field<Sourced<Integer<1, 1000>>, &D::regions>("regions", "The most regions that a cluster may span. Default: no limit."),
        optional_field<Sourced<Name>, &D::more_regions_from>("moreRegionsFrom", "The profile of the first release that supports more regions."),
        optional_field<Sourced<Flag>, &D::arm>("arm", "Whether brokers may run on Arm processors. Default: true."),
        optional_field<Sourced<Name>, &D::arm_from>("armFrom", "The profile of the first release that supports Arm processors."),
        optional_field<Sourced<Rate>, &D::least_iops>("minIops", "The least IOPS of a broker's disk. Default: any."),
        optional_field<Sourced<List<Name>>, &D::storages>("storages", "The kinds of secondary storage of a cluster in one region."),
        optional_field<Sourced<List<Name>>, &D::two_region_storages>("twoRegionStorages", "The same in two regions."),
        optional_field<Sourced<List<Name>>, &D::more_region_storages>("moreRegionStorages", "The same in three regions or more."),
        optional_field<Sourced<Bytes>, &D::memory_per_replica>("memoryPerReplica", "The memory that a broker should have for each replica."),
        optional_field<Sourced<Integer<1, 1000>>, &D::round_trips>("minRoundTrips", "The shortest election timeout, in round trips. Default: any."),
        optional_field<Sourced<PositiveTime>, &D::most_round_trip>("maxRoundTrip", "The longest round trip between two replicas. Default: any."),
        optional_field<Sourced<Integer<1, 1000>>, &D::optimize_regions>("optimizeRegions",
                                                                        "The most regions of a cluster with Optimize. Default: any."),
        optional_field<Sourced<Integer<1, 15>>, &D::two_region_replicas>(
            "twoRegionReplicas",
            "The replication of a round-robin cluster in two regions, which then needs an even number of brokers. Default: any."),
        optional_field<Sourced<List<Name>>, &D::multi_region_platforms>("multiRegionPlatforms", "The platforms for several regions. Default: all."),
        optional_field<Sourced<Text>, &D::hot_standby>("hotStandby", "What keeps a second cluster up to date. Default: nothing does."),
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
        optional_field<Sourced<Enum<Groups>>, &D::groups>("groups", "one: the product is a single Raft group. many (default): it has partitions."),
        optional_field<Object<ProductDocument>, &D::product>("product", "Its words, placement, limits and rules of sizing."),
        required<SourcedRaft, &D::raft>("raft", "Timers and rules, each {value, source}."),
        required<SourcedService, &D::service>("service", "What an append costs, each {value, source}."),
        required<Object<CitedFlow>, &D::flow>("flowControl", "Who is let in, each {value, source}."),
        optional_field<SourcedStart, &D::start>("start", "What the start of a broker costs, each {value, source}. Default: it takes no time."),
        optional_field<Sourced<Flag>, &D::flushes_each_append>("flushesEachAppend",
                                                               "Whether a follower runs one fsync for each append. Default: false."),
        optional_field<Object<LargestTestsDocument>, &D::measured>("measured",
                                                                   "The largest published load tests, each {value, source}. Default: none."),
        optional_field<SourcedFootprint, &D::footprint>("footprint", "What it needs of disks and memory, each {value, source}. Default: nothing."),
        optional_field<Object<SupportDocument>, &D::support>("support", "What the vendor supports in production, each {value, source}."),
    };
    return all;
  }
};

namespace {

RoundTrip to_trip(const CitedTrip& written, Context& context) {
  const RoundTripDocument document{.p50 = written.p50, .p99 = written.p99, .max = written.max, .loss = written.loss, .bandwidth = {}};
  return to_round_trip(document, context);
}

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

void add_profile(const Node& root, Catalogs& catalogs, Context& context) {
  ProfileCatalogDocument document;
  if (!Object<ProfileCatalogDocument>::read(root, document, context)) return;
  ProfileEntry entry;
  entry.profile.name = *document.metadata.name;
  if (!apply(document.raft, entry.profile, root.place, context)) return;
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
  lay(document.flushes_each_append, entry.costs.flushes_each_append);
  entry.measured = {*document.measured.total, *document.measured.per_broker, *document.measured.per_broker_without_exporting};
  for (const auto& alias : document.metadata.aliases) entry.aliases.push_back(*alias);
  entry.product = std::make_shared<const Product>(to_product(document.product, entry, context));
  for (const char* section : {"raft", "service", "start", "footprint", "product"}) {
    const Node* values = root.find(section);
    if (values == nullptr) continue;
    for (const auto& value : values->entries)
      if (const Node* source = value.value.find("source"))  // The words of a product have none.
        entry.explanations.push_back({std::string(section) + '.' + value.key, value.value.find("value")->flow(), source->flow(), Place{}});
  }
  add_flow(*root.find("flowControl"), entry);
  catalogs.profiles.push_back(std::move(entry));
}

void add_distances(const Node& root, Catalogs& catalogs, Context& context) {
  DistancesDocument document;
  if (!Object<DistancesDocument>::read(root, document, context)) return;
  Distances distances{.name = *document.metadata.name,
                      .same_node = to_trip(document.same_node, context),
                      .same_zone = to_trip(document.same_zone, context),
                      .same_region = to_trip(document.same_region, context),
                      .other_region = to_trip(document.other_region, context),
                      .pairs = {},
                      .explanations = {}};
  const auto explain = [&](const char* name, const RoundTrip& trip, const CitedTrip& cited) {
    distances.explanations.push_back({name, text(trip), *cited.source, Place{}});
  };
  explain("sameNode", distances.same_node, document.same_node);
  explain("sameZone", distances.same_zone, document.same_zone);
  explain("sameRegion", distances.same_region, document.same_region);
  explain("otherRegion", distances.other_region, document.other_region);
  if (const CitedRule& rule = document.by_distance; rule.base.ok) {
    if (*rule.base < 1us || *rule.base > 1min || *rule.per_100_km > 1min)
      context.error(rule.base.place, "expected a base of 1us to 1min, and at most 1min per100km");
    distances.by_distance = {*rule.base, *rule.per_100_km, *rule.source};
  }
  std::set<std::pair<std::string, std::string>> seen;
  for (const auto& pair : document.pairs) {
    const auto& ends = *pair.between;
    if (ends.size() != 2 || *ends[0] == *ends[1]) {
      context.error(pair.between.place, "a distance lies between two different regions");
      continue;
    }
    if (!seen.insert(std::minmax(*ends[0], *ends[1])).second) context.error(pair.between.place, "this pair is there twice");
    const CitedTrip cited{.p50 = pair.p50, .p99 = pair.p99, .max = {}, .loss = {}, .source = pair.source};
    distances.pairs.push_back({*ends[0], *ends[1], to_trip(cited, context), *pair.source});
  }
  catalogs.distances.push_back(std::move(distances));
}

double given_or_zero(const Written<double>& number) { return number.ok ? *number : 0; }

void add_disks(const Node& root, Catalogs& catalogs, Context& context) {
  DisksDocument document;
  if (!Object<DisksDocument>::read(root, document, context)) return;
  for (const auto& disk : document.disks) {
    if (disk.fsync->maximum == Duration::max()) context.error(disk.fsync.place, "an fsync law needs a max");
    DiskType type{.name = *disk.name,
                  .fsync = *disk.fsync,
                  .iops = given_or_zero(disk.iops),
                  .bytes_per_s = given_or_zero(disk.throughput),
                  .source = *disk.source,
                  .iops_per_gib = given_or_zero(disk.iops_per_gib),
                  .bytes_per_s_per_gib = given_or_zero(disk.throughput_per_gib),
                  .most_iops = given_or_zero(disk.most_iops),
                  .most_bytes_per_s = given_or_zero(disk.most_throughput),
                  .is_on_network = disk.network.ok && *disk.network};
    for (const DiskSizeDocument& size : disk.sizes) {
      if (!type.sizes.empty() && *size.up_to <= type.sizes.back().up_to_bytes) context.error(size.up_to.place, "sizes must be in ascending order");
      type.sizes.push_back({*size.up_to, given_or_zero(size.iops), given_or_zero(size.throughput)});
    }
    catalogs.disks.push_back(std::move(type));
  }
}

void add_machines(const Node& root, Catalogs& catalogs, Context& context) {
  MachinesDocument document;
  if (!Object<MachinesDocument>::read(root, document, context)) return;
  for (const auto& machine : document.machines)
    catalogs.machines.push_back({.name = *machine.name,
                                 .cores = *machine.cores,
                                 .memory_bytes = *machine.memory,
                                 .speed = *machine.speed,
                                 .network_bytes_per_s = given_or_zero(machine.network),
                                 .source = *machine.source,
                                 .thread_speed = given_or_zero(machine.thread_speed),
                                 .speed_high = given_or_zero(machine.speed_high),
                                 .thread_speed_high = given_or_zero(machine.thread_speed_high),
                                 .threads_per_core = machine.threads_per_core.given ? *machine.threads_per_core : 0});
}

void add_faults(const Node& root, Catalogs& catalogs, Context& context) {
  FaultsDocument document;
  if (!Object<FaultsDocument>::read(root, document, context)) return;
  FaultCatalog catalog{.name = *document.metadata.name, .modes = {}};
  for (const auto& written : document.faults) {
    if (!check_new_mode(written, written.name.place, context)) continue;
    if (!written.source.given) context.error(written.name.place, "'" + *written.name + "' names no source; write assumption if nobody measured it");
    failure::Mode mode = new_mode(*written.name);
    if (!apply(written, mode, context)) continue;
    if (!written.evidence.given) mode.evidence = failure::Evidence::assumed;
    catalog.modes.push_back(std::move(mode));
  }
  catalogs.faults.push_back(std::move(catalog));
}

void add_services(const Node& root, Catalogs& catalogs, Context& context) {
  ServicesDocument document;
  if (Object<ServicesDocument>::read(root, document, context)) catalogs.services.push_back(to_services(document, context));
}

void add_prices(const Node& root, Catalogs& catalogs, Context& context) {
  PricesDocument document;
  auto book = std::make_shared<cost::PriceBook>();
  if (Object<PricesDocument>::read(root, document, context) && to_book(document, *book, context)) catalogs.prices.push_back(std::move(book));
}

void add_file(const Result<Node>& root, Catalogs& catalogs, Context& context) {
  if (!root) {
    for (const auto& error : root.error()) context.error(error.place, error.what);
    return;
  }
  const Node* kind = root->find("kind");
  const std::string name = kind == nullptr ? "" : kind->text;
  if (name == "Profile") return add_profile(*root, catalogs, context);
  if (name == "Distances") return add_distances(*root, catalogs, context);
  if (name == "Disks") return add_disks(*root, catalogs, context);
  if (name == "Machines") return add_machines(*root, catalogs, context);
  if (name == "Faults") return add_faults(*root, catalogs, context);
  if (name == "Prices") return add_prices(*root, catalogs, context);
  if (name == "Services") return add_services(*root, catalogs, context);
  if (name == "Chart") return add_chart(*root, catalogs.charts, context);
  const std::vector<std::string> known{"Profile", "Distances", "Disks", "Machines", "Faults", "Prices", "Services", "Chart"};
  context.error(kind == nullptr ? root->place : kind->place, "'" + name.substr(0, 60) + "' is no kind of catalogue" + did_you_mean(name, known, context));
}

// Reports entries with the same name. The order of the files would decide which one is used.
template <class Entries, class NameOf>
void check_unique(const Entries& entries, const char* what, NameOf name_of, Context& context) {
  std::set<std::string> seen;
  for (const auto& entry : entries)
    for (const auto& name : name_of(entry))
      if (!seen.insert(name).second) context.error(Place{}, std::string("two ") + what + " are called '" + name + "'");
}

}  // namespace

const ProfileEntry* Catalogs::profile(std::string_view name) const {
  for (const auto& entry : profiles)
    if (entry.profile.name == name || std::find(entry.aliases.begin(), entry.aliases.end(), name) != entry.aliases.end()) return &entry;
  return nullptr;
}

const ServiceCatalog* Catalogs::services_of(std::string_view profile) const {
  const ProfileEntry* entry = this->profile(profile);
  for (const std::string_view name : {profile, entry == nullptr ? profile : std::string_view(product_or_default(entry->product).services_of)})
    for (const ServiceCatalog& catalog : services)
      if (std::find(catalog.profiles.begin(), catalog.profiles.end(), name) != catalog.profiles.end()) return &catalog;
  return nullptr;
}

std::vector<std::string> Catalogs::price_names() const {
  std::vector<std::string> names;
  for (const auto& book : prices) names.push_back(book->name);
  return names;
}

Result<Catalogs> read_catalogs(const std::vector<SourceFile>& files) {
  return read_catalogs_with(files, [](const SourceFile& file) { return parse_yaml(file.text, file.name); });
}

Result<Catalogs> read_catalogs_with(const std::vector<SourceFile>& files, Result<Node> (*parse)(const SourceFile&)) {
  Catalogs catalogs;
  Context context;
  for (const auto& file : files)
    if (!is_table(file)) add_file(parse(file), catalogs, context);
  add_tables(files, catalogs, context);
  using Names = std::vector<std::string>;
  check_unique(
      catalogs.profiles, "profiles",
      [](const ProfileEntry& entry) {
        Names names = entry.aliases;
        names.push_back(entry.profile.name);
        return names;
      },
      context);
  check_unique(
      catalogs.distances, "distance catalogues", [](const Distances& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.faults, "failure catalogues", [](const FaultCatalog& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.disks, "disk types", [](const DiskType& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.prices, "price catalogues", [](const auto& book) { return Names{book->name}; }, context);
  check_unique(
      catalogs.machines, "machine types", [](const MachineType& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.charts, "charts", [](const ChartDefaults& entry) { return Names{entry.name}; }, context);
  if (context.error_count() > 0) return fail(context.finish());
  return catalogs;
}

}  // namespace nines::scenarios
