// Calculates the monthly bill of a scenario: derives quantities from its machines, disks, zones and load, and takes the prices from the price
// catalogue.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "models/cost/bill.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Priced {
  cost::Bill bill;
  std::vector<std::string> notes;     // Sentences about omitted items, assumptions, and prices taken from another region.
  std::vector<std::string> missing;   // Items without a price: "r6i.large in eu-south-2". If there are any, the total is a lower bound.
  bool approximate = false;           // Some price is taken from another region.
  std::vector<std::string> borrowed;  // Those notes that are about prices taken from another region.
  std::vector<std::string> left_out;  // Items that the scenario does not specify: "staff", "licences".
  // What replication between zones and regions costs a month, in millionths of the bill's currency.
  std::int64_t replication_micros{};
  // What gzip would save of it at the assumed ratio. 0 unless replication is a large part of the bill and the brokers can compress it.
  std::int64_t compression_saves_micros{};
};

// `down` is the share of time that is downtime. It determines the expected cost of downtime; if it is absent, the bill omits that cost. A missing
// price only affects its own item. Errors point to places in the scenario: no price catalogue, a misspelt machine, disk, region or service, or a
// currency without an exchange rate.
Result<Priced> bill_of(const Scenario& scenario, std::optional<double> down = {});

// The items that a bill leaves out, although the bill of a rival has them. Such a bill wins no comparison.
std::vector<std::string> unbilled_items(const Priced& own, const Priced& rival);

}  // namespace nines::scenarios
