#include "scenarios/run/bill_of.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "models/cost/staff.hpp"
#include "models/cost/traffic.hpp"
#include "scenarios/catalog/places.hpp"
#include "scenarios/run/deployment_of.hpp"
#include "scenarios/run/meant.hpp"
#include "scenarios/run/translate.hpp"
#include "scenarios/schema/evictions.hpp"
#include "scenarios/schema/machines.hpp"
#include "scenarios/schema/writes.hpp"
#include "scenarios/text/decode.hpp"

namespace nines::scenarios {

namespace {

// What machines or disks are for.
struct BilledPlaces {
  const char* noun;   // "node"
  std::string owner;  // "pool brokers"

  std::string counted(std::int64_t count) const { return fmt::format("{} {}{} of {}", count, noun, count == 1 ? "" : "s", owner); }
};

using cost::Category;
using cost::Item;
using cost::Quantity;
using cost::whole;

constexpr double bytes_per_gib = 1024.0 * 1024 * 1024;

constexpr const char* replication_flow = "replication";

// Counts per region, in the order of the topology.
using ByRegion = std::vector<std::pair<std::string, std::int64_t>>;

class Pricing {
 public:
  Pricing(const Scenario& scenario, std::optional<double> down)
      : scenario_(scenario), book_(*scenario.prices), costs_(scenario.costs), world_(to_world(scenario)), down_(down) {
    priced_.bill.currency = costs_.currency.empty() ? book_.currency : costs_.currency;
    priced_.bill.exchanges = costs_.exchanges;
    if (scenario.operations) platform_ = scenario.operations->platform;
    if (scenario.operations) coverage_ = scenario.operations->coverage;
  }

  Result<Priced> all() {
    check_regions();
    if (!errors_.empty()) return fail(std::move(errors_));
    for (const NodePool& pool : scenario_.topology.pools) add_machines(pool, "pool");
    for (const NodePool& pool : scenario_.topology.pools) add_disks(pool, "pool");
    for (const std::string& region : regions()) add_secondary_storage(region, {"node", "secondary storage"});
    add_backups();
    add_standby();
    add_log_traffic();
    add_platform();
    add_transit_gateways();
    add_people();
    add_licence();
    add_downtime();
    if (!errors_.empty()) return fail(std::move(errors_));
    if (auto sum = cost::total(priced_.bill); !sum) return fail(scenario_.place_of("costs"), sum.error().front().what);
    add_notes();
    for (const cost::Gap& gap : priced_.bill.gaps) priced_.missing.push_back(gap.what);
    return std::move(priced_);
  }

 private:
  void error(const std::string& path, std::string what) {
    const Place place = scenario_.place_of(path);
    const auto is_said = [&](const Error& one) { return one.place.line == place.line && one.place.column == place.column && one.what == what; };
    if (std::none_of(errors_.begin(), errors_.end(), is_said)) errors_.push_back({place, std::move(what)});
  }

  // A name that looks misspelt is an error. Any other name without a price becomes a gap of the bill.
  void no_price(const std::string& path, Category category, const std::string& what, const std::string& word, const std::vector<std::string>& known,
                const std::string& gap) {
    const bool is_known = std::find(known.begin(), known.end(), word) != known.end();
    const std::string unknown = "the prices '" + book_.name + "' know no " + what + " '" + word + "'";
    if (const std::string near = is_known ? std::string() : meant(word, known); !near.empty())
      return error(path, unknown + "; did you mean '" + near + "'?");
    if (!is_known) {
      const std::string hint = did_you_mean(word, known);
      note("T" + unknown.substr(1) + hint + (hint.ends_with('?') ? "" : "."));
    }
    cost::add(priced_.bill, cost::Gap{category, gap});
  }

  void note(std::string sentence) {
    if (std::find(priced_.notes.begin(), priced_.notes.end(), sentence) == priced_.notes.end()) priced_.notes.push_back(std::move(sentence));
  }

  void put(const std::string& path, Item item) {
    if (item.quantity.millionths == 0) return;
    if (!item.borrowed_from.empty()) item.what += ", at the price of " + item.borrowed_from;
    if (auto added = cost::add(priced_.bill, std::move(item)); !added) error(path, added.error().front().what);
  }

  Quantity measured(const std::string& path, double value) {
    const auto found = cost::to_millionths(value);
    if (!found) error(path, "more than can be counted");
    return {found.value_or(0)};
  }

  const cost::Source& source(std::size_t index) const { return book_.sources[index]; }
  cost::Money money(std::int64_t micros) const { return {micros, book_.currency}; }
  static std::string lender(const std::string& of_row, const std::string& region) {
    return of_row.empty() || of_row == region ? std::string() : of_row;
  }

  const std::string& region_of(NodeId node) const { return world_.topology.regions[world_.topology.region_of(node).index()].name; }
  cost::Site site_of(BrokerId broker) const {
    const NodeId node = world_.brokers[broker.index()].node;
    return {region_of(node), world_.topology.zones[world_.topology.nodes[node.index()].zone.index()].name};
  }

  template <class Counts>
  ByRegion in_order(const Counts& counts) const {
    ByRegion ordered;
    for (const auto& region : scenario_.topology.regions)
      if (const auto found = counts.find(region.name); found != counts.end()) ordered.emplace_back(region.name, found->second);
    return ordered;
  }

  ByRegion nodes_of(const NodePool& pool) const {
    std::map<std::string, std::int64_t> counts;
    for (std::size_t n = 0; n < world_.topology.nodes.size(); ++n)
      if (world_.topology.nodes[n].pool == pool.name) ++counts[region_of(NodeId{n})];
    return in_order(counts);
  }

  ByRegion brokers_of(const NodePool& pool) const {
    std::map<std::string, std::int64_t> counts;
    for (const auto& broker : world_.brokers)
      if (world_.topology.nodes[broker.node.index()].pool == pool.name) ++counts[region_of(broker.node)];
    return in_order(counts);
  }

  std::vector<std::string> regions() const {
    std::set<std::string> used;
    for (std::size_t n = 0; n < world_.topology.nodes.size(); ++n) used.insert(region_of(NodeId{n}));
    std::vector<std::string> ordered;
    for (const auto& region : scenario_.topology.regions)
      if (used.contains(region.name)) ordered.push_back(region.name);
    return ordered;
  }

  void check_regions() {
    const std::vector<std::string> used = regions();
    if (std::all_of(used.begin(), used.end(), [&](const std::string& region) { return cost::find_region(book_, region) != nullptr; })) return;
    const std::vector<std::string> known = cost::regions(book_);
    if (known.empty()) return;  // The same prices apply in every region.
    const auto is_everywhere = [](const auto& rows) {
      return std::any_of(rows.begin(), rows.end(), [](const auto& row) { return row.region.empty(); });
    };
    if (is_everywhere(book_.machines) || is_everywhere(book_.hardware)) return;
    for (const std::string& region : used) {
      if (std::find(known.begin(), known.end(), region) != known.end()) continue;
      const std::string unknown = std::string("the prices '").append(book_.name).append("' know no region '").append(region) + '\'';
      if (const std::string near = nearest(region, known); !near.empty())
        error(std::string("topology.regions.").append(region).append(".name"), std::string(unknown).append("; did you mean '").append(near).append("'?"));
      else if (const cost::Region* there = region_at(book_, region))
        note("T" + unknown.substr(1) + "; did you mean '" + there->name + "'?");
      else
        note("T" + unknown.substr(1) + ".");
    }
  }

  // The price row of a machine: either a row for this kind of purchase, or the on-demand row and a discount on it. If the region has neither, the row
  // comes from the nearest region that sells the machine.
  struct Rent {
    const cost::MachinePrice* row = nullptr;
    const cost::Discount* discount = nullptr;
  };
  Rent rent_of(const std::string& type, const std::string& region, cost::Purchase purchase) const {
    for (const cost::Reach reach : {cost::Reach::here, cost::Reach::nearest}) {
      if (const auto* row = cost::find_machine(book_, type, region, purchase, reach)) return {row, nullptr};
      const cost::Discount* discount = cost::find_discount(book_, purchase);
      const auto* row = discount == nullptr ? nullptr : cost::find_machine(book_, type, region, cost::Purchase::on_demand, reach);
      if (row != nullptr) return {row, discount};
    }
    return {};
  }

  static cost::Source own_source() { return {.key = "scenario", .title = "the scenario", .date = {}, .confidence = cost::Confidence::c}; }

  void put_own_price(const std::string& path, const BilledPlaces& places, const std::string& type, const std::string& region, std::int64_t count,
                     const cost::Money& month) {
    put(path, {.category = Category::compute,
               .what = fmt::format("{}, {} in {}", type.empty() ? "machines" : type, places.counted(count), region),
               .quantity = whole(count),
               .unit = "month",
               .unit_price = month,
               .source = own_source(),
               .product = type,
               .purpose = places.owner});
  }

  void rent(const std::string& path, const BilledPlaces& places, const std::string& type, const std::string& region, std::int64_t count, cost::Purchase purchase) {
    if (const OwnMachine* own = find_own_machine(scenario_.topology, type); own != nullptr && own->month)
      return put_own_price(path, places, type, region, count, *own->month);
    std::string text = type + ", " + places.counted(count) + " in " + region;
    if (const cost::HardwarePrice* own = cost::find_hardware(book_, type, region)) {
      std::vector<Item>& items = priced_.bill.items;
      const std::size_t first = items.size();
      if (auto added = cost::add_hardware(priced_.bill, book_, *own, count, text); !added) error(path, added.error().front().what);
      for (std::size_t i = first; i < items.size(); ++i) items[i].purpose = places.owner;
      return;
    }
    const auto [row, discount] = rent_of(type, region, purchase);
    const std::string bought = purchase == cost::Purchase::on_demand ? std::string() : std::string(", ") + cost::name(purchase);
    if (row == nullptr) return no_price(path, Category::compute, "machine", type, cost::machine_types(book_), type + " in " + region + bought);
    text += bought;
    const bool is_list_price = discount == nullptr;  // Google's discounts for a whole month and for a commitment cannot be combined.
    if (is_list_price && row->whole_month.millionths > 0)
      text += ", " + cost::decimal(100 * row->whole_month.millionths, 0) + " % off for running all month";
    Item item{.category = Category::compute,
              .what = std::move(text),
              .quantity = is_list_price ? Quantity{count * cost::paid_a_month(*row).millionths}
                                        : whole(count * (row->per == cost::Unit::hour ? cost::hours_per_month : 1)),
              .unit = cost::name(row->per),
              .unit_price = money(row->price.micros),
              .source = source(row->price.source),
              .borrowed_from = lender(row->region, region),
              .product = type,
              .purpose = places.owner};
    if (discount != nullptr) {
      item.unit_price = cost::times(item.unit_price, {cost::millionths_of_one - discount->share.millionths}).value_or(item.unit_price);
      item.source = source(discount->source);  // The less reliable of the two sources.
    }
    put(path, std::move(item));
  }

  // `owner` is "pool" or "the standby of pool".
  void add_machines(const NodePool& pool, const char* owner) {
    const BilledPlaces what{"node", fmt::format("{} {}", owner, pool.name)};
    if (pool.type.empty() && !pool.month)
      return cost::add(priced_.bill, cost::Gap{Category::compute, fmt::format("the nodes of {}, which names no machine type", what.owner)});
    const std::string path = "topology.nodePools." + pool.name + ".type";
    for (const auto& [region, count] : nodes_of(pool)) {
      if (pool.month)
        put_own_price(path, what, pool.type, region, count, *pool.month);
      else
        rent(path, what, pool.type, region, count, purchase_of(costs_, pool));
    }
  }

  void store(const std::string& path, const BilledPlaces& places, const std::string& type, std::int64_t bytes, const DiskSpeed& speed,
             const std::string& region, std::int64_t count) {
    const std::string text = type + ", " + places.counted(count) + " in " + region;
    const double gib = static_cast<double>(bytes) / bytes_per_gib;
    for (const OwnDiskPrice& own : costs_.disks)
      if (own.type == type)
        return put(path, {.category = Category::storage,
                          .what = text,
                          .quantity = measured(path, gib * static_cast<double>(count)),
                          .unit = cost::name(cost::Unit::gib_month),
                          .unit_price = own.per_gib_month,
                          .source = own_source(),
                          .product = type,
                          .purpose = places.owner});
    const cost::DiskPrice* row = cost::find_disk(book_, type, region, cost::Reach::nearest);
    if (row == nullptr) return no_price(path, Category::storage, "disk", type, cost::disk_types(book_), type + " in " + region);
    const std::string borrowed_from = lender(row->region, region);
    const auto item = [&](std::string name, Quantity quantity, const char* unit, std::int64_t price, std::size_t from) {
      put(path, {.category = Category::storage,
                 .what = std::move(name),
                 .quantity = quantity,
                 .unit = unit,
                 .unit_price = money(price),
                 .source = source(from),
                 .borrowed_from = borrowed_from,
                 .product = type,
                 .purpose = places.owner});
    };
    if (row->tiers.empty()) {
      item(text, measured(path, gib * static_cast<double>(count)), cost::name(cost::Unit::gib_month), row->per_gib_month, row->source);
    } else {
      const auto fits = std::find_if(row->tiers.begin(), row->tiers.end(), [&](const auto& tier) { return static_cast<double>(tier.gib) >= gib; });
      if (fits == row->tiers.end())
        return cost::add(priced_.bill, cost::Gap{Category::storage, type + " of more than " + std::to_string(row->tiers.back().gib) + " GiB in " + region});
      item(text + ", of " + std::to_string(fits->gib) + " GiB", whole(count), "disk, a month", fits->per_month, fits->source);
    }
    const auto above = [&](double wanted, std::int64_t included, std::int64_t price, const char* speed_of, const char* unit) {
      const double more = std::max(0.0, wanted - static_cast<double>(included));
      if (price == 0) return;  // The provider does not sell more than the included amount.
      item(text + ": " + speed_of + " above " + std::to_string(included) + " each", measured(path, more * static_cast<double>(count)), unit, price, row->source);
    };
    above(speed.iops, row->iops_included, row->per_iops_month, "IOPS", "IOPS-month");
    above(speed.bytes_per_s / 1e6, row->mbps_included, row->per_mbps_month, "MB/s", "MB/s-month");
  }

  // On Kubernetes and ECS, each broker has its own volume. On other platforms, and in pools without brokers, each machine has a disk.
  void add_disks(const NodePool& pool, const char* owner) {
    const ByRegion brokers = brokers_of(pool);
    const bool of_brokers = has_volume_per_broker(scenario_) && !brokers.empty();
    for (const auto& [region, count] : of_brokers ? brokers : nodes_of(pool))
      store("topology.nodePools." + pool.name + ".disk.type", {of_brokers ? "broker" : "node", fmt::format("{} {}", owner, pool.name)},
            pool.disk.type, pool.disk.size_bytes, {.iops = pool.disk.iops, .bytes_per_s = pool.disk.bytes_per_s}, region, count);
  }

  void add_secondary_storage(const std::string& region, const BilledPlaces& what) {
    if (!costs_.secondary_storage) return;
    const SecondaryStorageCosts& storage = *costs_.secondary_storage;
    if (!storage.type.empty()) rent("costs.secondaryStorage.type", what, storage.type, region, storage.nodes, costs_.purchase);
    store("costs.secondaryStorage.disk.type", what, storage.disk_type, storage.disk_bytes, storage.speed, region, storage.nodes);
  }

  void buy(const std::string& path, Category category, const std::string& name, const std::string& what, Quantity count) {
    buy_in(regions().front(), path, category, name, what, count);
  }

  void buy_in(const std::string& region, const std::string& path, Category category, const std::string& name, const std::string& what, Quantity count) {
    const cost::ServicePrice* row = cost::find_service(book_, name, region, cost::Reach::nearest);
    if (row == nullptr) return no_price(path, category, "service", name, cost::service_names(book_), name + " in " + region);
    const bool by_hour = row->per == cost::Unit::hour;
    if (by_hour && count.millionths > INT64_MAX / cost::hours_per_month) return error(path, "more than can be counted");
    put(path, {.category = category,
               .what = what,
               .quantity = {by_hour ? count.millionths * cost::hours_per_month : count.millionths},
               .unit = cost::name(row->per),
               .unit_price = money(row->price.micros),
               .months = row->per == cost::Unit::year ? cost::months_per_year : 1,
               .source = source(row->price.source),
               .borrowed_from = lender(row->region, region),
               .product = name,
               .purpose = name});
  }

  const Backup* backup() const { return scenario_.operations && scenario_.operations->backup ? &*scenario_.operations->backup : nullptr; }

  bool has_standby(Standby::Kind kind) const {
    return scenario_.operations && scenario_.operations->standby && scenario_.operations->standby->kind == kind;
  }

  void add_backups() {
    if (!costs_.backups && backup() == nullptr) return;
    const BackupCosts backups = costs_.backups.value_or(BackupCosts{});
    double bytes = 0;
    for (const Cluster& cluster : scenario_.clusters) bytes += backup_bytes(scenario_, cluster);
    if (backups.bytes) bytes = static_cast<double>(*backups.bytes);
    buy("costs.backups.size", Category::storage, "object-storage", fmt::format("object storage, {} backup{}", backups.kept, backups.kept == 1 ? "" : "s"),
        measured("costs.backups.size", bytes / bytes_per_gib * backups.kept));
    const Quantity requests = measured("costs.backups.requests", backups.requests_per_month / 1000);
    if (requests.millionths > 0) buy("costs.backups.requests", Category::storage, "object-storage-put", "object storage, writes", requests);
    if (const Backup* taken = backup(); taken != nullptr && (taken->place == Backup::Place::another_region || has_standby(Standby::Kind::warm)))
      send_backups(bytes / seconds(taken->every));
  }

  // Backups go to object storage, not over a peering of networks. Some providers have a separate price for that.
  void send_backups(double bytes_per_s) {
    constexpr const char *path = "operations.backup.place", *service = "object-storage-traffic";
    const std::string home = regions().front();
    if (cost::find_service(book_, service, home, cost::Reach::nearest) == nullptr) return send_away(path, "backups", bytes_per_s);
    buy_traffic(path, service, "backups, " + home + " to another region", home, bytes_per_s);
  }

  // Buys a service that is priced by the bytes that it carries.
  void buy_traffic(const char* path, const char* service, const std::string& what, const std::string& region, double bytes_per_s) {
    const cost::ServicePrice* row = cost::find_service(book_, service, region, cost::Reach::nearest);
    if (row == nullptr) return cost::add(priced_.bill, cost::Gap{Category::traffic, fmt::format("{} in {}", service, region)});
    const double a_month = bytes_per_s * 3600 * cost::hours_per_month / (row->per == cost::Unit::gib ? bytes_per_gib : 1e9);
    buy_in(region, path, Category::traffic, service, what, measured(path, a_month));
  }

  // Whether a cluster has brokers or other components on this pool.
  bool serves(const NodePool& pool) const {
    const auto runs_here = [&](const Component& one) { return one.spec.runs == Runs::process && one.node_pool == pool.name; };
    const auto uses = [&](const Cluster& cluster) { return std::any_of(cluster.components.begin(), cluster.components.end(), runs_here); };
    return !brokers_of(pool).empty() || std::any_of(scenario_.clusters.begin(), scenario_.clusters.end(), uses);
  }

  // Whether a standby runs all the time, and the scenario has no idle pool for it in a region without brokers.
  bool needs_standby_machines() const {
    if (!has_standby(Standby::Kind::warm) && !has_standby(Standby::Kind::hot)) return false;
    std::set<std::string> active;
    for (const auto& broker : world_.brokers) active.insert(region_of(broker.node));
    for (const NodePool& pool : scenario_.topology.pools) {
      if (serves(pool) || (scenario_.management && scenario_.management->node_pool == pool.name)) continue;
      for (const auto& [region, count] : nodes_of(pool))
        if (!active.contains(region)) return false;
    }
    return true;
  }

  void add_standby() {
    if (has_standby(Standby::Kind::hot)) {
      double log = 0;
      for (const Cluster& cluster : scenario_.clusters) log += log_bytes_per_s(cluster.load) * costs_.traffic.mean_load;
      send_away("operations.standby.kind", "log for the standby", costs_.traffic.log.value_or(log));
    }
    if (!needs_standby_machines()) return;
    for (const NodePool& pool : scenario_.topology.pools) {
      if (!serves(pool)) continue;
      add_machines(pool, "the standby of pool");
      add_disks(pool, "the standby of pool");
    }
    add_secondary_storage(regions().front(), {"node", "the standby of secondary storage"});
    priced_.approximate = true;
    note("The standby is assumed to have the same machines and disks at the same prices. To choose others, give it a node pool in another region.");
  }

  // Adds traffic to another region. Scenarios rarely name that region, so the first other region on the same continent is assumed.
  void send_away(const char* path, const char* what, double bytes_per_s) {
    const std::string home = regions().front();
    const cost::Region* here = cost::find_region(book_, home);
    std::string there;
    for (const cost::Region& region : book_.regions)
      if (there.empty() && region.name != home && here != nullptr && region.continent == here->continent) there = region.name;
    const cost::TransferPrice* price = cost::find_transfer(book_, cost::Scope::cross_region, home, there, cost::Reach::nearest);
    if (price == nullptr) return cost::add(priced_.bill, cost::Gap{Category::traffic, fmt::format("traffic {} to another region", home)});
    const auto amount = cost::gigabytes_a_month(bytes_per_s * (price->per == cost::Unit::gib ? 1e9 / bytes_per_gib : 1));
    if (!amount) return error(path, "more than can be counted");
    put(path, {.category = Category::traffic,
               .what = fmt::format("{}, {} to another region", what, home),
               .quantity = *amount,
               .unit = cost::name(price->per),
               .unit_price = money(price->per_gb_out + price->per_gb_in),
               .source = source(price->source),
               .borrowed_from = !price->from.empty() && price->from != home ? price->from : std::string(),
               .purpose = what});
  }

  // The share of one cluster in traffic that the scenario gives for all clusters together: by load or, if there is no load, by partitions.
  double share_of(std::size_t cluster) const {
    double loads = 0, partitions = 0;
    for (const Cluster& one : scenario_.clusters) {
      loads += load_of(one);
      partitions += one.partitions;
    }
    const Cluster& own = scenario_.clusters[cluster];
    return loads > 0 ? load_of(own) / loads : own.partitions / partitions;
  }

  static double load_of(const Cluster& cluster) { return log_bytes_per_s(cluster.load); }

  bool has_log() const {
    const auto writes = [](const Cluster& cluster) { return load_of(cluster) > 0; };
    return costs_.traffic.log ? *costs_.traffic.log > 0 : std::any_of(scenario_.clusters.begin(), scenario_.clusters.end(), writes);
  }

  bool has_secondary_storage() const {
    const auto has_storage = [](const Cluster& cluster) {
      return std::any_of(cluster.components.begin(), cluster.components.end(),
                         [](const Component& component) { return component.spec.name == "secondaryStorage"; });
    };
    return costs_.secondary_storage || std::any_of(scenario_.clusters.begin(), scenario_.clusters.end(), has_storage);
  }

  bool exports() const { return costs_.traffic.exporter || has_secondary_storage(); }

  // Bytes per second of one partition.
  struct Rates {
    double log = 0, clients = 0, exporter = 0, snapshots = 0;
  };

  Rates rates_of(std::size_t cluster) const {
    const double partitions = scenario_.clusters[cluster].partitions, share = share_of(cluster) / partitions;
    Rates rates;
    const Cluster& own = scenario_.clusters[cluster];
    const double written = costs_.traffic.log ? *costs_.traffic.log * share : load_of(own) * costs_.traffic.mean_load / partitions;
    rates.log = costs_.traffic.log ? written : written / own.compression_ratio;
    rates.clients = costs_.traffic.clients ? *costs_.traffic.clients * share
                    : costs_.traffic.log   ? written
                                           : client_bytes_per_s(own.load) * costs_.traffic.mean_load / partitions;
    rates.exporter = !exports() ? 0 : costs_.traffic.exporter ? *costs_.traffic.exporter * share : written;
    rates.snapshots = costs_.traffic.snapshots * share;
    return rates;
  }

  // `sites` starts with the leader's site. Exported records go to the secondary storage of every region. Within a region, clients, exporters and
  // copies in secondary storage choose their targets regardless of zones.
  void add_partition(cost::Traffic& traffic, const Rates& rates, const std::vector<cost::Site>& sites,
                     const std::map<std::string, std::set<std::string>>& zones) const {
    const cost::Site& leader = sites.front();
    const std::vector<cost::Site> followers(sites.begin() + 1, sites.end());
    cost::replicate(traffic, replication_flow, leader, followers, rates.log);
    cost::replicate(traffic, "snapshots", leader, followers, rates.snapshots);
    traffic.send_within("clients", leader.region, zones.at(leader.region).size(), rates.clients);
    const int copies = costs_.secondary_storage ? costs_.secondary_storage->replicas : 1;
    for (const auto& [region, in] : zones) {
      if (region == leader.region)
        traffic.send_within("exporter", region, in.size(), rates.exporter);
      else
        traffic.send("exporter", leader, {region, {}}, rates.exporter);
      traffic.send_within("copies in secondary storage", region, in.size(), rates.exporter * copies);
    }
  }

  void add_log_traffic() {
    cost::Traffic traffic;
    for (std::size_t c = 0; c < world_.clusters.size(); ++c) {
      std::map<std::string, std::set<std::string>> zones;  // The zones that hold replicas of this cluster, by region.
      std::vector<std::vector<cost::Site>> placed;
      for (const auto& replicas : world_.clusters[c].partitions) {
        auto& sites = placed.emplace_back();
        const auto primary = std::max_element(replicas.begin(), replicas.end(), [](const auto& a, const auto& b) { return a.priority < b.priority; });
        for (const auto& replica : replicas) {
          sites.push_back(site_of(replica.broker));
          zones[sites.back().region].insert(sites.back().zone);
        }
        std::swap(sites.front(), sites[static_cast<std::size_t>(primary - replicas.begin())]);
      }
      for (const auto& sites : placed) add_partition(traffic, rates_of(c), sites, zones);
    }
    if (costs_.traffic.internet > 0) traffic.send_out("users outside", regions().front(), costs_.traffic.internet);
    std::vector<cost::Flow> flows = traffic.flows();
    const auto others = std::stable_partition(flows.begin(), flows.end(), [](const cost::Flow& flow) { return flow.what == replication_flow; });
    const std::int64_t before = sum_so_far();
    add_flows({flows.begin(), others});
    priced_.replication_micros = sum_so_far() - before;
    add_flows({others, flows.end()});
  }

  std::int64_t sum_so_far() const { return cost::total(priced_.bill).value_or(cost::Money{}).micros; }

  // A transit gateway charges for what it receives from the network of its own region, but not for what its peers send to it.
  void add_flows(const std::vector<cost::Flow>& flows) {
    if (auto added = cost::add_traffic(priced_.bill, book_, flows); !added)
      error("topology.regions." + regions().front() + ".name", added.error().front().what);
    if (costs_.interconnect != Interconnect::transit_gateway) return;
    std::map<std::pair<std::string, std::string>, double> processed;
    for (const cost::Flow& flow : flows)
      if (flow.scope == cost::Scope::cross_region) processed[{flow.what, flow.from}] += flow.bytes_per_s;
    for (const auto& [flow, bytes_per_s] : processed)
      buy_traffic("costs.interconnect", "transit-gateway-traffic", fmt::format("{}, through the transit gateway of {}", flow.first, flow.second),
                  flow.second, bytes_per_s);
  }

  // Each gateway has an attachment for the network of its region and one for each other gateway. Both ends of a peering pay.
  void add_transit_gateways() {
    constexpr const char* service = "transit-gateway-attachment";
    const std::vector<std::string> all = regions();
    if (costs_.interconnect != Interconnect::transit_gateway || all.size() < 2) return;
    for (const std::string& region : all) {
      if (cost::find_service(book_, service, region, cost::Reach::nearest) == nullptr)
        cost::add(priced_.bill, cost::Gap{Category::platform, fmt::format("{} in {}", service, region)});
      else
        buy_in(region, "costs.interconnect", Category::platform, service, fmt::format("transit gateway, {} attachments in {}", all.size(), region),
               whole(static_cast<std::int64_t>(all.size())));
    }
  }

  // Says that the ratio is assumed, or what compression would save if replication is a fifth of the bill or more.
  void add_compression() {
    if (priced_.replication_micros <= 0 || costs_.traffic.log) return;
    const std::vector<Cluster>& clusters = scenario_.clusters;
    for (const Cluster& cluster : clusters)
      if (cluster.is_ratio_assumed)
        note(fmt::format("Compression is assumed to divide the replication traffic by {}; set {}.compressionRatio to your own measurement.",
                         cluster.compression_ratio, cluster.path));
    const auto could_compress = [](const Cluster& one) { return one.compression == Compression::none && one.profile.name.starts_with("zeebe-"); };
    if (!std::all_of(clusters.begin(), clusters.end(), could_compress) || priced_.replication_micros < sum_so_far() / 5) return;
    const double ratio = assumed_ratio(Compression::gzip);
    priced_.compression_saves_micros = std::llround(static_cast<double>(priced_.replication_micros) * (1 - 1 / ratio));
    note(fmt::format(
        "Replication traffic costs {0} {1} a month. 'compression: gzip' would save {2} {1} at an assumed ratio of {3}, and needs some CPU.",
        cost::rounded(priced_.replication_micros, 0), priced_.bill.currency, cost::rounded(priced_.compression_saves_micros, 0), ratio));
  }

  void add_platform() {
    const auto count = static_cast<std::int64_t>(regions().size()) + (needs_standby_machines() ? 1 : 0);
    if (platform_ == "kubernetes" && costs_.kubernetes_fee) {
      if (cost::find_service(book_, "kubernetes", regions().front(), cost::Reach::nearest) != nullptr)
        buy("operations.platform", Category::platform, "kubernetes", "managed Kubernetes control plane, one a region", whole(count));
      else
        note("The prices '" + book_.name + "' have no managed Kubernetes; its control plane is not on the bill.");
    }
    for (const ServiceCount& service : costs_.services)
      buy("costs.services." + service.name, Category::platform, service.name, service.name, service.count);
  }

  void add_people() {
    if (!costs_.staff) return;
    const StaffCosts& staff = *costs_.staff;
    if (!book_.staff && (!staff.engineers || !staff.per_year))
      return error("costs.staff", "the prices '" + book_.name + "' have no salaries; give 'engineers' and 'salary'");
    cost::Source given = own_source();
    if (book_.staff) given = source(book_.staff->source);
    cost::Effort effort{.platform = platform_, .coverage = coverage_, .regions = static_cast<int>(regions().size()), .on_call_share = staff.on_call_share};
    effort.stateful_systems = has_secondary_storage() ? 1 : 0;
    const std::vector<cost::Work> work = staff.engineers ? std::vector<cost::Work>{{"engineers", *staff.engineers}} : cost::engineers(*book_.staff, effort);
    if (auto added = cost::add_staff(priced_.bill, staff.per_year ? *staff.per_year : money(book_.staff->per_engineer_year), work, given); !added)
      error("costs.staff.salary", added.error().front().what);
  }

  void add_licence() {
    if (!costs_.licence) return;
    put("costs.licence", {.category = Category::licence,
                          .what = "licence",
                          .quantity = whole(1),
                          .unit = costs_.licence->months == 1 ? "month" : "year",
                          .unit_price = costs_.licence->money,
                          .months = costs_.licence->months,
                          .source = own_source()});
  }

  void add_downtime() {
    if (!down_ || !scenario_.operations || !scenario_.operations->downtime_cost_per_h) return;
    put("operations.downtimeCost", {.category = Category::downtime,
                                    .what = "expected downtime",
                                    .quantity = measured("operations.downtimeCost", *down_ * cost::hours_per_month),
                                    .unit = cost::name(cost::Unit::hour),
                                    .unit_price = *scenario_.operations->downtime_cost_per_h,
                                    .source = own_source()});
  }

  // Adds one note for each region whose prices are used for other regions.
  void add_borrowed() {
    std::map<std::string, std::vector<std::string>> lent;
    for (const Item& item : priced_.bill.items) {
      if (item.borrowed_from.empty()) continue;
      priced_.approximate = true;
      const std::string name = item.category == Category::traffic ? "traffic" : item.product;
      auto& names = lent[item.borrowed_from];
      if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
    }
    for (const auto& [region, names] : lent) {
      std::string all;
      for (const std::string& name : names) all.append(all.empty() ? "" : ", ").append(name);
      priced_.borrowed.push_back(std::string("Prices of ").append(region).append(" replace missing ones: ").append(all) + '.');
      note(priced_.borrowed.back());
    }
  }

  void add_notes() {
    add_borrowed();
    add_compression();
    const auto without = [&](const char* what, const char* hint) {
      priced_.left_out.emplace_back(what);
      note(std::string("Not on the bill: ") + what + "; " + hint);
    };
    if (!scenario_.operations) note("No platform is named: taken for Kubernetes, with a volume for each broker.");
    if (costs_.services.empty()) without("load balancers, gateways and databases", "name them under costs.services.");
    if (!has_secondary_storage()) without("secondary storage", "say it under costs.secondaryStorage.");
    if (!costs_.staff) without("people", "costs.staff: {} counts them by a rule of thumb.");
    if (!costs_.licence) without("licences", "say them under costs.licence.");
    if (down_ && (!scenario_.operations || !scenario_.operations->downtime_cost_per_h))
      without("downtime", "say what an hour of it costs under operations.downtimeCost.");
    if (!has_log()) without("traffic of the log", "there is no load.");
  }

  const Scenario& scenario_;
  const cost::PriceBook& book_;
  const Costs& costs_;
  const world::Options world_;
  const std::optional<double> down_;
  std::string platform_ = Operations{}.platform, coverage_ = Operations{}.coverage;
  Priced priced_;
  Errors errors_;
};

}  // namespace

Result<Priced> bill_of(const Scenario& scenario, std::optional<double> down) {
  if (!scenario.prices)
    return fail(scenario.place_of("catalogs.prices"),
                "no price catalogue is chosen; say 'catalogs: {prices: aws}' or another of 'nines list prices'");
  return Pricing(scenario, down).all();
}

}  // namespace nines::scenarios
