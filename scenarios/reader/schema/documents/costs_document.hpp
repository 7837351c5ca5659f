// The section `costs:` as a scenario writes it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/catalog/prices_document.hpp"
#include "scenarios/reader/schema/costs.hpp"
#include "scenarios/reader/text/money.hpp"

namespace nines::scenarios {

struct ExchangeDocument {
  Written<std::string> name;
  Written<std::int64_t> rate;
  Written<cost::Date> date;
  Written<std::string> source;
};
struct PoolCostsDocument {
  Written<std::string> name;
  Written<cost::Purchase> purchase;
};
struct PricedDiskDocument {
  Written<std::string> type;
  Written<std::int64_t> size;
  Written<double> iops, throughput;
};
struct SecondaryStorageDocument {
  Written<int> nodes, replicas;
  Written<std::string> type;
  PricedDiskDocument disk;
};
struct BackupsDocument {
  Written<std::int64_t> size;
  Written<int> kept;
  Written<double> requests;
};
struct StaffDocument {
  Written<bool> off;
  Written<std::int64_t> engineers;
  Written<MoneyPer> salary;
  Written<double> on_call_share;
};
struct TrafficDocument {
  Written<double> log, clients, exporter, snapshots, internet;
  Written<double> mean_load{};
};
struct OwnDiskPriceDocument {
  Written<std::string> name;
  Written<cost::Money> per_gib;
};
struct OwnServicePriceDocument {
  Written<std::string> name;
  Written<cost::Money> price;
};

struct CostsDocument {
  Written<cost::Purchase> purchase;
  Written<std::string> currency, convert_to;
  std::vector<ExchangeDocument> exchange;
  Written<bool> kubernetes_fee;
  std::vector<PoolCostsDocument> pools;
  std::vector<CountDocument> services;
  std::optional<SecondaryStorageDocument> secondary_storage;
  std::optional<BackupsDocument> backups;
  Written<MoneyPer> licence;
  std::optional<StaffDocument> staff;
  TrafficDocument traffic;
  Written<Interconnect> interconnect{};
  std::vector<OwnDiskPriceDocument> disks{};
  std::vector<OwnServicePriceDocument> service_prices{};
};
template <>
struct Table<CostsDocument> {
  static const char* name();
  static Fields<CostsDocument> fields();
};

}  // namespace nines::scenarios
