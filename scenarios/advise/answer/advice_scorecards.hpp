// The scorecards of an advice: that of its choice, and those of the alternatives.
#pragma once

#include <string>

#include "analysis/report/scorecard/views.hpp"
#include "scenarios/advise/advice.hpp"

namespace nines::scenarios {

analysis::PlaceWords place_words(const Needs& needs);

// The advice must have a choice. Its verdict is not met if the choice does not fit.
analysis::DesignVerdict verdict_of_choice(const Advice& advice);
analysis::NamedScorecard scorecard_of_choice(const Advice& advice);

// The metrics of an alternative's scorecard. Its availability is that of the search: nothing is solved again.
analysis::Metrics scorecard_metrics(const Alternative& alternative, const Needs& needs);

// "less safe than a standby: if a region is destroyed, ...". Empty if no alternative that meets the requirements is safer.
std::string choice_gives_up(const Advice& advice);
inline constexpr const char* gives_up_figure = "Trade-off";  // Of the line that says so.

}  // namespace nines::scenarios
