// Metrics as columns of a table of designs: their headings, and cells that are as short as possible.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/table.hpp"
#include "analysis/stats/metric.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

// The metrics that the axes of this space trade against each other, such as the time of a failover for an axis of timers.
std::vector<std::string> metrics_of_axes(const Space& space);

// `unit` is that of the metric; empty if the rows differ in it.
analysis::Column column_heading(std::string_view name, std::string_view unit);
// The unit of a cell is left to the heading, except for times and shares. What was never seen prints as its bound: "≤ 0.3".
std::string column_cell(const analysis::Metric& metric);

std::string column_called(std::string_view name);  // Its heading inside a sentence: "failover p99", "RPO".

}  // namespace nines::scenarios
