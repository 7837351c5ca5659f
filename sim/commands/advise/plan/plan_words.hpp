// The plan for three years, and the next step of any advice, in words. A line without words does not apply.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

std::string growth_said(const Needs& needs);  // ", growing 40 % per year"; empty without growth.
// "The load is 300,000 instances a day now, and 480,000 after a year (60 % growth)." Empty without growth.
std::string grown_load_said(const Needs& needs);
analysis::AnswerLine next_step_line(const Advice& advice);
analysis::AnswerLine yearly_bills_line(const Advice& advice);
std::vector<analysis::AnswerLine> year_lines(const Advice& advice);
std::vector<std::string> plan_warnings(const Advice& advice);
analysis::Table plan_sheet(const Advice& advice);

}  // namespace nines::scenarios
