// The scorecards of an advice: that of its choice, and those of the alternatives.
#pragma once

#include <string>

#include "analysis/report/scorecard/views.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

analysis::PlaceWords place_words(const Needs& needs);

// An advice always has requirements, even if none is a line under `expect:`.
analysis::DesignVerdict as_required(analysis::DesignVerdict verdict);

// The advice must have a choice. Its verdict is not met if the choice does not fit.
analysis::DesignVerdict verdict_of_choice(const Advice& advice);
analysis::NamedScorecard scorecard_of_choice(const Advice& advice);

// The metrics of the scorecard of a design other than the choice. Its availability is that of the search: nothing is solved again.
analysis::Metrics scorecard_metrics(const Candidate& design, const Needs& needs);

// The scorecards of the choice and of the other designs that the advice names, side by side. Its key is "options".
analysis::Table options_sheet(const Advice& advice);

// "less safe than 'a standby'. If a region is destroyed, ...". Empty if no alternative that meets the requirements is safer.
std::string choice_gives_up(const Advice& advice);
inline constexpr const char* gives_up_figure = "Trade-off";  // Of the line that says so.

// Such an option gets a row before others do: another platform, a rival that a sentence names, or one machine.
inline bool is_asked_about(const Alternative& one) {
  return one.is_named || one.kind != Alternative::Kind::location || matches(one.candidate.design, "machines=1");
}

// A sentence if the design misses nothing but the three zones that the advice assumes unasked. Otherwise empty.
std::string layout_departure_said(const Candidate& design, const Needs& needs);
analysis::DesignVerdict without_misses(analysis::DesignVerdict verdict);

// Whether the search has looked for a single machine in vain.
bool lacks_one_machine(const Advice& advice);
inline constexpr const char* no_single_machine = "No machine type in this search is large enough to run everything on one machine.";
// Sentences on the design's throughput and on the load that it must sustain.
std::string throughput_of_choice_said(const Advice& advice, analysis::ClusterFigures figures);
std::string needed_said(const Needs& needs);        // "peaks of 24/s (36.9/s including the safety margin)"
std::string must_sustain_said(const Needs& needs);  // The same as a sentence, without its full stop.
// The failure that loses the most data, and the one that fails the most requests. Empty if there is none.
std::string worst_failure_said(const analysis::Scorecard& card);

std::vector<const Alternative*> others_by_price(const Advice& advice);  // All alternatives but the choice, the cheapest first.

}  // namespace nines::scenarios
