// Finds what the page of nines report shows for an operand: a scenario, or a result of any kind. Figures of two versions are never combined in
// one answer.
#pragma once

#include <string>

#include "sim/cli/commands/report_subject.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

MaybeReported reported(const std::string& operand, const Arguments& typed);

}  // namespace nines::scenarios
