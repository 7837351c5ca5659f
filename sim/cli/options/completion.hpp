// Prints the scripts with which bash, zsh and fish complete the command line of nines.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/cli/options/option_table.hpp"

namespace nines::scenarios {

enum class Shell : std::uint8_t { bash, zsh, fish };

// Names that completion offers: scenarios of the library, and profiles.
struct BuiltIn {
  std::vector<std::string> scenarios, profiles;
};

// The words that this command accepts as the value of the option. Empty if any value is possible.
std::vector<std::string> choices(Command command, const Option& option, const BuiltIn& names);

std::string completion_script(Shell shell, const BuiltIn& names);

}  // namespace nines::scenarios
