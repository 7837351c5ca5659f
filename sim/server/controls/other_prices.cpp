#include "sim/server/controls/other_prices.hpp"

#include <algorithm>
#include <tuple>

#include "models/cost/great_circle.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "sim/commands/advise/offer.hpp"

namespace nines::scenarios::serve {
namespace {

// The nearest region of the cloud that is still free and has enough zones. Own hardware has numbered sites.
std::string counterpart_of(const std::string& name, const Scenario& scenario, const cost::PriceBook& cloud,
                           const PriceMove& move) {
  if (cloud.regions.empty()) return "site-" + std::to_string(move.regions.size() + 1);
  const cost::Region* from = scenario.prices ? region_at(*scenario.prices, name) : nullptr;
  if (from == nullptr) from = &cloud.regions.front();
  return std::ranges::min(cloud.regions, {},
                          [&](const cost::Region& one) {
                            const auto uses = std::ranges::count(
                                move.regions, one.name, &std::pair<std::string, std::string>::second);
                            return std::tuple(uses, one.zones.size() < 3, cost::great_circle_km(*from, one));
                          })
      .name;
}

// The smallest one that is large enough, or else the largest. Not every release supports Arm.
std::string machine_like(const MachineType& old, const std::vector<MachineType>& offered) {
  return std::ranges::min(offered, {},
                          [&](const MachineType& one) {
                            const bool is_smaller =
                                one.cores < old.cores || one.memory_bytes < old.memory_bytes;
                            return std::tuple(is_arm(one.name), is_smaller,
                                              is_smaller ? -one.cores : one.cores, one.memory_bytes);
                          })
      .name;
}

Offer offer_in(const cost::PriceBook& prices, const std::string& region, const Catalogs& catalogs) {
  Offer own{.disk = "local-nvme", .is_own = true};
  for (const MachineType& type : catalogs.machines)
    if (cost::find_hardware(prices, type.name, region) != nullptr) own.machines.push_back(type);
  return offer_of(catalogs, prices.name, region).value_or(own);
}

}  // namespace

PriceMove move_to_prices(const std::string& name, const Source& source) {
  const Scenario& scenario = source.scenario();
  const Catalogs& catalogs = source.catalogs();
  PriceMove alone{.settings = {{"catalogs.prices", tree::scalar(name, {}).written()}}}, move = alone;
  const auto prices = std::ranges::find(catalogs.prices, name, &cost::PriceBook::name);
  if (prices == catalogs.prices.end() || name == scenario.catalogs.prices) return alone;
  for (const Region& region : scenario.topology.regions)
    move.regions.emplace_back(region.name, counterpart_of(region.name, scenario, **prices, move));
  const Offer offer = offer_in(**prices, move.regions.front().second, catalogs);
  if (offer.machines.empty()) return alone;
  for (const NodePool& pool : scenario.topology.pools) {
    const std::string path = "topology.nodePools." + pool.name;
    move.settings.push_back({path + ".type", machine_like(pool.machine, offer.machines)});
    move.settings.push_back({path + ".disk.type", offer.disk});
    move.removed.push_back(path + ".price");
  }
  if (offer.is_own != has_own_sites(scenario))
    move.settings.push_back({"catalogs.faults", offer.is_own ? "on-prem" : "public-cloud"});
  if (!offer.is_own) move.settings.push_back({"catalogs.distances", offer.distances});
  move.removed.insert(move.removed.end(),
                      {"costs.services", "costs.servicePrices", "costs.disks", "costs.secondaryStorage.type",
                       "costs.secondaryStorage.disk.type", "operations.recoveryRegion"});
  move.note = "Regions, machines and disks are replaced by similar ones of " + name +
              ". Managed services, custom prices and the region of the backups are not carried over.";
  return move;
}

}  // namespace nines::scenarios::serve
