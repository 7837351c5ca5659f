// The scorecard as the page lays it out: tiles, rows of losses, and what their terms mean.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/scorecard/scorecard.hpp"

namespace nines::scenarios::serve {

struct ExplainedTerm {
  std::string name, meaning;
};
// One for each tile, in their order, and then those of the table of losses.
std::vector<ExplainedTerm> explained_terms(const analysis::Scorecard& card);

// For each row of the brief table of one cluster's losses, the rows of the scorecard that it joins.
std::vector<std::vector<std::size_t>> joined_losses(const analysis::Scorecard& card);

}  // namespace nines::scenarios::serve
