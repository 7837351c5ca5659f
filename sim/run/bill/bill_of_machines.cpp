// The machines and disks on a bill.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/resolve/evictions.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "sim/run/bill/bill_of_draft.hpp"

namespace nines::scenarios::billing {
namespace {

// What machines or disks are for.
struct BilledPlaces {
  const char* noun;   // "node"
  std::string owner;  // "pool brokers"
  std::string owner_in_text = owner;

  std::string counted(std::int64_t count) const { return fmt::format("{} {}{} of {}", count, noun, count == 1 ? "" : "s", owner_in_text); }
};

// The pool's name is quoted in text, so that "3 nodes of pool 'brokers'" does not read as a kind of broker.
BilledPlaces places_in_pool(const char* noun, const char* owner, const NodePool& pool) {
  return {noun, fmt::format("{} {}", owner, pool.name), fmt::format("{} '{}'", owner, pool.name)};
}

// Counts per region, in the order of the topology.
using ByRegion = std::vector<std::pair<std::string, std::int64_t>>;

template <class Counts>
ByRegion in_order(const Draft& draft, const Counts& counts) {
  ByRegion ordered;
  for (const auto& region : draft.scenario.topology.regions)
    if (const auto found = counts.find(region.name); found != counts.end()) ordered.emplace_back(region.name, found->second);
  return ordered;
}

ByRegion nodes_of(const Draft& draft, const NodePool& pool) {
  std::map<std::string, std::int64_t> counts;
  for (std::size_t n = 0; n < draft.world.topology.nodes.size(); ++n)
    if (draft.world.topology.nodes[n].pool == pool.name) ++counts[draft.region_of(NodeId{n})];
  return in_order(draft, counts);
}

ByRegion brokers_of(const Draft& draft, const NodePool& pool) {
  std::map<std::string, std::int64_t> counts;
  for (const auto& broker : draft.world.brokers)
    if (draft.world.topology.nodes[broker.node.index()].pool == pool.name) ++counts[draft.region_of(broker.node)];
  return in_order(draft, counts);
}

// The price row of a machine: either a row for this kind of purchase, or the on-demand row and a discount on it. If the region has neither, the row
// comes from the nearest region that sells the machine.
struct Rent {
  const cost::MachinePrice* row = nullptr;
  const cost::Discount* discount = nullptr;
};
Rent rent_of(const Draft& draft, const std::string& type, const std::string& region, cost::Purchase purchase) {
  for (const cost::Reach reach : {cost::Reach::here, cost::Reach::nearest}) {
    if (const auto* row = cost::find_machine(draft.book, type, region, purchase, reach)) return {row, nullptr};
    const cost::Discount* discount = cost::find_discount(draft.book, purchase);
    const auto* row = discount == nullptr ? nullptr : cost::find_machine(draft.book, type, region, cost::Purchase::on_demand, reach);
    if (row != nullptr) return {row, discount};
  }
  return {};
}

void put_own_price(Draft& draft, const std::string& path, const BilledPlaces& places, const std::string& type, const std::string& region,
                   std::int64_t count, const cost::Money& month) {
  draft.put(path, {.category = Category::compute,
                   .what = fmt::format("{}, {} in {}", type.empty() ? "machines" : type, places.counted(count), region),
                   .quantity = whole(count),
                   .unit = "month",
                   .unit_price = month,
                   .source = own_source(),
                   .product = type,
                   .purpose = places.owner});
}

void rent(Draft& draft, const std::string& path, const BilledPlaces& places, const std::string& type, const std::string& region, std::int64_t count,
          cost::Purchase purchase) {
  if (const OwnMachine* own = find_own_machine(draft.scenario.topology, type); own != nullptr && own->month)
    return put_own_price(draft, path, places, type, region, count, *own->month);
  std::string text = type + ", " + places.counted(count) + " in " + region;
  if (const cost::HardwarePrice* own = cost::find_hardware(draft.book, type, region)) {
    std::vector<Item>& items = draft.priced.bill.items;
    const std::size_t first = items.size();
    if (auto added = cost::add_hardware(draft.priced.bill, draft.book, *own, count, text); !added) draft.error(path, added.error().front().what);
    for (std::size_t i = first; i < items.size(); ++i) items[i].purpose = places.owner;
    return;
  }
  const auto [row, discount] = rent_of(draft, type, region, purchase);
  const std::string bought = purchase == cost::Purchase::on_demand ? std::string() : std::string(", ") + cost::name(purchase);
  if (row == nullptr)
    return draft.no_price(path, Category::compute, "machine", type, cost::machine_types(draft.book), type + " in " + region + bought);
  text += bought;
  const bool is_list_price = discount == nullptr;  // Google's discounts for a whole month and for a commitment cannot be combined.
  if (is_list_price && row->whole_month.millionths > 0)
    text += ", " + cost::decimal(100 * row->whole_month.millionths, 0) + " % off for running all month";
  Item item{.category = Category::compute,
            .what = std::move(text),
            .quantity = is_list_price ? Quantity{count * cost::paid_a_month(*row).millionths}
                                      : whole(count * (row->per == cost::Unit::hour ? cost::hours_per_month : 1)),
            .unit = cost::name(row->per),
            .unit_price = draft.money(row->price.micros),
            .source = draft.source(row->price.source),
            .borrowed_from = lender(row->region, region),
            .product = type,
            .purpose = places.owner};
  if (discount != nullptr) {
    item.unit_price = cost::times(item.unit_price, {cost::millionths_of_one - discount->share.millionths}).value_or(item.unit_price);
    item.source = draft.source(discount->source);  // The less reliable of the two sources.
  }
  draft.put(path, std::move(item));
}

// Empty if the standby has the prices of the cluster's own region.
std::string priced_recovery_region(const Draft& draft) {
  const std::string there = draft.scenario.operations.value_or(Operations{}).recovery_region;
  return has_own_sites(draft.scenario) || cost::find_region(draft.book, there) != nullptr ? there : "";
}

// All counts in one region, unless its name is empty.
ByRegion moved_to(const std::string& region, ByRegion counts) {
  if (region.empty()) return counts;
  std::int64_t sum = 0;
  for (const auto& one : counts) sum += one.second;
  return {{region, sum}};
}

void add_machines(Draft& draft, const NodePool& pool, const BilledPlaces& what, const ByRegion& counts) {
  if (pool.type.empty() && !pool.month)
    return cost::add(draft.priced.bill, cost::Gap{Category::compute, fmt::format("the nodes of {}, which names no machine type", what.owner)});
  const std::string path = "topology.nodePools." + pool.name + ".type";
  for (const auto& [region, count] : counts) {
    if (pool.month)
      put_own_price(draft, path, what, pool.type, region, count, *pool.month);
    else
      rent(draft, path, what, pool.type, region, count, purchase_of(draft.costs, pool));
  }
}

// The spare nodes of a zone are like those of the first pool that has brokers there.
void add_spare_nodes(Draft& draft) {
  const int each = draft.scenario.operations ? draft.scenario.operations->spare_nodes : 0;
  if (each == 0) return;
  std::set<ZoneId> zones;
  for (const NodePool& pool : draft.scenario.topology.pools) {
    std::map<std::string, std::int64_t> counts;
    for (const auto& broker : draft.world.brokers) {
      const topology::Node& node = draft.world.topology.nodes[broker.node.index()];
      if (node.pool == pool.name && zones.insert(node.zone).second) counts[draft.region_of(broker.node)] += each;
    }
    if (!counts.empty()) add_machines(draft, pool, places_in_pool("node", "the spares of pool", pool), in_order(draft, counts));
  }
}

void store(Draft& draft, const std::string& path, const BilledPlaces& places, const std::string& type, std::int64_t bytes, const DiskSpeed& speed,
           const std::string& region, std::int64_t count) {
  const std::string text = type + ", " + places.counted(count) + " in " + region;
  const double gib = static_cast<double>(bytes) / bytes_per_gib;
  for (const OwnDiskPrice& own : draft.costs.disks)
    if (own.type == type)
      return draft.put(path, {.category = Category::storage,
                              .what = text,
                              .quantity = draft.measured(path, gib * static_cast<double>(count)),
                              .unit = cost::name(cost::Unit::gib_month),
                              .unit_price = own.per_gib_month,
                              .source = own_source(),
                              .product = type,
                              .purpose = places.owner});
  const cost::DiskPrice* row = cost::find_disk(draft.book, type, region, cost::Reach::nearest);
  if (row == nullptr) return draft.no_price(path, Category::storage, "disk", type, cost::disk_types(draft.book), type + " in " + region);
  const std::string borrowed_from = lender(row->region, region);
  const auto item = [&](std::string name, Quantity quantity, const char* unit, std::int64_t price, std::size_t from) {
    draft.put(path, {.category = Category::storage,
                     .what = std::move(name),
                     .quantity = quantity,
                     .unit = unit,
                     .unit_price = draft.money(price),
                     .source = draft.source(from),
                     .borrowed_from = borrowed_from,
                     .product = type,
                     .purpose = places.owner});
  };
  if (row->tiers.empty()) {
    item(text, draft.measured(path, gib * static_cast<double>(count)), cost::name(cost::Unit::gib_month), row->per_gib_month, row->source);
  } else {
    const auto fits = std::find_if(row->tiers.begin(), row->tiers.end(), [&](const auto& tier) { return static_cast<double>(tier.gib) >= gib; });
    if (fits == row->tiers.end())
      return cost::add(draft.priced.bill, cost::Gap{Category::storage, type + " of more than " + std::to_string(row->tiers.back().gib) + " GiB in " + region});
    item(text + ", of " + std::to_string(fits->gib) + " GiB", whole(count), "disk, a month", fits->per_month, fits->source);
  }
  const auto above = [&](double wanted, std::int64_t included, std::int64_t price, const char* speed_of, const char* unit) {
    const double more = std::max(0.0, wanted - static_cast<double>(included));
    if (price == 0) return;  // The provider does not sell more than the included amount.
    item(text + ": " + speed_of + " above " + std::to_string(included) + " each", draft.measured(path, more * static_cast<double>(count)), unit, price, row->source);
  };
  above(speed.iops, row->iops_included, row->per_iops_month, "IOPS", "IOPS-month");
  if (row->counts_mebibytes)
    above(speed.bytes_per_s / 0x1p20, row->mbps_included, row->per_mbps_month, "MiB/s", "MiB/s-month");
  else
    above(speed.bytes_per_s / 1e6, row->mbps_included, row->per_mbps_month, "MB/s", "MB/s-month");
}

// `owner` is "pool" or "the standby of pool". `elsewhere` replaces the regions of the pool, unless it is empty.
// On Kubernetes and ECS, each broker has its own volume. On other platforms, and in pools without brokers, each machine has a disk.
void add_disks(Draft& draft, const NodePool& pool, const char* owner, const std::string& elsewhere = {}) {
  const ByRegion brokers = brokers_of(draft, pool);
  const bool of_brokers = has_volume_per_broker(draft.scenario) && !brokers.empty();
  for (const auto& [region, count] : moved_to(elsewhere, of_brokers ? brokers : nodes_of(draft, pool)))
    store(draft, "topology.nodePools." + pool.name + ".disk.type", places_in_pool(of_brokers ? "broker" : "node", owner, pool), pool.disk.type,
          pool.disk.size_bytes, {.iops = pool.disk.iops, .bytes_per_s = pool.disk.bytes_per_s}, region, count);
}

void add_secondary_storage(Draft& draft, const std::string& region, const BilledPlaces& what) {
  if (!draft.costs.secondary_storage) return;
  const SecondaryStorageCosts& storage = *draft.costs.secondary_storage;
  if (!storage.type.empty()) rent(draft, "costs.secondaryStorage.type", what, storage.type, region, storage.nodes, draft.costs.purchase);
  store(draft, "costs.secondaryStorage.disk.type", what, storage.disk_type, storage.disk_bytes, storage.speed, region, storage.nodes);
}

// Whether a cluster has brokers or other components on this pool.
bool serves(const Draft& draft, const NodePool& pool) {
  const auto runs_here = [&](const Component& one) { return one.spec.runs == Runs::process && one.node_pool == pool.name; };
  const auto uses = [&](const Cluster& cluster) { return std::any_of(cluster.components.begin(), cluster.components.end(), runs_here); };
  return !brokers_of(draft, pool).empty() || std::any_of(draft.scenario.clusters.begin(), draft.scenario.clusters.end(), uses);
}

}  // namespace

void add_pools_and_storage(Draft& draft) {
  for (const NodePool& pool : draft.scenario.topology.pools) add_machines(draft, pool, places_in_pool("node", "pool", pool), nodes_of(draft, pool));
  add_spare_nodes(draft);
  for (const NodePool& pool : draft.scenario.topology.pools) add_disks(draft, pool, "pool");
  for (const std::string& region : draft.regions()) add_secondary_storage(draft, region, {"node", "secondary storage"});
}

bool needs_standby_machines(const Draft& draft) {
  if (!has_standby(draft, Standby::Kind::warm) && !has_standby(draft, Standby::Kind::hot)) return false;
  std::set<std::string> active;
  for (const auto& broker : draft.world.brokers) active.insert(draft.region_of(broker.node));
  for (const NodePool& pool : draft.scenario.topology.pools) {
    if (serves(draft, pool) || (draft.scenario.management && draft.scenario.management->node_pool == pool.name)) continue;
    for (const auto& [region, count] : nodes_of(draft, pool))
      if (!active.contains(region)) return false;
  }
  return true;
}

bool is_mirrored(const Draft& draft, const Cluster& cluster) {
  return has_standby(draft, Standby::Kind::hot) && cluster.support.worker_bytes_per_s > 0;
}

void add_mirror_workers(Draft& draft) {
  const std::string there = priced_recovery_region(draft), region = there.empty() ? draft.regions().front() : there;
  for (const Cluster& cluster : draft.scenario.clusters) {
    if (!is_mirrored(draft, cluster)) continue;
    const NodePool& pool = *std::ranges::find(draft.scenario.topology.pools, cluster.pools.front(), &NodePool::name);
    const double each = cluster.support.worker_bytes_per_s;
    const std::int64_t count = 1 + std::llround(std::max(1.0, std::ceil(log_bytes_per_s(cluster.load) / each)));
    const BilledPlaces what{"worker", cluster.support.hot_standby};
    if (pool.month)
      put_own_price(draft, "operations.standby.kind", what, pool.type, region, count, *pool.month);
    else if (!pool.type.empty())
      rent(draft, "operations.standby.kind", what, pool.type, region, count, purchase_of(draft.costs, pool));
    draft.note(fmt::format(
        "{} is assumed to need a broker's machine for each {:g} MB/s, and a spare one. The standby's traffic is priced like the cluster's own.",
        what.owner, each / 1e6));
  }
}

void add_standby_machines(Draft& draft) {
  if (!needs_standby_machines(draft)) return;
  const std::string there = priced_recovery_region(draft);
  for (const NodePool& pool : draft.scenario.topology.pools) {
    if (!serves(draft, pool)) continue;
    add_machines(draft, pool, places_in_pool("node", "the standby of pool", pool), moved_to(there, nodes_of(draft, pool)));
    add_disks(draft, pool, "the standby of pool", there);
  }
  add_secondary_storage(draft, there.empty() ? draft.regions().front() : there, {"node", "the standby of secondary storage"});
  draft.priced.approximate = true;
  draft.note(fmt::format("The standby is assumed to have the same machines and disks{}. To choose others, give it a node pool in another region.",
                         there.empty() ? " at the same prices" : ""));
}

}  // namespace nines::scenarios::billing
