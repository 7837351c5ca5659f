// The recommended design as a scenario file, with a comment for each choice.
#pragma once

#include <string>

#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

std::string recommended_scenario(const Advice& advice, const Offer& offer);

}  // namespace nines::scenarios
