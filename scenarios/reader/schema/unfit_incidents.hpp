// An incident may name a broker or a zone that a setting removes. That must not stop the commands that do not play it.
#pragma once

#include "scenarios/reader/schema/basis.hpp"

namespace nines::scenarios {

// Removes the incidents of `root` that are valid only without the settings, each with a warning. `root` is the scenario_tree() of the other arguments.
// Returns whether it has removed any.
bool leave_out_unfit_incidents(Node& root, const SourceFile& scenario, const Basis* basis, const std::vector<Setting>& settings,
                               const Catalogs& catalogs, Context& context);

}  // namespace nines::scenarios
