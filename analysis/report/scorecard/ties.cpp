#include "analysis/report/scorecard/ties.hpp"

#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/scorecard/rows.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {

bool is_tie(const DesignRank& first, const DesignRank& other, RankedBy by) {
  const bool are_met = first.kind == DesignVerdict::Kind::met && other.kind == first.kind;
  if (!first.is_judged || !are_met) return false;
  if (by == RankedBy::bill) return printed_cost(first.cost) == printed_cost(other.cost) && other.alarms <= first.alarms;
  return !score_row_of(named::cost_month)->matters.is_exceeded(first.cost, other.cost);
}

}  // namespace nines::analysis
