// The work that a deployment causes for people, and how often: repairs that wait for staff, planned work, and manual procedures.
#pragma once

#include <optional>

#include "analysis/report/book.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The mean time in seconds to restore lost data from a backup. It includes all steps and the wait until somebody is present who may decide, but not
// the repair of machines.
double restoring_takes_s(const world::BackupRestore& backup);

// Lists each task with its expected number per year, over all elements, and its mean duration. Both are exact. `world` must include the scenario's
// failovers and restores. Absent if there is no work for people.
std::optional<analysis::Table> people_sheet(const Scenario& scenario, const world::Options& world);

}  // namespace nines::scenarios
