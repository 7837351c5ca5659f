// A bill while bill_of() writes it, and the parts that add its items.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "models/world/options.hpp"
#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios::billing {

using cost::Category;
using cost::Item;
using cost::Quantity;
using cost::whole;

inline constexpr double bytes_per_gib = 1024.0 * 1024 * 1024;

// In every function, `path` is the key of the scenario to which an error points.
struct Draft {
  explicit Draft(const Scenario& priced_scenario);  // It must have a price catalogue.

  void error(const std::string& path, std::string what);
  void note(std::string sentence);
  // A name that looks misspelt is an error. Any other name without a price becomes a gap of the bill.
  void no_price(const std::string& path, Category category, const std::string& what, const std::string& word, const std::vector<std::string>& known,
                const std::string& gap);

  Quantity measured(const std::string& path, double value);
  void put(const std::string& path, Item item);
  // Adds a service of the price catalogue. buy() takes the price of the first region.
  void buy_in(const std::string& region, const std::string& path, Category category, const std::string& name, const std::string& what, Quantity count);
  void buy(const std::string& path, Category category, const std::string& name, const std::string& what, Quantity count);

  const cost::Source& source(std::size_t index) const { return book.sources[index]; }
  cost::Money money(std::int64_t micros) const { return {micros, book.currency}; }
  std::int64_t sum_so_far() const { return cost::total(priced.bill).value_or(cost::Money{}).micros; }
  const std::string& region_of(NodeId node) const { return world.topology.regions[world.topology.region_of(node).index()].name; }
  std::vector<std::string> regions() const;  // Those that have nodes, in the order of the topology.

  const Scenario& scenario;
  const cost::PriceBook& book;
  const Costs& costs;
  const world::Options world;
  Priced priced{};
  Errors errors{};
};

cost::Source own_source();  // Of a price that the scenario gives.
// The region of a price row if it replaces a missing one in `region`; otherwise empty.
std::string lender(const std::string& of_row, const std::string& region);
bool has_standby(const Draft& draft, Standby::Kind kind);
bool has_secondary_storage(const Draft& draft);

// Machines and disks: bill_of_machines.cpp.
void add_pools_and_storage(Draft& draft);
// Whether a standby runs all the time, and the scenario has no idle pool for it in a region without brokers.
bool needs_standby_machines(const Draft& draft);
void add_standby_machines(Draft& draft);

// Traffic: bill_of_traffic.cpp.
void send_backups(Draft& draft, double bytes_per_s);
void send_log_to_standby(Draft& draft);
void add_log_traffic(Draft& draft);
void add_transit_gateways(Draft& draft);
void add_compression(Draft& draft);
bool has_log(const Draft& draft);

// Whether workers copy the cluster to a hot standby.
bool is_mirrored(const Draft& draft, const Cluster& cluster);
void add_mirror_workers(Draft& draft);

}  // namespace nines::scenarios::billing
