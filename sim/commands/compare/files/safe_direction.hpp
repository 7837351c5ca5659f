// Changes within the gate's subject that take nothing from the brokers, such as more time or a later patch.
#pragma once

#include <optional>
#include <string>

#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

// Nothing if the change may take something from them.
std::optional<std::string> why_safe_direction(const RawDifference& one, const ComparedFiles& files);

}  // namespace nines::scenarios
