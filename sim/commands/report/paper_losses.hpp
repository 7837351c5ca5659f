// What a decision paper says about failures in addition to the scorecard.
#pragma once

#include <cstddef>
#include <string>

#include "analysis/report/cluster_lines.hpp"
#include "models/world/options.hpp"
#include "sim/commands/report/paper.hpp"

namespace nines::scenarios {

// For how long nobody can log in when the worst zone fails. Empty if the model has no log-ins, or no such fault.
analysis::Cell log_in_cell(const world::Options& world, std::size_t cluster);

// How often places fail: "a node fails once in 5 years; a zone fails ...".
std::string failure_rates_said(const world::Options& world, std::size_t cluster, const analysis::PlaceWords& places);

}  // namespace nines::scenarios
