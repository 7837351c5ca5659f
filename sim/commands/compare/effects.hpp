// Finds out which figures a changed setting affects, by making that one change. It calculates only, and simulates nothing.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "sim/commands/compare/changes.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

// Absent if that is not known, for example because the change is valid only together with another one.
using Effect = std::optional<std::set<Affected>>;

// One entry for each changed setting.
std::vector<Effect> effects_of(const std::vector<ChangedSetting>& changed, const Source& base, const Source& head);

}  // namespace nines::scenarios
