#include "sim/cli/options/manual.hpp"

#include <string_view>

#include "sim/cli/commands.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/option_table.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

// Escapes text for roff. "\-" prints an ASCII hyphen, so that options can be copied from the page.
std::string roff(std::string_view text) {
  std::string out;
  for (const char c : text) {
    switch (c) {
      case '\\': out += "\\e"; break;
      case '-': out += "\\-"; break;
      case '\'': out += "\\(aq"; break;
      case '`': out += "\\(ga"; break;
      case '"': out += "\\(dq"; break;
      case '~': out += "\\(ti"; break;
      case '^': out += "\\(ha"; break;
      default: out += c;
    }
  }
  return out.starts_with('.') ? "\\&" + out : out;
}

std::string sentence(std::string text) { return analysis::capitalized(std::move(text)) + '.'; }

std::string bold(std::string_view text) { return "\\fB" + roff(text) + "\\fR"; }
std::string italic(std::string_view text) { return "\\fI" + roff(text) + "\\fR"; }
std::string section(const char* name) { return std::string(".SH ") + name + '\n'; }
std::string entry(const std::string& term, const std::string& text) { return ".TP\n" + term + '\n' + text + '\n'; }

std::string head(const std::string& name, std::string_view summary) {
  return ".TH " + roff(uppercased(name)) + " 1 \"\" \"nines " + program_version() + "\" \"nines\"\n.nh\n.ad l\n" + section("NAME") + roff(name) +
         " \\- " + roff(summary) + '\n';
}

const char* meaning(Exit exit) {
  switch (exit) {
    case Exit::fine: return "The command succeeded.";
    case Exit::internal_error: return "An internal error occurred, or nines fuzz found a bug. The message shows how to reproduce it.";
    case Exit::usage: return "The command line is invalid.";
    case Exit::scenario_invalid: return "A scenario, or a file that it uses, is invalid.";
    case Exit::expectation_failed:
      return "The verdict has failed. The design misses a requirement, is not supported or cannot work, or a log differs from the forecast.";
    case Exit::comparison_regression: return "The second scenario is worse than the first (nines compare with --policy or --gate).";
    case Exit::interrupted: return "The command was interrupted, and printed the results so far.";
    case Exit::expectation_undecided:
      return "The verdict is undecided. For example, a limit lies within the 95 % confidence interval of its metric, or a setting was not read.";
    case Exit::input_or_output: return "The input cannot be read, or the output cannot be written.";
  }
  return nullptr;
}

std::string exit_status() {
  std::string out = section("EXIT STATUS");
  for (const auto& [code, text] : exit_meanings()) out += entry(bold(std::to_string(code)), roff(text));
  return out;
}

std::string environment() {
  return section("ENVIRONMENT") + entry(bold("NO_COLOR"), "If it is set and not empty, nines prints no colours.") +
         entry(bold("TERM"), "If it is " + italic("dumb") + ", progress is printed line by line, as without a terminal.");
}

std::string files() {
  return section("FILES") +
         "Built-in scenarios and catalogues are part of the program. There is no configuration file. A result depends only on the command line and "
         "on the files that it names.\n";
}

std::string page_of(const CommandText& text) { return std::string("nines-") + text.name; }

std::string see_also(const CommandText* except) {
  std::string out;
  const auto add = [&](const std::string& page) { out += std::string(out.empty() ? "" : ",\n") + ".BR " + roff(page) + " (1)"; };
  if (except != nullptr) add("nines");
  for (const CommandText& text : commands())
    if (&text != except) add(page_of(text));
  return section("SEE ALSO") + out + '\n';
}

std::string options_section(Command command) {
  std::string out = section("OPTIONS");
  for (const Option& option : options()) {
    if ((option.commands & bit(command)) == 0) continue;
    std::string term;
    if (const std::string_view letter = short_name(option); !letter.empty()) term = bold("-" + std::string(letter)) + ", ";
    term += bold("--" + std::string(long_name(option)));
    if (option.placeholder[0] != '\0') term += ' ' + italic(option.placeholder);
    out += entry(term, roff(sentence(option.help)));
  }
  return out;
}

}  // namespace

std::vector<std::pair<int, const char*>> exit_meanings() {
  std::vector<std::pair<int, const char*>> all;
  for (int code = 0; code < 64; ++code)
    if (const char* text = meaning(static_cast<Exit>(code))) all.emplace_back(code, text);
  return all;
}

std::string manual_page() {
  std::string out = head("nines", "estimate the availability, throughput and cost of a replicated cluster");
  out += section("SYNOPSIS") + bold("nines") + ' ' + italic("COMMAND") + " [" + italic("options") + "]\n";
  out += section("DESCRIPTION");
  out +=
      "nines simulates a Raft-replicated cluster over thousands of years. Machines crash, zones fail, operators make mistakes, and every election "
      "runs message by message. Where possible, nines also computes the results analytically, and checks each method against the other.\n"
      ".PP\n"
      "A scenario describes the cluster, its load, its failures and what you expect. Give a scenario as a YAML file, or give the name of a built-in "
      "scenario. Results go to standard output, and progress and messages go to standard error. The same scenario and seed give the same output with "
      "any number of threads.\n";
  out += section("COMMANDS");
  for (const CommandText& text : commands()) out += entry(bold(text.name), roff(sentence(text.summary)));
  out += exit_status() + files() + environment();
  out += section("EXAMPLES");
  for (const CommandText& text : commands()) out += entry(bold(text.example), roff(sentence(text.summary)));
  return out + see_also(nullptr);
}

std::string manual_page(Command command) {
  const CommandText& text = text_of(command);
  const Operands operands = operands_of(text);
  std::string out = head(page_of(text), text.summary);
  out += section("SYNOPSIS") + bold("nines") + ' ' + roff(text.synopsis) + '\n';
  out += section("DESCRIPTION") + roff(description_of(text)) + '\n';
  if (operands.scenarios)
    out += ".PP\n" + italic("FILE") + " is a scenario in YAML, or \\- for standard input. " + italic("NAME") + " is a built-in scenario from " +
           bold("nines list scenarios") + ". If both exist, the file is used.\n";
  out += options_section(command) + exit_status() + files() + environment();
  out += section("EXAMPLES") + ".nf\n" + bold(text.example) + "\n.fi\n";
  return out + see_also(&text);
}

}  // namespace nines::scenarios
