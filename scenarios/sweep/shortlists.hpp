// The shortlist of a sweep under each set of conditions, and what the designs that its answer names give up.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/scorecard/standing.hpp"
#include "scenarios/sweep/space.hpp"

namespace nines::scenarios {

class Shortlists {
 public:
  explicit Shortlists(const Space& space) : space_(&space) {}

  void add(std::uint64_t point, analysis::DesignStanding standing);
  std::vector<std::uint64_t> points() const;

  // A design on the shortlist that survives more, or loses less.
  struct Rival {
    std::uint64_t point = 0;
    std::string words;  // "less safe than zones 3: if a zone fails, ..."
  };
  std::optional<Rival> safest_rival(std::uint64_t point, const analysis::DesignStanding& standing) const;

 private:
  const Space* space_;
  std::map<std::uint64_t, analysis::Shortlist> by_conditions_;
};

// A sentence or two if the uncertainty of a failure rate decides which of two points is down less; otherwise nothing.
std::string open_ranking_said(const Space& space, std::uint64_t winner, const analysis::Metrics& of_winner, std::uint64_t loser, const analysis::Metrics& of_loser);

}  // namespace nines::scenarios
