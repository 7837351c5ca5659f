// The settings of the user's files that may matter, that the import did not read, and that the user has neither
// supplied nor confirmed.
#pragma once

#include "scenarios/reader/schema/basis.hpp"

namespace nines::scenarios {

// Their names and places. `root` comes from scenario_tree().
Errors open_settings(const Node& root, const Basis& basis);

}  // namespace nines::scenarios
