// The table on the first page of a paper.
#pragma once

#include <string>
#include <vector>

#include "scenarios/report/paper.hpp"

namespace nines::scenarios {

struct KeyedRow {
  std::string key;  // That of a row of the scorecard, or "design", "total" or "by_hand".
  Paper::Row row;
  double per_year = 0;  // Of a loss, for the first option.
};

// At most eight rows in which the options differ, those first that matter most to a decision. A single option gets the first eight.
std::vector<Paper::Row> main_differences(const std::vector<KeyedRow>& all);

}  // namespace nines::scenarios
