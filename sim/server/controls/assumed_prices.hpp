// The prices that a catalogue only assumes, and that make up a large part of a bill.
#pragma once

#include "sim/commands/explain/repair/deciding.hpp"

namespace nines::scenarios::serve {

// Their words, such as "the price of load-balancer (44 % of the bill)", and the keys for the user's own prices.
repair::Assumptions large_assumed_prices(const Scenario& scenario);

}  // namespace nines::scenarios::serve
