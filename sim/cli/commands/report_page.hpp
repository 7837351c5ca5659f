// The page of nines report, also for a command that has just finished and was given -o x.html. It shows that command's own figures.
#pragma once

#include <string>
#include <vector>

#include "analysis/export/sweep_reading.hpp"
#include "analysis/report/book.hpp"
#include "sim/cli/commands/report_subject.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/compare/contest.hpp"

namespace nines::scenarios {

// The page of one subject, or of several that `designs` compares.
std::string report_page(std::vector<Reported> subjects, std::optional<Designs> designs);

// `arguments` are those of the finished command. Each function evaluates the designs that the page shows in detail, which takes about a second each.
Result<std::string> page_of_run(const Arguments& arguments, const Source& source, const analysis::Report& report);
Result<std::string> page_of_sweep(const Arguments& arguments, const analysis::SweepStream& result);  // Also of an advice.
Result<std::string> page_of_comparison(const Arguments& arguments, const std::vector<Contender>& all, const analysis::Book& book);

}  // namespace nines::scenarios
