// Other forms of a bill: metrics, a sentence, the dates of its prices, and warnings about doubtful prices.
#pragma once

#include <string>
#include <vector>

#include "analysis/stats/metric.hpp"
#include "models/cost/bill.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios {

// The metrics cost.month and cost.compute|storage|traffic|platform|staff. They are exact, or lower bounds without a value if a price is missing.
// cost.month excludes the expected cost of downtime, because that is not an expense.
analysis::Metrics metrics_of(const cost::Bill& bill);

const char* word(cost::Category category);  // The word that reports use: "machines" for compute.
// Returns "no price for r6i.large in eu-south-2, vpn in eu-south-2 and 2 more". `gaps` must not be empty.
std::string no_price_for(const std::vector<cost::Gap>& gaps);

// The parts of a sentence such as "about 652 USD a month: machines 420, traffic 144, platform 73, disks 15; no licence".
struct PriceInWords {
  std::string total;     // "652 USD", "about 652 USD" or "at least 652 USD". Excludes the cost of downtime, like cost.month.
  std::string parts;     // "machines 420, traffic 144", the largest amount first. Empty if nothing costs anything.
  std::string left_out;  // "no price for r6i.large in eu-south-2, and 2 more" or "no licence". Empty if nothing is missing.

  std::string sentence() const;  // The whole sentence, without a full stop.
};
PriceInWords in_words(const Scenario& scenario, const Priced& priced);

// Returns "prices of 2024-07-01 to 2026-07-20, confidence A to C".
std::string provenance_of(const cost::Bill& bill);
// The same without the first word. Absent if no price comes from a catalogue.
std::optional<std::string> dates_of_prices(const cost::Bill& bill);
std::string dates_for_readers(const cost::Bill& bill);  // With words in place of the grades. May be empty.

// The price sources of the bill that are more than half a year old on the day `as_of`.
std::vector<cost::Source> old_sources(const cost::Bill& bill, const cost::Date& as_of);

// One sentence for each price source and exchange rate that is more than half a year old on the day `as_of`, and for each implausible price of a
// machine that the scenario uses.
std::vector<std::string> doubts_about(const Scenario& scenario, const cost::Bill& bill, const cost::Date& as_of);

}  // namespace nines::scenarios
