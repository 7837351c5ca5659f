#include "sim/server/controls/assumed_prices.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios::serve {
namespace {

struct AssumedPrice {
  std::string words{};
  std::vector<std::string> keys{};
};

// Without keys if a scenario cannot give its own price for the item.
AssumedPrice own_price_for(const cost::Item& item, const Scenario& scenario) {
  if (std::ranges::count(scenario.costs.services, item.product, &ServiceCount::name) > 0)
    return {item.product == "load-balancer" ? "load balancers" : item.product,
            {"costs.servicePrices." + item.product + ".price"}};
  AssumedPrice found;
  for (const NodePool& pool : scenario.topology.pools) {
    if (pool.disk.type == item.product)
      return {pool.disk.type + " disks", {"costs.disks." + item.product + ".perGiB"}};
    if (pool.type != item.product || pool.month) continue;
    found.words = "the machine " + pool.type;
    found.keys.push_back("topology.nodePools." + pool.name + ".price");
  }
  return found;
}

}  // namespace

repair::Assumptions large_assumed_prices(const Scenario& scenario) {
  constexpr double large = 0.1;
  const Result<Priced> priced = scenario.prices ? bill_of(scenario) : Priced{};
  if (!priced) return {};
  double total = 0;
  std::map<std::string, std::pair<AssumedPrice, double>> by_product;
  for (const cost::Item& item : priced->bill.items) {
    total += cost::value_of(item.amount.micros);
    // The catalogues mark an assumption in the title of its source. Its confidence is also that of hearsay.
    if (!item.source.title.starts_with("assumption") || item.product.empty()) continue;
    auto& [price, amount] = by_product[item.product];
    price = own_price_for(item, scenario);
    amount += cost::value_of(item.amount.micros);
  }
  repair::Assumptions all;
  for (const auto& entry : by_product) {
    const auto& [price, amount] = entry.second;
    if (price.keys.empty() || amount <= large * total) continue;
    all.words.push_back(
        fmt::format("the price of {} ({:.0f} % of the bill)", price.words, 100 * amount / total));
    all.keys.insert(all.keys.end(), price.keys.begin(), price.keys.end());
  }
  // A price that the user has given keeps its field.
  for (const OwnServicePrice& own : scenario.costs.service_prices)
    all.keys.push_back("costs.servicePrices." + own.name + ".price");
  for (const OwnDiskPrice& own : scenario.costs.disks)
    all.keys.push_back("costs.disks." + own.type + ".perGiB");
  return all;
}

}  // namespace nines::scenarios::serve
