// Reads catalogues of the kinds Disks and Machines.
#include "scenarios/reader/catalog/catalog_document.hpp"
#include "scenarios/reader/catalog/catalog_kinds.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"

namespace nines::scenarios {
namespace {

struct DiskSizeDocument {
  Written<std::int64_t> up_to;
  Written<double> iops, throughput;
};

struct DiskTypeDocument {
  Written<std::string> name;
  Written<Law> fsync;
  Written<double> iops, throughput, iops_per_gib, throughput_per_gib, most_iops, most_throughput;
  std::vector<DiskSizeDocument> sizes;
  std::optional<DiskSizeDocument> largest;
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

double given_or_zero(const Written<double>& number) { return number.ok ? *number : 0; }

}  // namespace

template <>
struct Table<DiskSizeDocument> {
  static const char* name() { return "diskSize"; }
  static Fields<DiskSizeDocument> fields() {
    static constexpr Field<DiskSizeDocument> all[]{
        required<Bytes, &DiskSizeDocument::up_to>("upTo", "The largest disk with these limits."),
        optional_field<Rate, &DiskSizeDocument::iops>("iops", "Overrides the value of the disk type."),
        optional_field<Bandwidth, &DiskSizeDocument::throughput>("throughput", "Overrides the value of the disk type."),
    };
    return all;
  }
};

template <>
struct Table<DiskTypeDocument> {
  static const char* name() { return "diskType"; }
  static Fields<DiskTypeDocument> fields() {
    static constexpr Field<DiskTypeDocument> all[]{
        required<LawText, &DiskTypeDocument::fsync>("fsync", "How long an fsync takes. A distribution needs a 'max'."),
        optional_field<Rate, &DiskTypeDocument::iops>("iops", "The maximum rate of writes. Default: no limit."),
        optional_field<Bandwidth, &DiskTypeDocument::throughput>("throughput", "The maximum write throughput. Default: no limit."),
        optional_field<Rate, &DiskTypeDocument::iops_per_gib>("iopsPerGiB", "What each GiB of the disk adds to iops."),
        optional_field<Bandwidth, &DiskTypeDocument::throughput_per_gib>("throughputPerGiB", "What each GiB of the disk adds to throughput."),
        optional_field<Rate, &DiskTypeDocument::most_iops>("maxIops", "The upper limit, regardless of size."),
        optional_field<Bandwidth, &DiskTypeDocument::most_throughput>("maxThroughput", "The upper limit, regardless of size."),
        optional_field<List<Object<DiskSizeDocument>>, &DiskTypeDocument::sizes>("sizes", "Sizes with limits of their own."),
        optional_field<Object<DiskSizeDocument>, &DiskTypeDocument::largest>("largest", "The largest size that the provider sells."),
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
        required<Bytes, &D::memory>("memory", "The amount of memory in each machine."),
        required<Real<1, 1'000'000>, &D::speed>("speed", "The speed of one vCPU while all are busy, relative to an m6i."),
        optional_field<Real<1, 1'000'000>, &D::thread_speed>("threadSpeed",
                                                             "The speed of one thread on an idle machine, relative to an m6i. Default: speed."),
        optional_field<Real<1, 1'000'000>, &D::speed_high>("speedHigh", "The upper end of speed, if it is uncertain."),
        optional_field<Real<1, 1'000'000>, &D::thread_speed_high>("threadSpeedHigh", "The upper end of threadSpeed, if it is uncertain."),
        optional_field<Integer<1, 8>, &D::threads_per_core>("threadsPerCore", "How many vCPUs share a physical core. Default: 2."),
        optional_field<Bandwidth, &D::network>("network", "The guaranteed bandwidth in each direction. Default: no limit."),
        required<Text, &D::source>("source", "The source of these values."),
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

void add_disks(const Node& root, Catalogs& catalogs, Context& context) {
  DisksDocument document;
  if (!Object<DisksDocument>::read(root, document, context)) return;
  for (const auto& disk : document.disks) {
    if (disk.fsync->maximum == Duration::max()) context.error(disk.fsync.place, "the distribution of 'fsync' needs a 'max'");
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
    if (const auto& most = disk.largest) type.largest = {*most->up_to, given_or_zero(most->iops), given_or_zero(most->throughput)};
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

}  // namespace nines::scenarios
