// `nines report` without a page: it writes a design of a result file as a scenario (--write), or prints all designs (--format).
#pragma once

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

Exit report_designs(const Arguments& typed);

}  // namespace nines::scenarios
