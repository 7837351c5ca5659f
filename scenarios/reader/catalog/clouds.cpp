#include "scenarios/reader/catalog/clouds.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace nines::scenarios {

const cost::PriceBook* find_cloud(const Catalogs& catalogs, std::string_view name) {
  const auto found = std::find_if(catalogs.prices.begin(), catalogs.prices.end(), [&](const auto& book) { return book->name == name; });
  return found == catalogs.prices.end() ? nullptr : found->get();
}

std::vector<MachineOffer> machine_offers(const Catalogs& catalogs, const cost::PriceBook& cloud, std::string_view region) {
  std::vector<MachineOffer> offers;
  for (const MachineType& machine : catalogs.machines) {
    const auto* row = cost::find_machine(cloud, machine.name, region, cost::Purchase::on_demand, cost::Reach::nearest);
    if (row == nullptr) continue;
    const auto month = cost::month_of(*row, cloud.currency);
    if (!month) continue;
    offers.push_back({machine, *month, row->region.empty() || row->region == region ? std::string() : row->region});
  }
  std::sort(offers.begin(), offers.end(), [](const MachineOffer& a, const MachineOffer& b) {
    return std::tie(a.month.micros, a.machine.name) < std::tie(b.month.micros, b.machine.name);
  });
  return offers;
}

std::vector<std::string> steady_machine_types(const cost::PriceBook& prices) {
  std::set<std::string_view> burstable;
  for (const cost::MachinePrice& row : prices.machines)
    if (row.family == "burstable") burstable.insert(row.type);
  std::vector<std::string> types = cost::machine_types(prices);
  std::erase_if(types, [&](const std::string& type) { return burstable.contains(cost::current_name(prices, type)); });
  return types;
}

}  // namespace nines::scenarios
