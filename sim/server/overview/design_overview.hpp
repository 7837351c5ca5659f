// What the first screen of the view "Design" shows of one design, as JSON. page/types.d.ts has its shape.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/board/design.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/server/tried.hpp"

namespace nines::scenarios::serve {

analysis::board::Design as_board_design(const Scenario& scenario, const analysis::Report& report);

// The design's own board, a rating for each tile, the verdict in one line, and the distances of its places.
std::string overview_json(const Evaluation& evaluation, const std::vector<NamePart>& parts);

}  // namespace nines::scenarios::serve
