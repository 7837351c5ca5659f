// The designs of a page as JSON: their axes, their metrics, their requirements, and a row for each.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "scenarios/report/designs.hpp"

namespace nines::scenarios {

nlohmann::ordered_json designs_json(const Designs& designs);

}  // namespace nines::scenarios
