// The table with which a sweep answers: one row for each design, with its axes and its scorecard.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/table.hpp"
#include "models/base/result.hpp"
#include "sim/commands/sweep/overview.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

struct TableChoice {
  enum class Rows : std::uint8_t { relevant, all };
  std::vector<std::string> metrics{};  // Names of metrics, or of sections such as "failover". Empty: the scorecard.
  std::string sort{};                  // A metric (the best first) or an axis, followed by ":asc" or ":desc" if need be. Empty: the cheapest first.
  Rows rows = Rows::relevant;
};

bool is_metric_section(std::string_view name);

// Fails if a name is not known. The error has no place.
Result<void> check(const TableChoice& choice, const Space& space);

// Reads all rows once. `overview` must be finished, and `choice` must have passed check().
analysis::Table design_table(const Space& space, const Overview& overview, const EachRow& rows, const TableChoice& choice);

}  // namespace nines::scenarios
