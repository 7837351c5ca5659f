#include "sim/commands/advise/design.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/file_keys.hpp"
#include "sim/commands/advise/installation.hpp"

namespace nines::scenarios {
namespace {

std::string list_of(const std::vector<std::string>& words) {
  std::string out = "[";
  for (const std::string& word : words) {
    if (out.size() > 1) out += ", ";
    out += word;
  }
  return out + ']';
}

// The name of a zone such as "1" needs quotation marks, because it is not a number.
std::string quoted_zone(const std::string& zone) { return zone.find_first_not_of("0123456789") == std::string::npos ? '"' + zone + '"' : zone; }

std::string region_value(const Site::Region& region) {
  std::vector<std::string> zones;
  std::transform(region.zones.begin(), region.zones.end(), std::back_inserter(zones), quoted_zone);
  return "{name: " + region.name + ", zones: " + list_of(zones) + '}';
}

}  // namespace

std::size_t Site::zones() const {
  std::size_t sum = 0;
  for (const Region& region : regions) sum += region.zones.size();
  return sum;
}

std::string Site::words() const {
  const std::string standby = fallback == Fallback::hot_standby ? ", with a hot standby" : ", with a warm standby";
  const std::string there = fallback_site.empty() ? "" : " in " + fallback_site;
  if (is_own && regions.size() == 1) return regions.front().name + (there.empty() ? "" : (has_standby() ? standby : ", with backups") + there);
  if (has_small_third) return regions[0].name + ", " + regions[1].name + " and the small site " + regions[2].name;
  if (regions.size() == 1) {
    const std::size_t zones = regions.front().zones.size();
    return (zones == 1 ? "one zone" : std::to_string(zones) + " zones") + " of " + regions.front().name + (has_standby() ? standby + there : "");
  }
  std::vector<std::string> names;
  names.reserve(regions.size());
  for (const Region& region : regions) names.push_back(region.name);
  return analysis::listed(names);
}

bool is_one_machine(const Design& design) { return design.brokers == 1 && design.installation != nullptr && design.installation->shares_machines(); }

bool has_database(const Design& design) {
  const Installation* all = design.installation.get();
  return all != nullptr && all->storage && all->storage->kind == StorageKind::rdbms;
}

bool may_advise_one_broker(const Needs& needs) {
  const auto asks_for_it = [](const std::string& one) { return one == "replicas=1" || one == "copies=1" || one == "brokers=1" || one == "machines=1"; };
  return !needs.has_own_sites() || std::ranges::any_of(needs.only, asks_for_it);
}

std::string words_of(const Design& design, const Needs& needs) {
  return product_of(needs).words.brokers(static_cast<std::size_t>(design.brokers)) + " in " + design.site.words();
}

namespace {

constexpr std::array<std::string_view, 13> properties{"machines",   "replicas", "zones",   "regions", "sites",     "standby", "brokers",
                                                      "partitions", "copies",   "machine", "disk",    "disk-size", "tiered"};

std::string value_of(const Design& design, std::string_view property) {
  if (property == "zones") return std::to_string(design.site.zones());
  if (property == "regions" || property == "sites") return std::to_string(design.site.regions.size());
  if (property == "standby") return !design.site.has_standby() ? "no" : design.site.fallback == Site::Fallback::hot_standby ? "hot" : "warm";
  if (property == "machines") return design.brokers == 1 && (design.installation == nullptr || is_one_machine(design)) ? "1" : "several";
  if (property == "tiered") return design.local_retention > 0s ? "yes" : "no";
  if (property == "disk-size") return std::to_string(design.disk_gib);
  if (property == "brokers") return std::to_string(design.brokers);
  if (property == "partitions") return std::to_string(design.partitions);
  if (property == "replicas" || property == "copies") return std::to_string(design.copies);
  return property == "machine" ? design.machine : design.disk;
}

}  // namespace

bool matches(const Design& design, std::string_view property) {
  if (property == "standby=yes") return design.site.has_standby();
  const std::size_t equals = property.find('=');
  return value_of(design, property.substr(0, equals)) == property.substr(equals + 1);
}

bool is_included(const Design& design, const Needs& needs) {
  const auto fits = [&](const std::string& one) { return matches(design, one); };
  if (std::any_of(needs.without.begin(), needs.without.end(), fits)) return false;
  return std::all_of(needs.only.begin(), needs.only.end(), [&](const std::string& one) {
    const std::string_view name = std::string_view(one).substr(0, one.find('=') + 1);
    return std::any_of(needs.only.begin(), needs.only.end(), [&](const std::string& other) { return other.starts_with(name) && fits(other); });
  });
}

Result<void> check_restrictions(const Needs& needs) {
  for (const auto* restrictions : {&needs.only, &needs.without}) {
    for (const std::string& one : *restrictions) {
      const std::string name = one.substr(0, one.find('='));
      if (one.find('=') != std::string::npos && std::find(properties.begin(), properties.end(), name) != properties.end()) continue;
      return fail(Place{},
                  "--only and --without need PROPERTY=VALUE with one of zones, regions, sites, standby, brokers, partitions, replicas, machine, "
                  "machines, disk, disk-size and tiered, not '" +
                      one.substr(0, 80) + "'");
    }
  }
  return {};
}

Site occupied_site(const Design& design) {
  Site site = design.site;
  site.has_small_third = false;
  return std::cmp_less(design.brokers, site.zones()) ? pool_site(site, design.brokers) : site;
}

std::string regions_value(const Site& site) {
  std::vector<std::string> regions;
  std::transform(site.regions.begin(), site.regions.end(), std::back_inserter(regions), region_value);
  return list_of(regions);
}

std::string listed_zones_value(const Site& site) {
  std::vector<std::string> zones;
  for (const Site::Region& region : site.regions)
    for (const std::string& zone : region.zones) zones.push_back(region.name + '/' + zone);
  return list_of(zones);
}

std::string zones_value(const Site& site) {
  if (site.regions.size() == 1) return listed_zones_value(site);
  std::vector<std::string> regions;
  for (const Site::Region& region : site.regions) regions.push_back(region.name + "/*");
  return list_of(regions);
}

std::string rate_text(double per_s) {
  static constexpr std::array<std::pair<const char*, double>, 4> units{{{"/s", 1}, {"/min", 60}, {"/h", 3600}, {"/day", 86'400}}};
  for (const auto& [unit, seconds] : units) {
    const double number = per_s * seconds, whole = std::round(number);
    if (whole >= 1 && std::fabs(number - whole) < 1e-9 * whole) return std::to_string(std::llround(whole)) + unit;
  }
  return analysis::shortest(per_s) + "/s";
}

std::string percent_text(double fraction) { return analysis::shortest(std::round(fraction * 1e12) / 1e10) + '%'; }

}  // namespace nines::scenarios
