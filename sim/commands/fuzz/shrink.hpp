// Simplifies a plan that leads to a finding. It removes actions as long as the same property is violated (Zeller and Hildebrandt 2002, ddmin), and
// then simplifies the network, disks and clocks.
#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "sim/commands/fuzz/arena.hpp"
#include "sim/commands/fuzz/plan.hpp"

namespace nines::fuzz {

// Uses at most `runs` runs, and starts none after `stop` has returned true.
Plan shrink(const Plan& plan, const Finding& finding, std::size_t runs, const std::function<bool()>& stop = {});

// Describes the run of a plan as text: all actions, and their effects in about `lines` lines.
std::string story_of(const Plan& plan, std::size_t lines);

}  // namespace nines::fuzz
