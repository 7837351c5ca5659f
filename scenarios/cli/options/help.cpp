#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/report/words.hpp"
#include "scenarios/cli/options/arguments.hpp"
#include "scenarios/cli/options/command_table.hpp"
#include "scenarios/cli/options/option_table.hpp"
#include "scenarios/cli/options/words.hpp"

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
                                             {Option::in_logs, "Logs of a real cluster"},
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
        entries += help_entry(spelled(option), option.help, indent, columns);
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

}  // namespace

std::string first_steps() {
  return "nines answers: how available is a Raft cluster, what does it carry, and what does it cost?\n"
         "\n"
         "  nines advise --region eu-central-1 --load 200/s            which cluster is enough, and why?\n"
         "  nines init mine.yaml --region eu-central-1 --load 200/s    write a scenario that fits your load\n"
         "  nines run mine.yaml                                        how available, how fast, how expensive?\n"
         "  nines explain mine.yaml                                    what causes the downtime, and what helps?\n"
         "  nines incident mine.yaml                                   what happens when a zone fails?\n"
         "  nines compare mine.yaml other.yaml                         which of the two is better?\n"
         "  nines serve                                                change a design in a browser\n"
         "  nines help                                                 all commands; 'nines help terms': all terms\n"
         "\n"
         "Without a file, on a scenario of 'nines list':\n"
         "\n"
         "  nines sweep etcd-three-zones --vary members=3,5            three members or five?\n"
         "  nines sweep etcd-three-zones --vary regions=1,3            what does surviving a region cost?\n"
         "  nines incident camunda-three-zones --fault zone-outage     what does a lost zone do?\n"
         "  nines sweep etcd-three-zones --rtt 80ms --vary election-timeout=500ms,1s,2s\n"
         "                                                             which timeout for 80 ms between sites?\n";
}

std::string help_text(std::size_t columns) {
  const auto paragraph = [&](std::string_view text) { return analysis::wrapped(text, "", columns); };
  std::string out =
      paragraph("nines: how available is a Raft-replicated cluster, why not more, and at what price?") + "\nusage: nines COMMAND [options]\n\n";
  std::string aside;
  for (const CommandText& text : commands()) {
    if (text.brief)
      aside += std::string(aside.empty() ? "" : ", ") + text.name;
    else
      out += help_entry(text.name, text.summary, 12, columns);
  }
  out += analysis::wrapped("and " + aside, "  ", columns) + '\n';
  out += paragraph("'nines COMMAND --help' lists the options of a command, 'nines help terms' explains the terms.");
  out += paragraph(
      "Exit codes: 0 fine, 1 internal error, 2 usage, 3 scenario invalid, 4 expectation failed, 5 second scenario is worse, 6 interrupted, "
      "7 expectation undecided, 8 input or output cannot be read or written.");
  return out + "example: nines run camunda-three-zones\n";
}

std::string help_text(Command command, std::size_t columns) {
  const CommandText& text = text_of(command);
  std::string usage = std::string("usage: nines ") + text.synopsis;
  // A list of choices that is wider than the terminal may break after a bar.
  if (const std::size_t start = usage.find('['); start != std::string::npos && usage.substr(start, usage.find(' ', start) - start).size() > columns)
    usage.insert(usage.rfind('|', start + columns - 1) + 1, " ");
  return analysis::wrapped(usage, "", columns) + analysis::wrapped(text.summary, "", columns) + options_text(command, columns) + "\nExample:\n" +
         examples_text(text.example, columns);
}

}  // namespace nines::scenarios
