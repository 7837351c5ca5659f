// The field tables of a price catalogue.
#include "scenarios/reader/catalog/prices_document.hpp"

namespace nines::scenarios {

template <>
struct Words<cost::Confidence> {
  static constexpr std::pair<const char*, cost::Confidence> words[] = {{"A", cost::Confidence::a}, {"B", cost::Confidence::b}, {"C", cost::Confidence::c}};
};
template <>
struct Words<cost::Scope> {
  static constexpr std::pair<const char*, cost::Scope> words[] = {
      {"cross-zone", cost::Scope::cross_zone}, {"cross-region", cost::Scope::cross_region}, {"internet", cost::Scope::internet}};
};
template <>
struct Words<cost::Unit> {
  static constexpr std::pair<const char*, cost::Unit> words[] = {
      {"hour", cost::Unit::hour},          {"month", cost::Unit::month},       {"year", cost::Unit::year}, {"GB", cost::Unit::gb},
      {"GiBMonth", cost::Unit::gib_month}, {"thousand", cost::Unit::thousand}, {"GiB", cost::Unit::gib}};
};

namespace {

struct PriceByRegion {
  using Value = std::vector<RegionalPrice>;
  static bool read(const Node& node, Value& out, Context& context) {
    if (node.kind != Node::Kind::map) {
      RegionalPrice everywhere{.region = {}, .micros = 0, .place = node.place};
      if (!Decimal::read(node, everywhere.micros, context)) return false;
      out = {everywhere};
      return true;
    }
    std::vector<CountDocument> prices;
    if (!Named<CountText>::read(node, prices, context)) return false;
    for (const auto& one : prices) out.push_back({*one.name, *one.millionths, one.name.place});
    return out.empty() ? context.error(node.place, "expected a price, or prices by region") : true;
  }
  static std::string schema(Definitions& definitions) { return any_of({Decimal::schema(definitions), Named<CountText>::schema(definitions)}); }
};

using Regions = List<Sited<Name>, 1, Single::allowed>;

constexpr const char* of_source = "Its key under sources.";

}  // namespace

template <>
struct Table<SourceDocument> {
  static const char* name() { return "priceSource"; }
  static Fields<SourceDocument> fields() {
    using D = SourceDocument;
    static constexpr Field<D> all[]{
        required<Text, &D::title>("title", "The name and address of the source."),
        required<DateText, &D::date>("date", "The date of the prices."),
        required<Enum<cost::Confidence>, &D::confidence>("confidence",
                                                         "How reliable the prices are. A means that they come from the provider's API. B means the "
                                                         "recorded output of a published tool. C means second-hand or assumed prices."),
    };
    return all;
  }
};

template <>
struct Table<MachineRow> {
  static const char* name() { return "machinePrice"; }
  static Fields<MachineRow> fields() {
    using D = MachineRow;
    static constexpr Field<D> all[]{
        required<Name, &D::type>("type", "The machine type, as scenarios name it."),
        required<Name, &D::family>("family", "A group of machine types with similar prices per vCPU: general, compute, memory, storage, burstable."),
        required<Integer<1, 10'000>, &D::vcpus>("vcpus", "The number of vCPUs."),
        field<Enum<cost::Purchase>, &D::purchase>("purchase", "on-demand", "needs no commitment", "How the machine is bought."),
        optional_field<PriceByRegion, &D::per_hour>("perHour", "The hourly price, for all regions or by region."),
        optional_field<PriceByRegion, &D::per_month>("perMonth", "The monthly price, for all regions or by region."),
        optional_field<Fraction, &D::whole_month>("wholeMonth", "The discount for a machine that runs for the whole month."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

template <>
struct Table<DiscountRow> {
  static const char* name() { return "discount"; }
  static Fields<DiscountRow> fields() {
    using D = DiscountRow;
    static constexpr Field<D> all[]{
        required<Enum<cost::Purchase>, &D::purchase>("purchase", "How machines must be bought for this discount: reserved-1y, reserved-3y, spot."),
        required<Fraction, &D::share>(
            "share", "The discount on the on-demand price. It applies to machines that have no price of their own for this kind of purchase."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

template <>
struct Table<TierDocument> {
  static const char* name() { return "diskTier"; }
  static Fields<TierDocument> fields() {
    using D = TierDocument;
    static constexpr Field<D> all[]{
        required<Bytes, &D::size>("size", "The size of the disk."),
        required<Decimal, &D::per_month>("perMonth", "The price of one disk per month."),
        optional_field<Name, &D::source>("source", "Its key under sources. Default: the source of the row."),
    };
    return all;
  }
};

template <>
struct Table<DiskRow> {
  static const char* name() { return "diskPrice"; }
  static Fields<DiskRow> fields() {
    using D = DiskRow;
    static constexpr Field<D> all[]{
        required<Name, &D::type>("type", "The disk type, as scenarios name it."),
        optional_field<PriceByRegion, &D::per_gib_month>("perGiBMonth", "The price of a GiB per month, for all regions or by region."),
        optional_field<List<Object<TierDocument>, 1>, &D::tiers>(
            "tiers", "The sizes in which the disk is sold, in ascending order. Default: any size is sold."),
        optional_field<Regions, &D::regions>("regions", "Only with tiers: the regions in which these prices apply. Default: all regions."),
        optional_field<Integer<0, 1'000'000>, &D::iops_included>("iopsIncluded", "The operations per second that the price of a disk includes."),
        optional_field<Decimal, &D::per_iops_month>("perIopsMonth", "The price of each further operation per second, per month."),
        optional_field<Integer<0, 1'000'000>, &D::mbps_included>("MBpsIncluded",
                                                                 "The throughput in megabytes per second that the price of a disk includes."),
        optional_field<Decimal, &D::per_mbps_month>("perMBpsMonth", "The price of each further megabyte per second, per month."),
        optional_field<Flag, &D::counts_mebibytes>("inMiB", "Whether the two throughput keys count mebibytes instead of megabytes."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

template <>
struct Table<TransferRow> {
  static const char* name() { return "transferPrice"; }
  static Fields<TransferRow> fields() {
    using D = TransferRow;
    static constexpr Field<D> all[]{
        required<Enum<cost::Scope>, &D::scope>("scope", "The boundary that the traffic crosses: cross-zone, cross-region, internet."),
        optional_field<Regions, &D::from>("from", "The regions that the traffic leaves. Default: any region."),
        optional_field<Regions, &D::to>("to", "The regions that the traffic enters. Default: any region."),
        required<Decimal, &D::out>("out", "The price per GB of outbound traffic."),
        field<Decimal, &D::in>("in", "0", "free at most providers", "The price per GB of inbound traffic."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

template <>
struct Table<ServiceRow> {
  static const char* name() { return "servicePrice"; }
  static Fields<ServiceRow> fields() {
    using D = ServiceRow;
    static constexpr Field<D> all[]{
        required<Name, &D::name>(
            "name",
            "The name of the service, as scenarios write it. nines itself looks up kubernetes, object-storage, object-storage-put, "
            "object-storage-traffic (backups to another region), transit-gateway-attachment and transit-gateway-traffic."),
        required<Enum<cost::Unit>, &D::per>("per", "The unit of the price: hour, month, year, GB, GiB, GiBMonth or thousand."),
        required<PriceByRegion, &D::price>("price", "The price, for all regions or by region."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

template <>
struct Table<HardwareRow> {
  static const char* name() { return "hardwarePrice"; }
  static Fields<HardwareRow> fields() {
    using D = HardwareRow;
    static constexpr Field<D> all[]{
        required<Name, &D::type>("type", "The machine type, as scenarios name it."),
        optional_field<Regions, &D::regions>("regions", "The regions in which this price applies. Default: all regions."),
        required<Decimal, &D::purchase>("purchase", "The purchase price of one machine."),
        required<Integer<1, 30>, &D::life_years>("lifeYears", "The years over which the purchase price is written off."),
        required<Fraction, &D::spare>("spare", "The share of machines that are bought in addition to those that run."),
        required<Decimal, &D::kilowatts>("kilowatts", "The average power of one machine in kW."),
        required<Decimal, &D::effectiveness>("powerUsageEffectiveness",
                                             "The power of the whole building divided by the power of its machines, such as 1.5."),
        required<Decimal, &D::per_kilowatt_hour>("perKilowattHour", "The price of a kWh."),
        required<Integer<1, 50>, &D::rack_units>("rackUnits", "The height of the machine in rack units."),
        required<Decimal, &D::per_rack_unit_month>("perRackUnitMonth", "The price of a rack unit per month."),
        required<Fraction, &D::support>("supportPerYear", "The price of support per year, as a share of the purchase price."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

template <>
struct Table<PlatformsDocument> {
  static const char* name() { return "staffByPlatform"; }
  static Fields<PlatformsDocument> fields() {
    using D = PlatformsDocument;
    static constexpr Field<D> all[]{
        required<Decimal, &D::kubernetes>("kubernetes", "The number of engineers for this platform."),
        required<Decimal, &D::ecs>("ecs", "The number of engineers for this platform."),
        required<Decimal, &D::vm>("vm", "The number of engineers for this platform."),
        required<Decimal, &D::bare_metal>("bare-metal", "The number of engineers for this platform."),
    };
    return all;
  }
};

template <>
struct Table<OnCallDocument> {
  static const char* name() { return "staffOnCall"; }
  static Fields<OnCallDocument> fields() {
    using D = OnCallDocument;
    static constexpr Field<D> all[]{
        required<Decimal, &D::always>("24x7", "The number of engineers for these hours."),
        required<Decimal, &D::every_day>("16x7", "The number of engineers for these hours."),
        required<Decimal, &D::long_days>("12x5", "The number of engineers for these hours."),
        required<Decimal, &D::working_hours>("8x5", "The number of engineers for these hours."),
    };
    return all;
  }
};

template <>
struct Table<StaffRow> {
  static const char* name() { return "staffPrice"; }
  static Fields<StaffRow> fields() {
    using D = StaffRow;
    static constexpr Field<D> all[]{
        required<Decimal, &D::per_engineer_year>("perEngineerYear", "The cost of one engineer per year."),
        required<Object<PlatformsDocument>, &D::platforms>("platforms", "The number of engineers, by operations.platform."),
        required<Decimal, &D::per_more_region>("perMoreRegion", "The number of engineers for each region after the first."),
        required<Decimal, &D::per_stateful_system>("perStatefulSystem",
                                                   "The number of engineers for each stateful system in addition to the brokers."),
        required<Object<OnCallDocument>, &D::on_call>("onCall", "The number of engineers of a whole on-call rotation, by operations.coverage."),
        required<Name, &D::source>("source", of_source),
    };
    return all;
  }
};

const char* Table<PricesDocument>::name() { return "pricesCatalog"; }

Fields<PricesDocument> Table<PricesDocument>::fields() {
  using D = PricesDocument;
  static constexpr Field<D> all[]{
      required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of the file format."),
      required<Name, &D::kind>("kind", "The kind of the file: Prices."),
      required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
      required<Currency, &D::currency>("currency", "The currency of all prices."),
      required<Named<Object<SourceDocument>>, &D::sources>("sources", "The sources of the prices. Each price names the key of its source."),
      optional_field<List<Object<MachineRow>>, &D::machines>("machines", "The prices of rented machines."),
      optional_field<List<Object<DiscountRow>>, &D::discounts>("discounts", "Discounts for machines that are reserved or can be reclaimed."),
      optional_field<List<Object<DiskRow>>, &D::disks>("disks", "The prices of disks."),
      optional_field<List<Object<TransferRow>>, &D::transfers>("transfers", "The prices of traffic."),
      optional_field<List<Object<ServiceRow>>, &D::services>("services", "The prices of other services, by name."),
      optional_field<List<Object<HardwareRow>>, &D::hardware>("hardware", "The costs of your own machines."),
      optional_field<Object<StaffRow>, &D::staff>("staff", "The cost of staff."),
  };
  return all;
}

}  // namespace nines::scenarios
