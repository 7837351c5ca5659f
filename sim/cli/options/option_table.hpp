// The table of all options. The command line is read with it, and help, completions and manual pages are printed from it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/cli/options/arguments.hpp"
#include "sim/cli/options/option_value.hpp"

namespace nines::scenarios {

constexpr unsigned bit(Command command) { return 1u << static_cast<unsigned>(command); }
constexpr unsigned all_commands = ~0u;

// Several rows may have the same name if they belong to different commands. Then all of them need a value, or none.
struct Option {
  enum Trait : unsigned {
    recorded = 1,        // The option changes the answer, so it is part of the command line that a result stores.
    shapes_designs = 2,  // A requirement of nines advise that changes the designs, not only the choice between them.
    // The heading under which help lists the option. Without one of these, the option is specific to its command and is listed first.
    in_requirements = 4,
    in_designs = 8,
    in_scenario = 16,
    in_method = 32,
    in_output = 64,
    in_general = 128,
    in_logs = 256,
  };
  const char* name;         // The long and the short name: "out,o".
  const char* placeholder;  // The name of the value in help, such as FILE. Empty if the option has no value.
  const char* help;         // Sentences without the last full stop. The workbench shows some of them next to its fields.
  unsigned commands;        // The commands that have this option: bit() of each.
  OptionValue value;
  unsigned traits = 0;
  const char* second_name = nullptr;  // Another long name with the same meaning. The table for printing has a row for it.
};

std::vector<Option> options_into(Arguments& arguments);  // The table for reading a command line into `arguments`.
const std::vector<Option>& options();                    // The table for printing.

std::string_view long_name(const Option& option);   // "out"
std::string_view short_name(const Option& option);  // "o", or empty.

// Finds an option of one of these commands by one of its long names. Null if there is none.
const Option* option_named(std::string_view name, unsigned of = all_commands, const std::vector<Option>& among = options());

// The recorded options that are set, as the words of a command line. `table` comes from options_into().
std::vector<std::string> recorded_options(const std::vector<Option>& table, Command command);

}  // namespace nines::scenarios
