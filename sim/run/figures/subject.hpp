// Describes a scenario's clusters in numbers, for the first lines of a report.
#pragma once

#include <span>

#include "analysis/report/report.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/bill/cost_answer.hpp"

namespace nines::scenarios {

analysis::Subject::Cluster subject_of(const Cluster& written, const world::Options& world, std::size_t index);
// `known` has the worst_disasters() of each cluster. If it is empty, they are calculated.
analysis::Subject subject_of(const Scenario& scenario, const world::Options& world, const CostAnswer& costs, std::span<const analysis::Disasters> known = {});

}  // namespace nines::scenarios
