#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/completion.hpp"
#include "sim/cli/options/manual.hpp"
#include "sim/cli/options/words.hpp"

namespace nines::scenarios {

Exit completion(const Arguments& arguments) {
  const std::vector<std::string> shells = operands_of(text_of(Command::completion)).words;
  const std::string& shell = arguments.operands.front();
  const auto found = std::find(shells.begin(), shells.end(), shell);
  if (found == shells.end()) {
    log_error("there is no completion for " + shown(shell) + suggest(shell, shells));
    return Exit::usage;
  }
  const Catalogs& catalogs = embedded_catalogs();
  BuiltIn names{.scenarios = library_names(), .profiles = {}};
  for (const ProfileEntry& entry : catalogs.profiles) {
    names.profiles.push_back(entry.profile.name);
    names.profiles.insert(names.profiles.end(), entry.aliases.begin(), entry.aliases.end());
  }
  return print(completion_script(shell == "bash" ? Shell::bash : shell == "zsh" ? Shell::zsh : Shell::fish, names));
}

Exit manual(const Arguments& arguments) {
  if (arguments.operands.empty()) return print(manual_page());
  const auto command = command_called(arguments.operands.front());
  return command ? print(manual_page(*command)) : Exit::usage;
}

}  // namespace nines::scenarios
