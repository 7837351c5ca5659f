// Compares several answers in one report: nines, throughput, latency, price, and the cost of each avoided minute of downtime.
#pragma once

#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/compare/side.hpp"

namespace nines::scenarios {

// Each answer gets a row, in the given order; a scenario with several clusters gets a row for each cluster. An avoided minute gets a price only if
// every answer has a downtime and a bill, all bills are in one currency, and the difference in downtime is statistically significant.
analysis::Book comparison(const std::vector<Side>& answers);

}  // namespace nines::scenarios
