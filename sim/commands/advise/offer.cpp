#include "sim/commands/advise/offer.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/advise/needs.hpp"

namespace nines::scenarios {
namespace {

struct Cloud {
  const char* name = "";
  const char* title = "";
  const char* disk = "";
  const char* distances = "";
  bool has_managed_services = true;
  const char* caveat = "";
};
// Round trips between the regions of Google and of Hetzner are estimated from their coordinates. Within a region, those of AWS are close enough.
constexpr std::array<Cloud, 4> clouds{
    {{"aws", "AWS", "gp3", "aws"},
     {"azure", "Azure", "premium-ssd-v2", "azure"},
     {"gcp", "Google Cloud", "pd-ssd", "aws"},
     {"hetzner", "Hetzner", "volume", "aws", false,
      "Hetzner's prices date from 2024 or are assumed, and Hetzner raised them in April 2026. Its failure rates are "
      "assumed to match those of the large clouds."}}};

const Cloud* cloud_named(std::string_view name) {
  const auto found = std::find_if(clouds.begin(), clouds.end(), [&](const Cloud& cloud) { return name == cloud.name; });
  return found == clouds.end() ? nullptr : &*found;
}

bool contains(const std::vector<std::string>& names, const std::string& name) { return std::find(names.begin(), names.end(), name) != names.end(); }

std::vector<std::string> zones_of(const cost::PriceBook& book, const std::string& region) {
  const cost::Region* known = cost::find_region(book, region);
  if (known == nullptr) return {"a", "b", "c"};
  return known->zones.empty() ? std::vector<std::string>{"1"} : known->zones;  // A region of a scenario needs at least one zone.
}

// Disks that survive the loss of their machine. Local ones do not, and magnetic ones are too slow for a log.
std::vector<std::string> disks_of(const cost::PriceBook& book, const std::string& region, const Catalogs& catalogs, const std::string& first) {
  std::vector<std::string> types{first};
  for (const DiskType& disk : catalogs.disks) {
    const bool is_network_disk = disk.name != "local-nvme" && disk.name != "hdd" && disk.name != "nfs" && disk.name != "memory" && disk.name != first;
    if (is_network_disk && cost::find_disk(book, disk.name, region, cost::Reach::nearest) != nullptr) types.push_back(disk.name);
  }
  return types;
}

// The name of a region decides before a city does, so that a name never leads to another cloud.
Result<std::pair<const Cloud*, std::string>> cloud_and_region(const Catalogs& catalogs, const std::string& name, const std::string& place) {
  if (!name.empty() && cloud_named(name) == nullptr)
    return fail(Place{}, "there is no cloud '" + name.substr(0, 80) + "'" + did_you_mean(name, cloud_names()));
  std::vector<const Cloud*> asked;
  for (const Cloud& cloud : clouds)
    if ((name.empty() || name == cloud.name) && find_cloud(catalogs, cloud.name) != nullptr) asked.push_back(&cloud);
  std::vector<std::string> known;
  for (const Cloud* cloud : asked) {
    const std::vector<std::string> regions = regions_of(catalogs, cloud->name);
    if (contains(regions, place)) return std::pair(cloud, place);
    known.insert(known.end(), regions.begin(), regions.end());
  }
  for (const Cloud* cloud : asked) {
    const cost::PriceBook& book = *find_cloud(catalogs, cloud->name);
    if (const cost::Region* region = region_at(book, place)) return std::pair(cloud, region->name);
    const std::vector<std::string> cities = cities_of(book);
    known.insert(known.end(), cities.begin(), cities.end());
  }
  const std::string who = name.empty() ? "no cloud has a" : std::string(cloud_named(name)->title) + " has no";
  return fail(Place{}, who + " region '" + place.substr(0, 80) + "'" + did_you_mean(place, known));
}

void add_machine(const OwnMachine& machine, Offer& offer) {
  offer.machines.push_back(machine.type);
  offer.prices.push_back(machine.month ? cost::value_of(machine.month->micros) : machine.type.cores);
}

Offer own_offer(const Premises& premises) {
  Offer offer{.cloud = "own-hardware",
              .title = "your own data centres",
              .region = premises.sites.front().name,
              .has_prices = true,
              .currency = premises.machines.front().machine.month.value_or(cost::Money{}).currency,
              .disk = "local-nvme",
              .disks = {"local-nvme"},
              .distances = "aws",
              .is_own = true};
  for (const Premises::Machine& one : premises.machines) add_machine(one.machine, offer);
  return offer;
}

// Without machines of its own, a scenario may also use others that its price catalogue rents out.
Offer scenario_offer(const Catalogs& catalogs, const Needs& needs) {
  const Start& start = needs.start.value();
  Offer offer{.cloud = needs.cloud,
              .title = "the scenario",
              .region = needs.region,
              .zones = start.zones,
              .has_prices = !start.currency.empty(),
              .disk = start.disk,
              .disks = {start.disk},
              .is_own = true};
  for (const OwnMachine& machine : start.machines) add_machine(machine, offer);
  const cost::PriceBook* book = find_cloud(catalogs, needs.cloud);
  if (book == nullptr || start.machines.size() > 1 || start.machines.front().month) return offer;
  const std::vector<MachineOffer> rented = machine_offers(catalogs, *book, needs.region);
  if (std::none_of(rented.begin(), rented.end(), [&](const MachineOffer& one) { return one.machine.name == offer.machines.front().name; }))
    return offer;
  std::vector<std::string> types = steady_machine_types(*book);
  types.push_back(offer.machines.front().name);
  offer.machines.clear();
  offer.prices.clear();
  for (const MachineOffer& one : rented)
    if (contains(types, one.machine.name)) add_machine({one.machine, one.month}, offer);
  return offer;
}

}  // namespace

std::optional<double> price_of_disk(const Offer& offer, const std::string& type, int gib) {
  const auto row = std::ranges::find(offer.disk_prices, type, &cost::DiskPrice::type);
  if (row == offer.disk_prices.end()) return std::nullopt;
  if (row->tiers.empty()) return gib * cost::value_of(row->per_gib_month);
  const auto tier = std::ranges::lower_bound(row->tiers, gib, {}, &cost::DiskPrice::Tier::gib);
  return tier == row->tiers.end() ? std::nullopt : std::optional(cost::value_of(tier->per_month));
}

bool is_arm(const std::string& machine_type) { return has_arm_processors(machine_type); }

std::vector<std::string> cloud_names() {
  std::vector<std::string> names;
  names.reserve(clouds.size());
  for (const Cloud& cloud : clouds) names.emplace_back(cloud.name);
  return names;
}

std::string cloud_title(const std::string& cloud) { return cloud_named(cloud) == nullptr ? "" : cloud_named(cloud)->title; }

std::vector<std::string> regions_of(const Catalogs& catalogs, const std::string& cloud) {
  const cost::PriceBook* book = cloud_named(cloud) == nullptr ? nullptr : find_cloud(catalogs, cloud);
  return book == nullptr ? std::vector<std::string>{} : cost::regions(*book);
}

Result<Offer> offer_of(const Catalogs& catalogs, const std::string& wanted, const std::string& place) {
  const auto found = cloud_and_region(catalogs, wanted, place);
  if (!found) return fail(found.error());
  const auto& [cloud, region] = *found;
  const std::string name = cloud->name;
  const cost::PriceBook& book = *find_cloud(catalogs, name);
  Offer offer{.cloud = name,
              .title = cloud->title,
              .region = region,
              .zones = zones_of(book, region),
              .currency = book.currency,
              .disk = cloud->disk,
              .distances = cloud->distances,
              .has_managed_services = cloud->has_managed_services,
              .caveat = cloud->caveat};
  if (const cost::Region* known = cost::find_region(book, region)) offer.city = known->city;
  offer.disks = disks_of(book, region, catalogs, offer.disk);
  for (const std::string& disk : offer.disks)
    if (const cost::DiskPrice* price = cost::find_disk(book, disk, region, cost::Reach::nearest)) offer.disk_prices.push_back(*price);
  std::vector<MachineOffer> here, elsewhere;  // Types with a price from another region may not be sold in this one.
  const std::vector<std::string> sold = steady_machine_types(book);
  for (MachineOffer& machine : machine_offers(catalogs, book, region))
    if (contains(sold, machine.machine.name)) (machine.borrowed_from.empty() ? here : elsewhere).push_back(std::move(machine));
  for (const MachineOffer& machine : here.empty() ? elsewhere : here) add_machine({machine.machine, machine.month}, offer);
  offer.has_prices = !offer.machines.empty();
  if (offer.has_prices) return offer;
  for (const MachineType& type : catalogs.machines)
    if (contains(sold, type.name)) add_machine({type}, offer);
  return offer;
}

Result<Offer> offer_of(const Catalogs& catalogs, const Needs& needs) {
  if (auto checked = check_premises(needs.premises); !checked) return fail(std::move(checked.error()));
  if (needs.has_own_sites() && (!needs.cloud.empty() || !needs.region.empty() || !needs.regions.empty() || !needs.business.data_in.empty()))
    return fail(Place{}, "'sites' describes your own data centres, so leave out cloud, region, regions and data-in");
  auto offer = needs.has_own_sites()                           ? own_offer(needs.premises)
               : needs.start && !needs.start->machines.empty() ? scenario_offer(catalogs, needs)
                                                               : offer_of(catalogs, needs.cloud, needs.region);
  if (!offer) return offer;
  if (needs.start && !needs.start->currency.empty()) offer->currency = needs.start->currency;
  const std::string of_budget = needs.budget ? needs.budget->currency : "";
  const std::string of_downtime = needs.business.downtime_cost && !needs.start ? needs.business.downtime_cost->currency : "";
  std::string currency = offer->currency;
  for (const std::string& wanted : {of_downtime, of_budget, needs.business.currency})  // The last one decides.
    if (!wanted.empty()) currency = wanted;
  if (!of_budget.empty() && of_budget != currency) return fail(Place{}, "the budget is in " + of_budget + ", but --currency is " + currency);
  std::vector<std::string> known{"EUR"};
  for (const cost::Exchange& rate : catalogs.rates) known.push_back(rate.to);
  for (const std::string& used : {currency, of_downtime.empty() ? currency : of_downtime})
    if (!contains(known, used) && (used != offer->currency || needs.has_own_sites()))
      return fail(Place{}, fmt::format("no exchange rate is known for {:.20}. The known currencies are {}", used, fmt::join(known, ", ")));
  offer->currency = currency;
  return offer;
}

}  // namespace nines::scenarios
