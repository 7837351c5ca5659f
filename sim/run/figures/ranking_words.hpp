// Rankings as text, for `compare`, `explain` and `advise`.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/run/figures/detail/ranking.hpp"

namespace nines::scenarios {

// "The ranking is open: a is down less in 57 % of trials with plausible failure rates." If it is open, a second sentence names what decides.
std::vector<std::string> ranking_sentences(const RankedPair& pair);
// Continues a phrase that states a difference in downtime: " (holds in 97 % of trials with plausible failure rates)".
std::string ranking_suffix(const Ranking& ranking);
std::string gain_certainty_said(const Ranking& ranking);  // Sentences on a change that is ranked against no change.
analysis::Table ranking_sheet(const std::vector<RankedPair>& pairs);

}  // namespace nines::scenarios
