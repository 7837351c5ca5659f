// The places at which `nines advise` tries to put a cluster: zones and regions of a cloud, or a company's own sites.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/commands/advise/design.hpp"

namespace nines::scenarios {

// Replaces the cities in Needs::regions by the names of their regions. Fails if a region is unknown, lies outside the area in which data must stay,
// or has too few zones, and if no place is left for the backups that the requirements need.
Result<void> settle_places(Needs& needs, const Offer& offer, const Catalogs& catalogs);

std::vector<Site> sites_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs);

// Whether the requirements on zones and regions allow the site, and the release supports it.
bool is_site_allowed(const Site& site, const Needs& needs);

// Whether the advice shows the site among the ways to meet an RTO or an RPO.
inline bool is_strategy(const Site& site, const Needs& needs) {
  return needs.plans_recovery() && std::cmp_greater_equal(site.zones(), needs.least_zones());
}

// How the site protects against the loss of a region: "backups elsewhere", "a warm standby", "two regions".
std::string strategy_words(const Site& site);

std::string site_words(const Site& site);  // Without any names: "3 zones", "two sites with a failover".

Site own_site(const Start& start);  // The zones in which the cluster to improve runs.

}  // namespace nines::scenarios
