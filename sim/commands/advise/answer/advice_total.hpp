// The business case in an advice: the yearly totals of its options. Without a cost of downtime, there is none.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// The advice must have a choice.
bool has_totals(const Advice& advice);
std::vector<analysis::AnswerLine> total_lines(const Advice& advice);  // The total of the choice, and where the choice changes.
analysis::Cell total_cell(const Candidate& design, const Advice& advice);
analysis::Table totals_sheet(const Advice& advice);  // The choice comes first. Its key is "totals".

}  // namespace nines::scenarios
