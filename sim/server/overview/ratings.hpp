// How each figure of a design stands against its target. A bad figure is marked even if it has no target.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/report/board/board.hpp"
#include "analysis/report/report.hpp"

namespace nines::scenarios::serve {

struct Rating {
  // From the best to the worst. A `poor` figure misses no requirement, but few people would accept it.
  enum class Tone : std::uint8_t { none, met, undecided, poor, missed };
  std::string row;  // The key of the scorecard's row.
  Tone tone = Tone::none;
  std::string words{};  // The target, or why the figure is poor. It may be empty.
};

Rating::Tone tone_of_requirement(const analysis::Expectation& line);

// One for each tile of the scorecard. `board` has only this design.
std::vector<Rating> ratings_of(const analysis::Report& report, const analysis::board::Board& board);

}  // namespace nines::scenarios::serve
