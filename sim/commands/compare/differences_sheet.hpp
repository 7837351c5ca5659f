// The tables of the differences between two designs: metrics with their intervals, settings, and the items of the bills.
#pragma once

#include "analysis/report/book.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

// A result without checks. It compares the main metrics, and those that the rules judge.
Gated differences_of(const Side& base, const Side& head, const GateRules& rules);

}  // namespace nines::scenarios
