// Prints the manual pages in roff, for `man nines` and `man nines-run`.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

std::string manual_page();                 // nines.1
std::string manual_page(Command command);  // nines-run.1

std::vector<std::pair<int, const char*>> exit_meanings();  // Each exit code, with sentences that explain it.

}  // namespace nines::scenarios
