#include "sim/commands/advise/locations.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/catalog/product.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_useful_zones = 3;  // More are only useful if they are asked for.

enum class RegionUse : std::uint8_t { brokers, backups };  // Backups need no zones.

// The regions that a cluster may use besides its home, the nearest first.
std::vector<const cost::Region*> other_regions(const Needs& needs, const cost::PriceBook& book, const cost::Region& home, RegionUse use = RegionUse::brokers) {
  std::vector<const cost::Region*> all;
  for (const cost::Region* region : cost::regions_around(book, home.name)) {
    const bool is_named = std::find(needs.regions.begin(), needs.regions.end(), region->name) != needs.regions.end();
    const bool is_near = needs.business.data_in.empty() ? region->continent == home.continent : lies_in(*region, needs.business.data_in);
    if (needs.regions.empty() ? is_near && (use == RegionUse::backups || !region->zones.empty()) : is_named) all.push_back(region);
  }
  return all;
}

Site::Region region_of(const cost::Region& region, std::size_t zones) {
  std::vector<std::string> names = region.zones;
  if (names.empty()) names = {"1"};
  names.resize(std::min(zones, names.size()));
  return {region.name, std::move(names)};
}

std::string too_few_zones(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  const std::string there = offer.zones.size() == 1 ? "one zone" : std::to_string(offer.zones.size()) + " zones";
  const cost::PriceBook* cloud = find_cloud(catalogs, offer.cloud);
  const cost::Region* near = cloud == nullptr ? nullptr : cost::nearest_region(*cloud, offer.region, static_cast<std::size_t>(needs.least_zones()));
  return offer.region + " has " + there + ", and " + std::to_string(needs.least_zones()) + " are needed. " +
         (near == nullptr ? std::string() : "The nearest region that has them is " + near->name + ". ") + "With --zones " +
         std::to_string(offer.zones.size()) + ", you accept that the loss of a zone may stop the cluster";
}

// A hot standby is only weighed where it can help, and where the product has one.
std::vector<Site::Fallback> standbys_for(const Needs& needs, const Catalogs& catalogs) {
  std::vector<Site::Fallback> all{Site::Fallback::warm_standby};
  if (needs.plans_recovery() && !catalogs.profile(needs.profile)->support.hot_standby.empty()) all.push_back(Site::Fallback::hot_standby);
  return all;
}

// The nearest region for the backups that the cluster does not run in; empty if there is none. One with zones comes first.
std::string region_for_backups(const Site& site, Needs needs, const cost::PriceBook& book, const cost::Region& home) {
  if (site.regions.size() > 1) needs.regions.clear();
  for (const RegionUse use : {RegionUse::brokers, RegionUse::backups})
    for (const cost::Region* region : other_regions(needs, book, home, use))
      if (std::ranges::find(site.regions, region->name, &Site::Region::name) == site.regions.end()) return region->name;
  return {};
}

std::vector<Site> cloud_sites(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  const std::vector<std::string>& at_home = needs.start ? needs.start->zones : offer.zones;
  std::vector<Site> sites;
  for (std::size_t zones = 1; zones <= at_home.size(); ++zones)
    if (zones <= most_useful_zones || zones == static_cast<std::size_t>(needs.least_zones()))
      sites.push_back({.regions = {{offer.region, {at_home.begin(), at_home.begin() + static_cast<std::ptrdiff_t>(zones)}}}});
  if (needs.start) return sites;  // Its other parts may depend on its region.
  const cost::PriceBook* book = find_cloud(catalogs, offer.cloud);
  const cost::Region* home = book == nullptr ? nullptr : cost::find_region(*book, offer.region);
  if (home == nullptr) return sites;
  const std::vector<const cost::Region*> others = other_regions(needs, *book, *home);
  if (needs.plans_recovery() && !other_regions(needs, *book, *home, RegionUse::backups).empty())
    for (Site site : std::vector(sites))
      for (const Site::Fallback standby : standbys_for(needs, catalogs)) {
        site.fallback = standby;
        if (is_site_allowed(site, needs)) sites.push_back(site);
      }
  if (const bool has_failover = product_of(needs).has_region_failover; !others.empty() && (has_failover || needs.plans_recovery()))
    sites.push_back({.regions = {region_of(*home, most_useful_zones), region_of(*others.front(), most_useful_zones)}, .has_failover = has_failover});
  if (others.size() >= 2) sites.push_back({.regions = {region_of(*home, 1), region_of(*others[0], 1), region_of(*others[1], 1)}});
  for (Site& site : sites) {
    site.fallback_site = region_for_backups(site, needs, *book, *home);
    const bool has_no_other = !needs.business.data_in.empty() || site.regions.size() == book->regions.size();
    if (site.fallback_site.empty() && has_no_other) site.fallback = Site::Fallback::local_backups;
  }
  return sites;
}

// One site with backups, a standby at the second, both sites with a failover, and all three.
std::vector<Site> own_sites(const Needs& needs, const Catalogs& catalogs) {
  using enum Site::Fallback;
  const std::vector<Premises::DataCentre>& centres = needs.premises.sites;
  std::vector<Site::Region> regions;
  for (const Premises::DataCentre& centre : centres) {
    Site::Region& region = regions.emplace_back(Site::Region{centre.name, {}});
    for (int hall = 1; hall <= (centre.is_small ? 1 : centre.halls); ++hall) region.zones.push_back(fmt::format("hall-{}", hall));
  }
  if (regions.size() == 1) return {{.regions = regions, .fallback = local_backups, .is_own = true}};
  std::vector<Site> sites;
  std::vector<Site::Fallback> fallbacks = standbys_for(needs, catalogs);
  fallbacks.insert(fallbacks.begin(), backups);
  for (const Site::Fallback fallback : fallbacks)
    sites.push_back({.regions = {regions[0]}, .fallback = fallback, .fallback_site = regions[1].name, .is_own = true});
  if (const bool has_failover = product_of(needs).has_region_failover; has_failover || needs.plans_recovery())
    sites.push_back({.regions = {regions[0], regions[1]}, .fallback = local_backups, .is_own = true, .has_failover = has_failover});
  if (regions.size() > 2)
    sites.push_back({.regions = regions, .fallback = local_backups, .is_own = true, .has_small_third = centres.back().is_small});
  return sites;
}

// With a cost of downtime, more zones than the scenario names may pay.
void add_zones_of_cloud(const Offer& offer, Start& start) {
  if (start.keeps != Start::Keeps::nothing || start.has_racks) return;
  for (const std::string& zone : offer.zones) {
    if (start.zones.size() >= most_useful_zones || std::ranges::find(start.zones, zone) != start.zones.end()) continue;
    start.zones.push_back(zone);
    ++start.added_zones;
  }
}

Result<void> settle_area(Needs& needs, const Offer& offer, const cost::PriceBook& book) {
  std::string& area = needs.business.data_in;
  if (area.empty()) return {};
  const auto named = area_named(area);
  if (!named) return fail(Place{}, fmt::format("no cloud has a region in '{:.80}'. --data-in must be eu, or a country such as germany or CH", area));
  area = *named;
  std::vector<std::string> used = needs.regions, inside;
  used.push_back(offer.region);
  for (const cost::Region& region : book.regions)
    if (lies_in(region, area)) inside.push_back(region.name);
  for (const std::string& name : used)
    if (std::find(inside.begin(), inside.end(), name) == inside.end())
      return fail(Place{}, fmt::format("{} is not in {}, where {} has {}", name, area, offer.title,
                                       inside.empty() ? "no region" : fmt::format("{}", fmt::join(inside, ", "))));
  if (inside.size() == 1 && (needs.lost_data || needs.recovery))
    return fail(Place{}, fmt::format("{} has only one region in {}, so the loss of that region destroys all data. Leave out --rpo and --rto, or "
                                     "choose another cloud",
                                     offer.title, area));
  return {};
}

}  // namespace

bool is_site_allowed(const Site& site, const Needs& needs) {
  if (site.zones() < static_cast<std::size_t>(needs.least_zones()) || !site.unsupported.empty()) return false;
  return site.regions.size() == 1 || needs.start || needs.allows_more_regions();
}

std::string strategy_words(const Site& site) {
  if (site.regions.size() == 1 && site.has_standby()) return site_words(site);
  if (site.regions.size() == 1) return site.fallback == Site::Fallback::local_backups ? "local backups" : "backups elsewhere";
  return site.has_small_third ? site_words(site) : std::string(site.regions.size() == 2 ? "two" : "three") + (site.is_own ? " sites" : " regions");
}

std::string site_words(const Site& site) {
  if (site.has_small_third) return "two sites and a small third";
  if (site.is_own && site.regions.size() > 1)
    return site.fails_over() ? "two sites with a failover" : site.regions.size() == 2 ? "two sites" : "three sites";
  if (site.has_standby()) return site.fallback == Site::Fallback::hot_standby ? "a hot standby" : "a warm standby";
  if (site.is_own) return "one site with backups";
  if (site.regions.size() > 1) return std::to_string(site.regions.size()) + " regions";
  return site.zones() == 1 ? "one zone" : std::to_string(site.zones()) + " zones";
}

Site own_site(const Start& start) {
  Site site;
  for (const std::string& zone : start.occupied) {
    const std::string name = zone.substr(0, zone.find('/'));
    const auto known = std::find_if(site.regions.begin(), site.regions.end(), [&](const Site::Region& region) { return region.name == name; });
    (known == site.regions.end() ? site.regions.emplace_back(Site::Region{name, {}}) : *known).zones.push_back(zone.substr(name.size() + 1));
  }
  return site;
}

std::vector<Site> sites_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  if (needs.start && needs.start->keeps != Start::Keeps::nothing) return {own_site(*needs.start)};
  return needs.has_own_sites() ? own_sites(needs, catalogs) : cloud_sites(needs, offer, catalogs);
}

Result<void> settle_places(Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  if (needs.premises.sites.size() == 1 && (needs.lost_data || needs.recovery))
    return fail(Place{}, "the loss of your only site destroys all data. Add a second site, or leave out rpo and rto");
  const cost::PriceBook* book = find_cloud(catalogs, offer.cloud);
  if (offer.is_own || book == nullptr) return {};
  if (needs.region != offer.region) needs.business.is_named_by_city = true;
  needs.cloud = offer.cloud;
  needs.region = offer.region;
  if (needs.start && needs.business.downtime_cost) add_zones_of_cloud(offer, *needs.start);
  const std::vector<std::string> known = regions_of(catalogs, offer.cloud);
  for (std::string& name : needs.regions) {
    if (const cost::Region* region = region_at(*book, name)) name = region->name;
    if (std::find(known.begin(), known.end(), name) == known.end())
      return fail(Place{}, offer.title + " has no region '" + name.substr(0, 80) + "'" + did_you_mean(name, known));
  }
  if (auto settled = settle_area(needs, offer, *book); !settled) return settled;
  const auto zones = static_cast<std::size_t>(needs.least_zones());
  if (zones <= offer.zones.size() || needs.start) return {};
  // Three regions are three zones too. They are the only way in a cloud whose regions have one zone each.
  const cost::Region* home = cost::find_region(*book, offer.region);
  if (home != nullptr && needs.regions.empty() && cost::nearest_region(*book, offer.region, zones) == nullptr)
    for (const cost::Region* other : other_regions(needs, *book, *home)) needs.regions.push_back(other->name);
  if (zones <= most_useful_zones && needs.regions.size() >= 2) return {};
  return fail(Place{}, too_few_zones(needs, offer, catalogs));
}

}  // namespace nines::scenarios
