// How far the load or a failure rate can rise until a design misses a requirement. Each limit is found by evaluating the changed file.
#pragma once

#include <functional>
#include <vector>

#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// A design that meets its requirements, with its full evaluation.
struct ConfirmedDesign {
  const Needs& needs;
  const Offer& offer;
  const Catalogs& catalogs;
  const Candidate& candidate;
  std::size_t cluster = 0;
  std::function<Evaluation(Scenario)> rank;  // With the effort of the search.
};

inline constexpr double widest_limit = 10;  // No limit is searched beyond this factor.

// The load_limit, then the reserves of the other parts and the peak_limit.
std::vector<Claim> load_limits(const ConfirmedDesign& design);
// The two nearest. A simulated design gets none, because its interval is wider than the steps of the search.
std::vector<Claim> fault_limits(const ConfirmedDesign& design);

}  // namespace nines::scenarios
