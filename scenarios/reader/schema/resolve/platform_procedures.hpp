// Turns `operations.upgrades` and `operations.nodeReplacement` into failure modes that have a procedure.
#pragma once

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

inline constexpr const char* upgrade_mode = "rolling-upgrade";
inline constexpr const char* replacement_mode = "node-replacement";

// Replaces the mode `rolling-upgrade` and the duration of `node-replacement` among the scenario's faults.
void add_platform_procedures(const Document& document, Scenario& scenario, Context& context);

// About when the last update or replacement that the script starts has ended, if no other fault holds it up. 0 if it starts none.
Duration end_of_procedures(const std::vector<failure::ScriptedFault>& script, const Scenario& scenario);

}  // namespace nines::scenarios
