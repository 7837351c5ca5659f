// The field tables of the section `topology:`: regions, zones, racks, distances, node pools and their disks.
#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

namespace {

// The name of a zone or a rack. It may be a whole number, as the zones of Azure are.
struct NameOrNumber {
  using Value = std::string;
  static constexpr int most = 1'000'000;
  static bool read(const Node& node, std::string& out, Context& context) {
    const std::int64_t number = node.kind == Node::Kind::scalar ? read_whole(node.text).value_or(-1) : -1;
    if (number < 0 || number > most) return Name::read(node, out, context);
    Node quoted = node;
    quoted.quoted = true;
    return Name::read(quoted, out, context);
  }
  static std::string schema(Definitions& definitions) {
    return any_of({Name::schema(definitions), called(Integer<0, most>::schema(definitions), "a number")});
  }
};

}  // namespace

template <>
struct Table<ZoneDocument> {
  static const char* name() { return "zoneWithRacks"; }
  static Fields<ZoneDocument> fields() {
    static constexpr Field<ZoneDocument> all[]{
        required<NameOrNumber, &ZoneDocument::name>("name", "The name of the zone within its region."),
        required<List<Sited<NameOrNumber>, 1>, &ZoneDocument::racks>("racks", "The racks of the zone. Nodes are assigned to them round-robin."),
    };
    return all;
  }
};

namespace {

struct ZoneText {
  using Value = ZoneDocument;
  static bool read(const Node& node, ZoneDocument& out, Context& context) {
    if (node.kind == Node::Kind::map) return Object<ZoneDocument>::read(node, out, context);
    return read_into<NameOrNumber>(node, out.name, context);
  }
  static std::string schema(Definitions& definitions) {
    return any_of({NameOrNumber::schema(definitions), Object<ZoneDocument>::schema(definitions)});
  }
};

}  // namespace

template <>
struct Table<RegionDocument> {
  static const char* name() { return "region"; }
  static Fields<RegionDocument> fields() {
    static constexpr Field<RegionDocument> all[]{
        required<Name, &RegionDocument::name>(
            "name", "The name of the region. The price and distance catalogues use the region names of the cloud providers."),
        required<List<ZoneText, 1>, &RegionDocument::zones>("zones", "The zones of the region."),
    };
    return all;
  }
};

template <>
struct Table<RoundTripDocument> {
  static const char* name() { return "roundTrip"; }
  static Fields<RoundTripDocument> fields() {
    using Rtt = Time<0, 60'000'000'000>;
    static constexpr Field<RoundTripDocument> all[]{
        required<Rtt, &RoundTripDocument::p50>("p50", "The median round-trip time."),
        optional_field<Rtt, &RoundTripDocument::p99>("p99", "The 99th percentile. Default: p50."),
        optional_field<Rtt, &RoundTripDocument::max>("max", "The longest round-trip time. Default: p50 + 10 (p99 - p50)."),
        optional_field<Fraction, &RoundTripDocument::loss>("loss", "The share of packets that are lost. TCP retransmits them. Default: none."),
        optional_field<Bandwidth, &RoundTripDocument::bandwidth>("bandwidth", "The bandwidth of the link. Default: no limit."),
    };
    return all;
  }
};

namespace {

// `rtt: 2ms` is short for `rtt: {p50: 2ms}`.
struct TimeOrRoundTrip {
  using Value = RoundTripDocument;
  static bool read(const Node& node, Value& out, Context& context) {
    if (node.kind != Node::Kind::scalar) return Object<Value>::read(node, out, context);
    return Object<Value>::read({.kind = Node::Kind::map, .place = node.place, .entries = {{"p50", node.place, node}}}, out, context);
  }
  static std::string schema(Definitions& definitions) {
    return any_of({Time<0, 60'000'000'000>::schema(definitions), Object<Value>::schema(definitions)});
  }
};

}  // namespace

template <>
struct Table<DistanceDocument> {
  static const char* name() { return "distance"; }
  static Fields<DistanceDocument> fields() {
    static constexpr Field<DistanceDocument> all[]{
        required<List<Sited<PlaceName>, 2>, &DistanceDocument::between>("between", "Two regions or two zones."),
        required<TimeOrRoundTrip, &DistanceDocument::rtt>("rtt", "The round-trip time between them. A single value is used as the median."),
    };
    return all;
  }
};

template <>
struct Table<DiskDocument> {
  static const char* name() { return "disk"; }
  static Fields<DiskDocument> fields() {
    static constexpr Field<DiskDocument> all[]{
        field<Name, &DiskDocument::type>("type", "gp3", "Camunda's reference installations on EC2 and EKS",
                                         "The disk type in the catalogue. It determines how long an fsync takes."),
        field<Bytes, &DiskDocument::size>("size", "32Gi", "Camunda Helm chart 8.9 pvcSize",
                                          "The size of the disk. It determines the price and the space for the log and "
                                          "the state. For some disk types, it also determines the IOPS."),
        optional_field<Integer<1, 1000>, &DiskDocument::volumes>("volumes",
                                                                 "The number of volumes that make up the disk. Its only effect is that the disk may "
                                                                 "exceed the provider's limits for a single volume. Default: 1."),
        optional_field<Enum<failure::Holder>, &DiskDocument::lifetime>(
            "lifetime",
            "How long the brokers' data survive. With 'container', they are lost at each restart. With 'pod', they are lost "
            "at each update, drain or eviction, like an emptyDir. With 'node', they are lost when the node is replaced. "
            "With 'volume', they outlive the node. Default: 'pod' for the disk type memory. For other types, it is 'node' "
            "if the failure mode node-replacement destroys disks, and otherwise 'volume'."),
        optional_field<LawText, &DiskDocument::fsync>("fsync", "How long an fsync takes. Default: depends on the disk type."),
        optional_field<Rate, &DiskDocument::iops>("iops",
                                                  "The number of writes per second that the disk sustains, such as 6000/s. The machine "
                                                  "type may impose a lower limit. Default: depends on the type and size."),
        optional_field<Bandwidth, &DiskDocument::throughput>("throughput",
                                                             "The write throughput of the disk, such as 250MB/s. The machine type may "
                                                             "impose a lower limit. Default: depends on the type and size."),
    };
    return all;
  }
};

template <>
struct Table<OwnMachineDocument> {
  static const char* name() { return "machine"; }
  static Fields<OwnMachineDocument> fields() {
    using D = OwnMachineDocument;
    static constexpr Field<D> all[]{
        required<Integer<1, 1024>, &D::cores>("cores", "The number of vCPUs (hardware threads)."),
        required<Bytes, &D::memory>("memory", "The amount of memory in each machine."),
        optional_field<Real<10, 100'000>, &D::speed>(
            "speed",
            "The speed of a vCPU relative to an AWS m6i. Default: 0.78, and 1.48 for the optimistic end of the throughput range (assumption)."),
        optional_field<Bandwidth, &D::network>("network", "The bandwidth in each direction. Default: no limit."),
        optional_field<MonthlyPrice, &D::price>("price", "The price of one machine, such as 250 EUR/month. Default: from the price catalogue."),
    };
    return all;
  }
};

template <>
struct Table<PoolDocument> {
  static const char* name() { return "nodePool"; }
  static Fields<PoolDocument> fields() {
    static constexpr Field<PoolDocument> all[]{
        required<List<Sited<PlaceName>, 1, Single::allowed>, &PoolDocument::zones>(
            "zones", "The zones of the nodes, such as 'us-east-1/a' or 'us-east-1/*'. Nodes are assigned to them round-robin."),
        required<Integer<1, 10'000>, &PoolDocument::nodes>("nodes", "The number of nodes in all zones together."),
        optional_field<Name, &PoolDocument::type>(
            "type",
            "The machine type. Use one of the provider's types, or one defined under topology.machines. It determines "
            "the cores, the network bandwidth and the price. Default: four cores, without a price."),
        optional_field<Integer<1, 1024>, &PoolDocument::cores>("cores", "The vCPUs of each node. Default: from the machine type."),
        optional_field<Bytes, &PoolDocument::memory>("memory", "The memory of each node. Default: from the machine type."),
        optional_field<MonthlyPrice, &PoolDocument::price>("price", "The price of each node, such as 250 EUR/month. Default: from the machine type."),
        field<Object<DiskDocument>, &PoolDocument::disk>("disk", "{}", "", "The disk of each node."),
        optional_field<Named<OrOff<Object<ModeDocument>>>, &PoolDocument::faults>(
            "faults",
            "Changes to the failure modes for the nodes of this pool, by name. These "
            "failure modes must have the scope broker, node or pool-in-zone."),
    };
    return all;
  }
};

const char* Table<TopologyDocument>::name() { return "topology"; }

Fields<TopologyDocument> Table<TopologyDocument>::fields() {
  static constexpr Field<TopologyDocument> all[]{
      required<List<Object<RegionDocument>, 1>, &TopologyDocument::regions>("regions", "The regions and their zones."),
      optional_field<List<Object<DistanceDocument>>, &TopologyDocument::distances>(
          "distances", "Your own round-trip times. They add to those in the catalogue, or override them."),
      optional_field<List<Sited<PlaceName>>, &TopologyDocument::assumed_regions>(
          "assumedRegions",
          "The regions that the import chose as placeholders, because your files did not name any. Their round-trip times are only guesses, "
          "so they never cause a design to be rejected. This no longer applies to a time that you set under 'distances'."),
      optional_field<Named<Object<OwnMachineDocument>>, &TopologyDocument::machines>(
          "machines", "Your own machine types, by name. They override catalogue types of the same name."),
      required<Named<Object<PoolDocument>>, &TopologyDocument::pools>("nodePools", "Groups of identical machines, each under its own name."),
      field<Enum<Clients>, &TopologyDocument::clients>("clients", "inside", "assumption: workers and applications run next to the brokers",
                                                       "Where the clients run. With 'outside', they connect through the internet or a public "
                                                       "load balancer, so faults with the effect cut-clients count as downtime."),
  };
  return all;
}

}  // namespace nines::scenarios
