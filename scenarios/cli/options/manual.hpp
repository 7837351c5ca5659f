// Prints the manual pages in roff, for `man nines` and `man nines-run`.
#pragma once

#include <string>

#include "scenarios/cli/options/arguments.hpp"

namespace nines::scenarios {

std::string manual_page();                 // nines.1
std::string manual_page(Command command);  // nines-run.1

}  // namespace nines::scenarios
