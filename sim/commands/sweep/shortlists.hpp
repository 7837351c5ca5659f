// The shortlist of a sweep under each set of conditions, and what the designs that its answer names give up.
#pragma once

#include <cstdint>
#include <map>
#include <functional>
#include <string>
#include <vector>

#include "analysis/report/scorecard/standing.hpp"
#include "sim/commands/sweep/overview.hpp"

namespace nines::scenarios {

// It reads the rows again, so that a sweep of a million designs need not keep their scorecards.
class Shortlists {
 public:
  enum class Costs : std::uint8_t { comparable, in_several_currencies };
  // `space` and `rows` must outlive the object.
  Shortlists(const Space& space, const EachRow& rows, Costs costs);

  // A design on the shortlist that survives more, or loses less.
  struct Rival {
    std::uint64_t point = 0;
    std::string clauses;  // "if a zone fails, ..."
  };
  using Rivals = std::map<std::uint64_t, Rival>;
  // Passes the points on the shortlists to `to`: in no order, and some perhaps twice. Returns the safest rival under the same conditions
  // of each named point that gives something up.
  Rivals weigh(const std::function<bool(std::uint64_t)>& is_named, const std::function<void(std::uint64_t)>& to) const;

 private:
  analysis::DesignStanding standing_of(Row& row) const;

  const Space* space_;
  const EachRow* rows_;
  Costs costs_;
  std::string cluster_;
};

// A sentence or two if the uncertainty of a failure rate decides which of two points is down less; otherwise nothing.
std::string open_ranking_said(const Space& space, std::uint64_t winner, const analysis::Metrics& of_winner, std::uint64_t loser, const analysis::Metrics& of_loser);

}  // namespace nines::scenarios
