// Recognises a value of a Compose file that is only written with other variables, such as ${NAME:-default}.
#pragma once

#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

// True if the value stays the same in every environment in which Compose accepts both files. A variable that
// the old files use may be set in the shell. A new one is assumed to come from .env or from its default.
bool keeps_value_with_variables(const RawDifference& one, const ComparedFiles& files);

}  // namespace nines::scenarios
