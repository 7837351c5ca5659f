// The designs of a page as JSON: their axes, their metrics, their requirements, and a row for each.
#pragma once

#include <string>

#include "sim/commands/report/designs.hpp"

namespace nines::scenarios {

std::string designs_json(const Designs& designs);

}  // namespace nines::scenarios
