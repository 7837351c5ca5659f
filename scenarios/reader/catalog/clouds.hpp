// Regions, zones and machine types of a cloud, with their capacity and price. Used to choose a deployment.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/cost/prices.hpp"
#include "scenarios/reader/catalog/catalogs.hpp"

namespace nines::scenarios {

// The price catalogue with this name: "aws", "azure", "gcp". Its `regions` are all regions of the provider, with the names of their zones. Null if
// there is no such catalogue.
const cost::PriceBook* find_cloud(const Catalogs& catalogs, std::string_view name);

struct MachineOffer {
  MachineType machine;
  cost::Money month;          // The on-demand price for 730 hours.
  std::string borrowed_from;  // If the region has no price of its own: the nearby region whose price this is.
};

// The cloud's machine types with their prices, the cheapest first; equal prices are sorted by name. Types without a price or without an entry in
// `catalogs.machines` are left out.
std::vector<MachineOffer> machine_offers(const Catalogs& catalogs, const cost::PriceBook& cloud, std::string_view region);

// The types with a price that may be proposed for brokers, by name. Burstable types are left out, because their
// CPU credits run out under a steady load.
std::vector<std::string> steady_machine_types(const cost::PriceBook& prices);

}  // namespace nines::scenarios
