// Questions a point before exactly three digits. nines reads "20.000" as 20, and in many countries it means 20,000.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// A warning for each such number in the value of a key or an option. Loads, counts and money always get one. Measured values often have four
// significant digits, as in "1.553ms", so other numbers get one only if they end in a zero. Percentages and "1.250M" get none.
std::vector<std::string> thousands_warnings(std::string_view key, std::string_view text);

// The same for all values of a file, except names and prose.
Errors thousands_warnings(const Node& root);

}  // namespace nines::scenarios
