// The table of all commands: name, help and the function that runs the command.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

struct CommandText {
  Command command;
  const char* name;
  const char* synopsis;  // "run FILE|NAME [options]". operands_of() reads the operands from it.
  const char* summary;   // One line that begins with a verb in lower case, and has no full stop.
  const char* details;   // Whole sentences that follow the summary in the command's own help. May be empty.
  const char* example;
  Exit (*start)(const Arguments& arguments);
};
std::span<const CommandText> commands();
const CommandText& text_of(Command command);
Result<Command> command_named(const std::string& name);  // The error suggests a similar name.

std::string description_of(const CommandText& text);  // The summary as a sentence, followed by the details.
std::string full_help_text(std::size_t columns);      // For 'nines help --full'.

constexpr std::size_t any_number = ~std::size_t{0};

// The operands of a command, read from its synopsis.
struct Operands {
  bool files = false;               // FILE
  bool scenarios = false;           // FILE|NAME: NAME is a scenario of the library.
  bool commands = false;            // COMMAND
  std::vector<std::string> words;   // "bash|zsh|fish"
  std::size_t least = 0, most = 0;  // How many there may be.
};
Operands operands_of(const CommandText& text);

}  // namespace nines::scenarios
