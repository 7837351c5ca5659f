// The metrics of several designs as one tidy table.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/sheets.hpp"

namespace nines::analysis {

// One row for each metric of each design. The column `design` is followed by the columns of a single run's CSV.
std::string csv(const std::vector<Book::Design>& designs);

}  // namespace nines::analysis
