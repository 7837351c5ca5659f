// The first lines of a decision paper: the answers to what those who sign it ask about the best option.
#pragma once

#include <vector>

#include "analysis/report/scorecard/scorecard.hpp"
#include "sim/commands/report/paper.hpp"

namespace nines::scenarios {

inline constexpr const char* paper_year_label = "Annual cost";

// `figures` and `card` are those of the option. An answer that is not known has no line.
std::vector<Paper::Line> answer_lines(const PaperOption& option, const analysis::ClusterFigures& figures, const analysis::Scorecard& card);

}  // namespace nines::scenarios
