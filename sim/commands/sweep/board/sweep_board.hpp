// The board of a sweep: the designs that the answer names, those that explain the axes, and the shortlist.
#pragma once

#include <cstddef>

#include "analysis/report/board/board.hpp"
#include "sim/commands/sweep/overview.hpp"

namespace nines::scenarios::board {

inline constexpr std::size_t rows_of_a_sweep = 12, rows_beside_a_chart = 6;

// Reads all rows twice and keeps only a few. `overview` must be finished.
analysis::board::Board sweep_board(const Space& space, const Overview& overview, const EachRow& rows,
                                   std::size_t most_rows = rows_of_a_sweep);

}  // namespace nines::scenarios::board
