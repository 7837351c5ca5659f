// The tried designs as one board, and what each of them changes, as JSON. page/types.d.ts has its shape.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/server/tried_text.hpp"

namespace nines::scenarios::serve {

// `comparison` needs its names, and the reasons why designs are apart. A row's `point` is its index in `all`.
std::string tried_board_json(const std::vector<TriedDesign>& all, std::size_t shown, std::size_t pinned,
                             const TriedComparison& comparison);

}  // namespace nines::scenarios::serve
