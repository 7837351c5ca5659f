// The verdict on each design of a sweep, and whether it is on the frontier, on the shortlist or the best one. Result files store them.
#pragma once

#include <optional>

#include "analysis/export/sweep_file.hpp"
#include "sim/commands/sweep/overview.hpp"

namespace nines::scenarios {

analysis::SweepStandings empty_standings();                      // With the keys of all verdicts.
analysis::SweepStandings::Point unranked_point(const Row& row);  // Only the verdict.
// The row is one of the finished overview. Only a design whose verdict is "met" can be the best.
analysis::SweepStandings::Point ranked_point(const Row& row, const Overview& overview);

// The verdicts with their scopes.
// Reading a scenario takes a millisecond, so it is read once unless an axis changes the products or the requirements.
class PointVerdicts {
 public:
  explicit PointVerdicts(const Space& space);  // It must outlive the object.

  analysis::DesignVerdict of(const Row& row);

 private:
  const Space* space_;
  bool varies_;
  std::optional<Scenario> scenario_;
};

}  // namespace nines::scenarios
