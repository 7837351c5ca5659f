// The named designs of the page, side by side and as a decision paper.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "sim/server/whole_pages.hpp"

namespace nines::scenarios::serve {

struct NamedDesign {
  std::string name;
  Source source;
  std::vector<std::string> assumed;     // What its import has made up.
  std::string growth{}, later_costs{};  // As in the AdvicePage that it comes from. They may be empty.
};

struct CandidatesPaper {
  analysis::ShortAnswer answer;  // The decision, and a table with one column for each candidate, in their order.
  std::string page;
  bool has_same_terms = true;  // All have the same load and the same requirements.
};

// `candidates` must not be empty.
Result<CandidatesPaper> candidates_paper(const std::vector<NamedDesign>& candidates, const PageMaker& maker);

}  // namespace nines::scenarios::serve
