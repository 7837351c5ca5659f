// The gate for files that the model cannot express, such as those of Kafka with ZooKeeper. It compares only
// their settings. No figure can clear a change of data, quorum or capacity, so each one is left unjudged.
#pragma once

#include "sim/commands/compare/gate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

// Whether a verdict without figures answers these rules. It does not if they ask for a figure.
bool can_do_without_figures(const GateRules& rules);

// Both sides have the texts of their files, and the basis of at least one is an outline: see Basis::limits.
Gated gate_of_settings(const Inputs& base, const Inputs& head, const GateRules& rules);

// The same for an outline that has no earlier version.
Gated gate_of_new_settings(const Inputs& head, const GateRules& rules);

}  // namespace nines::scenarios
