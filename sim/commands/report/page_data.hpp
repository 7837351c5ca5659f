// The data of the page in analysis/report/page/report, as JSON.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/report/designs.hpp"
#include "sim/commands/report/findings.hpp"

namespace nines::scenarios {

// `designs` may be null. `answers` may have one answer, or one for each scenario that is compared.
std::string page_data(const std::vector<Findings>& answers, const Designs* designs);

}  // namespace nines::scenarios
