// When two designs cost so nearly the same that safety decides between them.
#pragma once

#include <cstdint>

#include "analysis/report/detail/verdict.hpp"

namespace nines::analysis {

enum class RankedBy : std::uint8_t { bill, total };

// Bills tie if they are printed alike. Totals are estimates, so they tie within the scorecard's margin for costs.
// Both designs must meet their requirements. At the same bill, fewer alarms win first.
bool is_tie(const DesignRank& first, const DesignRank& other, RankedBy by);

}  // namespace nines::analysis
