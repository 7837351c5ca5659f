// Prints a report as JSON lines (--format jsonl): one line for each metric, then one for each expectation.
#pragma once

#include <string>

#include "analysis/report/report.hpp"

namespace nines::scenarios {

std::string json_lines(const analysis::Report& report);

}  // namespace nines::scenarios
