// The axes that `--vary NAME=VALUE,VALUE` gives a sweep.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Splits at commas, except within brackets and quotes, and between the thousands of a load: "20,000/day,50,000/day" has two values.
std::vector<std::string> varied_values(std::string_view text);

// Adds an axis for each text. It replaces those of the sweep that have its name or set the same value.
Result<void> add_varied_axes(const std::vector<std::string>& varied, Sweep& sweep);

}  // namespace nines::scenarios
