// The section `costs:` of a scenario. It holds only what does not follow from the scenario's machines, disks, zones and load.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/cost/prices.hpp"

namespace nines::scenarios {

// The required speed of one disk. Only the part above the speed that the disk type includes costs extra.
struct DiskSpeed {
  double iops = 0;
  double bytes_per_s = 0;
};

struct PoolCosts {
  std::string name;
  cost::Purchase purchase = cost::Purchase::on_demand;
};

struct ServiceCount {
  std::string name;  // The name in the price catalogue.
  cost::Quantity count;
};

struct SecondaryStorageCosts {
  int nodes = 1;          // Number of nodes in each region.
  std::string type;       // The machine type of each node; empty: the nodes run on the brokers' machines.
  std::string disk_type;  // "gp3"
  std::int64_t disk_bytes = 0;
  DiskSpeed speed;
  int replicas = 1;  // Copies of the data in addition to the first one.
};

struct BackupCosts {
  std::optional<std::int64_t> bytes;  // The size of one backup of all clusters; absent: backup_bytes() computes it for each cluster.
  int kept = 1;
  double requests_per_month = 0;
  bool is_kept_given = false;  // Otherwise `kept` is only for the bill.
};

struct LicenceCosts {
  cost::Money money;
  int months = 1;  // Number of months that `money` pays for.
};

struct StaffCosts {
  std::optional<cost::Quantity> engineers;  // Number of engineers; absent: the catalogue's rule of thumb applies.
  std::optional<cost::Money> per_year;      // The salary of one engineer; absent: the catalogue's value.
  cost::Quantity on_call_share{250'000};    // The part of an on-call rotation that this scenario pays for: a quarter.
};

// Bytes a second of all clusters together. An absent value follows from the load.
struct TrafficRates {
  std::optional<double> log, clients, exporter;
  double snapshots = 0;  // Snapshots that leaders send to each follower.
  double internet = 0;   // Traffic from the first region to users on the internet.
  double mean_load{1};   // The mean load of a month, as a share of the clusters' load.
};

struct OwnDiskPrice {
  std::string type;
  cost::Money per_gib_month;
};

// The user's own price of a service. It is for one month, or for the unit in which the service is counted, such as a GiB.
struct OwnServicePrice {
  std::string name;  // The name in the price catalogue.
  cost::Money price;
};

// How the networks of different regions are connected.
enum class Interconnect : std::uint8_t { peering, transit_gateway };

struct Costs {
  cost::Purchase purchase = cost::Purchase::on_demand;
  std::string currency;     // The currency of the bill; empty: the price catalogue's currency.
  std::string priced_in{};  // The currency before `convertTo` converted the whole bill; empty if nothing was converted.
  std::vector<cost::Exchange> exchanges;
  bool kubernetes_fee = true;
  std::vector<PoolCosts> pools;  // Only pools whose machines are bought in a different way.
  std::vector<ServiceCount> services;
  std::optional<SecondaryStorageCosts> secondary_storage;
  std::optional<BackupCosts> backups;
  std::optional<LicenceCosts> licence;
  std::optional<StaffCosts> staff;
  TrafficRates traffic;
  Interconnect interconnect{};
  std::vector<OwnDiskPrice> disks{};              // They replace those of the price catalogue.
  std::vector<OwnServicePrice> service_prices{};  // They replace those of the price catalogue.
};

}  // namespace nines::scenarios
