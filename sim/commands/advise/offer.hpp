// What a cloud sells in one region, or what a company can get at its own sites: the machines, disks and zones that a design can use.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "models/cost/prices.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Offer {
  std::string cloud{};                         // "aws". The price catalogue of the cloud has the same name.
  std::string title{};                         // "AWS"
  std::string region{};                        // "eu-central-1"
  std::vector<std::string> zones{};            // All zones of the region; a single one if the provider has no separate zones.
  std::vector<MachineType> machines{};         // All types of the cloud if there are no prices.
  bool has_prices = false;                     // Prices are known, for this region or for the nearest one that has any.
  std::string currency{};                      // The currency of the prices.
  std::string disk{};                          // The cloud's default network disk.
  std::vector<std::string> disks{};            // All network disks that have a price in the region; the default one is first.
  std::string distances{};                     // The name of the catalogue of round-trip times.
  bool is_own{};                               // It is not one of the clouds: `cloud` names another price catalogue, or "none".
  std::vector<double> prices{};                // Of each machine for a month, only to compare them. Where a price is unknown, these are their cores.
  std::string city{};                          // Of the region; may be empty.
  bool has_managed_services{};                 // The cloud sells Kubernetes, PostgreSQL and NAT gateways.
  std::string caveat{};                        // What every advice for this cloud must say; usually empty.
  std::vector<cost::DiskPrice> disk_prices{};  // Of `disks`. Empty for own sites.
};

// The price of one disk for a month, to compare it like Offer::prices. Absent if the type has no price at this size.
std::optional<double> price_of_disk(const Offer& offer, const std::string& type, int gib);

struct Needs;

bool is_arm(const std::string& machine_type);  // Recognises the Arm types of AWS, Azure and Google.

std::vector<std::string> cloud_names();                                                   // "aws", "azure", ...
std::string cloud_title(const std::string& cloud);                                        // "Azure". Empty for an unknown cloud.
std::vector<std::string> regions_of(const Catalogs& catalogs, const std::string& cloud);  // Sorted. Empty for an unknown cloud.

// An unknown cloud or region is an error that suggests the nearest name. A region may be named by its city. If `cloud` is empty, the
// first cloud that has the region is used.
Result<Offer> offer_of(const Catalogs& catalogs, const std::string& cloud, const std::string& region);
// The offer of the cloud, of the own sites or of the scenario that the requirements name, in their currency.
Result<Offer> offer_of(const Catalogs& catalogs, const Needs& needs);

}  // namespace nines::scenarios
