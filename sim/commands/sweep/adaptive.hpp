// Decides which points of an adaptive sweep are simulated, and how often. All points are solved first. Then each round adds replications where they
// are needed most, until the front of cost against downtime and all expectations are decided, or until the budget is spent. A round depends only on
// the results of earlier rounds, so an interrupted sweep can continue with the same rounds.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "analysis/choose/allocation.hpp"
#include "sim/commands/sweep/course.hpp"

namespace nines::scenarios {

class Adaptive {
 public:
  // `journal` must contain the solutions of all points.
  Adaptive(const Points& points, const Survey& survey, Journal& journal, int jobs);

  // Returns the units of the next round, sorted. All units of earlier rounds must be finished. Empty: the sweep is complete, and why() gives the
  // reason.
  std::vector<Unit> next();
  const std::string& why() const { return why_; }

 private:
  // A solution can differ from the true downtime by more than its interval says, because it ignores effects such as queues for repairs. This factor
  // covers the difference (assumption; the self-check of `nines run` reports larger ones). A point is not simulated if another point is better by
  // more than this factor.
  static constexpr double margin = 1.25;

  void screen();
  void look();
  std::string why(const analysis::Allocation& last, bool nothing_to_gain) const;

  const Points& points_;
  const Survey& survey_;
  Journal& journal_;
  int jobs_;
  struct Candidate {
    std::uint64_t point = 0;
    std::uint64_t most = 0;
    analysis::Contender contender;
  };
  std::vector<Candidate> candidates_;
  std::uint64_t budget_ = 0, spent_ = 0;
  bool screened_ = false;
  std::string why_;
};

// The cost and the downtime of a point, for the front of cost against downtime. The downtime is that of the cluster with the most downtime. Without a
// bill, all points cost the same.
analysis::Contender contender_of(const Row& row);

}  // namespace nines::scenarios
