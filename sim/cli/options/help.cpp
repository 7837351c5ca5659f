#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/report/words.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/manual.hpp"
#include "sim/cli/options/option_table.hpp"
#include "sim/cli/options/words.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

std::string spelled(const Option& option) {
  std::string text = "--" + std::string(long_name(option));
  if (const std::string_view letter = short_name(option); !letter.empty()) text = "-" + std::string(letter) + ", " + text;
  return option.placeholder[0] == '\0' ? text : text + ' ' + option.placeholder;
}

// A term and its meaning. The meaning begins at column `indent`: on the next line if the term leaves no room.
std::string help_entry(const std::string& term, std::string_view meaning, std::size_t indent, std::size_t columns) {
  const std::string left = "  " + term;
  std::string text = analysis::wrapped(meaning, std::string(indent, ' '), columns);
  return left.size() + 2 > indent ? left + '\n' + text : text.replace(0, left.size(), left);
}

struct OptionHeading {
  unsigned trait;  // 0 for the options that have none of the other traits.
  const char* title;
};
constexpr OptionHeading option_headings[] = {{0, "Options"},
                                             {Option::in_requirements, "Requirements"},
                                             {Option::in_designs, "Designs to consider"},
                                             {Option::in_scenario, "Changes to the scenario"},
                                             {Option::in_method, "Method and effort"},
                                             {Option::in_logs, "Logs from a real cluster"},
                                             {Option::in_output, "Output"},
                                             {Option::in_general, "General"}};

unsigned heading_trait(const Option& option) {
  for (const OptionHeading& heading : option_headings)
    if ((option.traits & heading.trait) != 0) return heading.trait;
  return 0;
}

std::string options_text(Command command, std::size_t columns) {
  const std::size_t indent = columns < 64 ? 6 : 26;  // On a narrow terminal, each meaning stands below its option.
  std::string out;
  for (const OptionHeading& heading : option_headings) {
    std::string entries;
    for (const Option& option : options())
      if ((option.commands & bit(command)) != 0 && heading_trait(option) == heading.trait)
        entries += help_entry(spelled(option), std::string(option.help) + '.', indent, columns);
    if (!entries.empty()) out += std::string("\n") + heading.title + ":\n" + entries;
  }
  return out;
}

// One command a line. A long one continues after a backslash, so that it can be pasted into a shell.
std::string examples_text(const std::string& examples, std::size_t columns) {
  std::string out;
  for (const std::string& command : split(examples, ';')) {
    std::string line = " ";
    for (std::size_t at = command.find_first_not_of(' '); at < command.size();) {
      const std::size_t end = std::min(command.find(" -", at), command.size());  // An option stays with its value.
      for (const std::string& piece : split(analysis::wrapped(command.substr(at, end - at), "", columns - 6), '\n')) {
        if (piece.empty()) continue;
        if (line.size() > 1 && line.size() + piece.size() + 3 > columns) out += std::exchange(line, "   ") + " \\\n";
        line += ' ' + piece;
      }
      at = end + 1;
    }
    out += line + '\n';
  }
  return out;
}

// The commands that most people need, in the order in which they need them.
constexpr std::array common_commands{Command::advise,   Command::import,  Command::run,  Command::explain,
                                     Command::incident, Command::compare, Command::serve};

std::string command_entry(const CommandText& text, std::size_t columns) {
  return help_entry(text.name, analysis::capitalized(text.summary), 14, columns);
}

// The help of nines itself. `others` describes the remaining commands, and `end` follows the example.
std::string program_help(const std::string& others, const std::string& end, std::size_t columns) {
  std::string out = analysis::wrapped("Estimate the availability, throughput and cost of a replicated cluster.", "", columns);
  out += "\nusage: nines COMMAND [options]\n\nCommon commands:\n";
  for (const Command command : common_commands) out += command_entry(text_of(command), columns);
  return out + "\nOther commands:\n" + others + "\nExample:\n  nines run camunda-three-zones\n\n" + end;
}

bool is_common(const CommandText& text) { return std::ranges::count(common_commands, text.command) > 0; }

}  // namespace

std::string first_steps() {
  return "Estimate the availability, throughput and cost of a replicated cluster.\n"
         "\n"
         "  nines advise --region eu-central-1 --load 200/s            Which cluster do I need?\n"
         "  nines init mine.yaml --region eu-central-1 --load 200/s    Create a scenario for my load.\n"
         "  nines run mine.yaml                                        How available, fast and expensive is it?\n"
         "  nines explain mine.yaml                                    What causes the downtime, and what helps?\n"
         "  nines incident mine.yaml                                   What happens when a zone fails?\n"
         "  nines compare mine.yaml other.yaml                         Which of the two is better?\n"
         "  nines serve                                                Edit a design in the browser.\n"
         "  nines help                                                 List the commands.\n"
         "\n"
         "You can also use a built-in scenario from 'nines list' instead of a file:\n"
         "\n"
         "  nines sweep etcd-three-zones --vary members=3,5            Do I need three members or five?\n"
         "  nines sweep etcd-three-zones --vary regions=1,3            What does it cost to survive a region loss?\n"
         "  nines incident camunda-three-zones --fault zone-outage     What happens when a zone fails?\n"
         "  nines sweep etcd-three-zones --rtt 80ms --vary election-timeout=500ms,1s,2s\n"
         "                                                             Which timeout suits an 80 ms round trip?\n";
}

std::string help_text(std::size_t columns) {
  std::string names;
  for (const CommandText& text : commands())
    if (!is_common(text)) names += std::string(names.empty() ? "" : ", ") + text.name;
  const std::size_t indent = 24;
  return program_help(analysis::wrapped(names, "  ", columns),
                      "More help:\n" + help_entry("nines COMMAND --help", "Show the options of a command", indent, columns) +
                          help_entry("nines help --full", "Describe all commands and the exit codes", indent, columns) +
                          help_entry("nines help terms", "Explain the terms that nines uses", indent, columns),
                      columns);
}

std::string full_help_text(std::size_t columns) {
  std::string others, codes = "Exit codes:\n";
  for (const CommandText& text : commands())
    if (!is_common(text)) others += command_entry(text, columns);
  for (const auto& [code, meaning] : exit_meanings()) codes += help_entry(std::to_string(code), meaning, 5, columns);
  return program_help(others, codes, columns);
}

std::string help_text(Command command, std::size_t columns) {
  const CommandText& text = text_of(command);
  std::string usage = std::string("usage: nines ") + text.synopsis;
  // A list of choices that is wider than the terminal may break after a bar.
  if (const std::size_t start = usage.find('['); start != std::string::npos && usage.substr(start, usage.find(' ', start) - start).size() > columns)
    usage.insert(usage.rfind('|', start + columns - 1) + 1, " ");
  return analysis::wrapped(usage, "", columns) + '\n' + analysis::wrapped(description_of(text), "", columns) + options_text(command, columns) +
         "\nExample:\n" + examples_text(text.example, columns);
}

}  // namespace nines::scenarios
