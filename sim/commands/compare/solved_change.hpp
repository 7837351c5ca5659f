// Differences from the solver, for figures whose simulated difference is not significant. A few long outages dominate the downtime, so a hundred
// simulated years cannot tell a capability that is down three times as long from chance.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "analysis/exact/procedures/reduce.hpp"
#include "sim/commands/compare/difference.hpp"

namespace nines::scenarios {

class SolvedChanges {
 public:
  SolvedChanges(const Side& base, const Side& head) : sides_{&base, &head} {}  // Both must outlive it.

  // The difference of the solved downtimes or capabilities. Absent for other metrics, without the scenarios, if the solver would have to leave out
  // different mechanisms of the two designs, or if the simulation's interval excludes the result. The metrics in it live as long as this object.
  std::optional<Change> instead_of(const Change& simulated);
  bool leaves_out_mechanisms() { return !solution(1).left_out.empty(); }

 private:
  struct Solution {
    analysis::Metrics metrics;
    std::vector<analysis::Mechanism> left_out;
  };
  const Solution& solution(std::size_t side);

  std::array<const Side*, 2> sides_;
  std::array<std::optional<Solution>, 2> solutions_;
};

}  // namespace nines::scenarios
