// Warns of settings that are valid, but change no figure because of the rest of the scenario.
#pragma once

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

// `scenario` was read from `root` without errors.
void warn_of_settings_without_effect(const Node& root, const Scenario& scenario, Context& context);

}  // namespace nines::scenarios
