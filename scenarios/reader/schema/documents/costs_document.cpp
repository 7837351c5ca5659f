// The field tables of the section `costs:`.
#include "scenarios/reader/schema/documents/costs_document.hpp"

#include <algorithm>

namespace nines::scenarios {

namespace {

// "12000 USD/year".
struct MoneyPerMonthOrYear {
  using Value = MoneyPer;
  static bool read(const Node& node, MoneyPer& out, Context& context) {
    static const char* const expected = "an amount per month or per year, such as '12000 USD/year'";
    if (!check_scalar(node, expected, context)) return false;
    const auto value = read_money(node.text);
    if (!value || (value->per != "month" && value->per != "year") || value->money.micros < 0)
      return context.error(node.place, std::string("expected ") + expected + ", not '" + node.text.substr(0, 60) + "'");
    out = *value;
    context.explain(node, node.text);
    return true;
  }
  static std::string schema(Definitions&) { return called(pattern_schema('^' + money_pattern("month|year") + '$'), "money per month or year"); }
};

}  // namespace

template <>
struct Table<ExchangeDocument> {
  static const char* name() { return "exchange"; }
  static Fields<ExchangeDocument> fields() {
    using D = ExchangeDocument;
    static constexpr Field<D> all[]{
        required<Decimal, &D::rate>("rate", "The value of one unit of this currency in the currency of the bill."),
        required<DateText, &D::date>("date", "The date of the exchange rate."),
        required<Text, &D::source>("source", "The source of the rate."),
    };
    return all;
  }
};

template <>
struct Table<PoolCostsDocument> {
  static const char* name() { return "poolCosts"; }
  static Fields<PoolCostsDocument> fields() {
    using D = PoolCostsDocument;
    static constexpr Field<D> all[]{
        required<Enum<cost::Purchase>, &D::purchase>("purchase", "The purchase option for the machines of this pool."),
    };
    return all;
  }
};

template <>
struct Table<PricedDiskDocument> {
  static const char* name() { return "pricedDisk"; }
  static Fields<PricedDiskDocument> fields() {
    using D = PricedDiskDocument;
    static constexpr Field<D> all[]{
        required<Name, &D::type>("type", "The disk type in the price catalogue."),
        required<Bytes, &D::size>("size", "The size of each disk."),
        optional_field<Rate, &D::iops>("iops", "The IOPS of each disk, such as 6000/s. Default: the IOPS included in the disk's price."),
        optional_field<ByteRate, &D::throughput>("throughput", "The throughput of each disk. Default: the throughput included in the disk's price."),
    };
    return all;
  }
};

template <>
struct Table<SecondaryStorageDocument> {
  static const char* name() { return "secondaryStorageCosts"; }
  static Fields<SecondaryStorageDocument> fields() {
    using D = SecondaryStorageDocument;
    static constexpr Field<D> all[]{
        optional_field<Integer<1, 1000>, &D::nodes>(
            "nodes", "The number of nodes in each region. Default: the number of replicas of the component secondaryStorage."),
        optional_field<Name, &D::type>(
            "type", "The machine type, if each node has a machine of its own. Default: the nodes run on the machines of the brokers."),
        required<Object<PricedDiskDocument>, &D::disk>("disk", "The disk of each node. Its type and size determine the price."),
        field<Integer<0, 10>, &D::replicas>("replicas", "1", "Elasticsearch's default: index.number_of_replicas is 1",
                                            "The number of copies of the data in addition to the first."),
    };
    return all;
  }
};

template <>
struct Table<BackupsDocument> {
  static const char* name() { return "backups"; }
  static Fields<BackupsDocument> fields() {
    using D = BackupsDocument;
    static constexpr Field<D> all[]{
        optional_field<Bytes, &D::size>(
            "size", "The size of one backup of all clusters. Default: operations.backup.size, or a size computed from the state and the load."),
        field<Integer<1, 10'000>, &D::kept>("kept", "1", "only the latest backup is billed",
                                            "The number of backups that are kept. If you set it, a mistake can be undone only "
                                            "if the oldest backup predates it. See operations.backup.noticed."),
        field<Real<0, 1'000'000'000'000>, &D::requests>("requests", "0", "these requests cost a few cents at most",
                                                        "The number of objects written per month."),
    };
    return all;
  }
};

template <>
struct Table<StaffDocument> {
  static const char* name() { return "staff"; }
  static Fields<StaffDocument> fields() {
    using D = StaffDocument;
    static constexpr Field<D> all[]{
        optional_field<Decimal, &D::engineers>("engineers",
                                               "The number of engineers. Default: an estimate from the platform and the hours of operation."),
        optional_field<MoneyPerMonthOrYear, &D::salary>("salary", "The cost of one engineer. Default: from the price catalogue."),
        field<Fraction, &D::on_call_share>("onCallShare", "25%", "assumption: a rotation is responsible for four services",
                                           "The share of an on-call rotation that this scenario pays for."),
    };
    return all;
  }
};

template <>
struct Table<TrafficDocument> {
  static const char* name() { return "traffic"; }
  static Fields<TrafficDocument> fields() {
    using D = TrafficDocument;
    static constexpr Field<D> all[]{
        optional_field<ByteRate, &D::log>("log",
                                          "The traffic to each follower, for all clusters together and after any compression. Default: the "
                                          "rate at which the load writes to the log, divided by the compression ratio."),
        optional_field<ByteRate, &D::clients>(
            "clients",
            "The traffic between clients and gateways within a region. Default: the same as 'log' if 'log' is given or the "
            "load is in appends. Otherwise it is 4.5KiB plus the payload for each process start and each task."),
        optional_field<ByteRate, &D::exporter>(
            "exporter", "The traffic to the secondary storage. Default: the uncompressed log if there is a secondary storage, otherwise none."),
        field<ByteRate, &D::snapshots>("snapshots", "0B/s", "followers rarely need a snapshot", "The snapshots that leaders send to each follower."),
        field<ByteRate, &D::internet>("internet", "0B/s", "no such traffic is assumed", "The traffic from the first region to the internet."),
        field<Fraction, &D::mean_load>("meanLoad", "100%", "the load is constant",
                                       "The average load over a month, as a percentage of the load that the scenario "
                                       "specifies. It scales the traffic that is computed from the load."),
    };
    return all;
  }
};

template <>
struct Table<OwnDiskPriceDocument> {
  static const char* name() { return "diskPrice"; }
  static Fields<OwnDiskPriceDocument> fields() {
    static constexpr Field<OwnDiskPriceDocument> all[]{
        required<MonthlyPrice, &OwnDiskPriceDocument::per_gib>("perGiB", "The price of one GiB, such as 0.10 EUR/month."),
    };
    return all;
  }
};

template <>
struct Table<OwnServicePriceDocument> {
  static const char* name() { return "servicePrice"; }
  static Fields<OwnServicePriceDocument> fields() {
    static constexpr Field<OwnServicePriceDocument> all[]{
        required<MonthlyPrice, &OwnServicePriceDocument::price>("price",
                                                                "The monthly price of one unit of the service, such as 80 EUR. For a service that is "
                                                                "counted in GB, GiB or thousands, it is the price of that unit."),
    };
    return all;
  }
};

template <>
struct Words<Interconnect> {
  static constexpr std::pair<const char*, Interconnect> words[] = {{"peering", Interconnect::peering}, {"transit-gateway", Interconnect::transit_gateway}};
};

const char* Table<CostsDocument>::name() { return "costs"; }

Fields<CostsDocument> Table<CostsDocument>::fields() {
  using D = CostsDocument;
  static constexpr Field<D> all[]{
      field<Enum<cost::Purchase>, &D::purchase>("purchase", "on-demand", "needs no commitment", "The purchase option for the machines."),
      optional_field<Currency, &D::currency>("currency", "The currency of the bill. Default: from the price catalogue."),
      optional_field<Named<Object<ExchangeDocument>>, &D::exchange>(
          "exchange", "Exchange rates into the currency of the bill, by currency. Default: the rates of the price catalogue."),
      optional_field<Currency, &D::convert_to>(
          "convertTo", "Converts the whole bill into this currency, along with the limits under 'expect'. '--currency' does the same."),
      field<Flag, &D::kubernetes_fee>("kubernetesFee", "true", "managed control planes have a fee at every large provider",
                                      "Whether the bill contains one managed control plane for each region. It applies only if 'operations.platform' "
                                      "is kubernetes and the provider sells one."),
      optional_field<Named<Object<PoolCostsDocument>>, &D::pools>("pools", "Settings for the machines of individual node pools, by pool name."),
      optional_field<Named<Object<OwnDiskPriceDocument>>, &D::disks>("disks", "Your own disk prices, by disk type."),
      optional_field<Named<CountText>, &D::services>(
          "services",
          "The quantity of each additional service, by its name in the price catalogue, such as 'nat-gateway: 3'. For a "
          "service that is priced per GB, GiB or thousand, give the number of these units per month."),
      optional_field<Named<Object<OwnServicePriceDocument>>, &D::service_prices>(
          "servicePrices", "Your own prices for the services listed under 'services', by service name."),
      optional_field<Object<SecondaryStorageDocument>, &D::secondary_storage>("secondaryStorage", "The machines and disks of the secondary storage."),
      optional_field<Object<BackupsDocument>, &D::backups>("backups",
                                                           "The size and number of the backups, which determine the cost of object storage."),
      optional_field<MoneyPerMonthOrYear, &D::licence>("licence", "The price of the licence."),
      optional_field<OrOff<Object<StaffDocument>>, &D::staff>(
          "staff", "The cost of staff. Write '{}' to get an estimate. Default: staff is not included in the cost."),
      field<Enum<Interconnect>, &D::interconnect>(
          "interconnect", "peering", "Camunda's reference architecture for two regions",
          "How the networks of the regions are connected. With 'transit-gateway', each region has a gateway that is "
          "peered with all others. Its attachments and the traffic that it processes cost extra."),
      field<Object<TrafficDocument>, &D::traffic>(
          "traffic", "{}", "", "Overrides for the network traffic on the bill. By default, the traffic is calculated from the load."),
  };
  return all;
}

}  // namespace nines::scenarios
