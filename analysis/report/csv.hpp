// The metrics of several designs as one tidy table.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"

namespace nines::analysis {

inline constexpr const char* csv_columns_of_metrics = "metric,value,low,high,unit,method,band_low,band_high\n";
std::string csv_row(const Metric& metric);  // It ends with a line break.

// One row for each metric of each design. The column `design` is followed by the columns of a single run's CSV.
std::string csv(const std::vector<DesignFigures>& designs);

}  // namespace nines::analysis
