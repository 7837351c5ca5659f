// The board of a comparison.
#pragma once

#include "analysis/report/board/board.hpp"
#include "sim/commands/compare/decision.hpp"

namespace nines::scenarios {

// The decision needs its order, its kind and its reason.
analysis::board::Board compared_board(const Decision& decision);

}  // namespace nines::scenarios
