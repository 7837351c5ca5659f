// Tests that help, manual pages and completions list exactly the options that the table has for a command.
#include "sim/cli/options/completion.hpp"

#include <algorithm>
#include <regex>
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/manual.hpp"

namespace nines::scenarios {
namespace completion_test {

using Names = std::set<std::string>;

const BuiltIn built_in{.scenarios = {"three-zones", "two-regions"}, .profiles = {"zeebe-8.9", "etcd-3.5"}};

Names in_table(Command command) {
  Names names;
  for (const Option& option : options())
    if ((option.commands & bit(command)) != 0) names.emplace(long_name(option));
  return names;
}

std::string between(const std::string& text, const std::string& from, const std::string& to) {
  const std::size_t start = text.find(from);
  if (start == std::string::npos) return {};
  const std::size_t end = text.find(to, start + from.size());
  return text.substr(start + from.size(), end == std::string::npos ? end : end - start - from.size());
}

// Searches every line for the pattern. Returns the first group of each match.
Names matches(const std::string& text, const char* pattern) {
  const std::regex expression(pattern);
  Names names;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);)
    for (std::sregex_iterator it(line.begin(), line.end(), expression), end; it != end; ++it) names.insert((*it)[1]);
  return names;
}

std::set<std::string> words_of(const std::string& text) {
  std::istringstream in(text);
  return {std::istream_iterator<std::string>(in), {}};
}

// The text with single blanks between its words, and without the backslashes that continue a line.
std::string in_one_line(const std::string& text) {
  std::istringstream in(text);
  std::string line;
  for (std::string word; in >> word;)
    if (word != "\\") line += word + ' ';
  return line;
}

TEST(Completion, HelpExplainsEveryOptionOfACommandAndNoOther) {
  for (const std::size_t columns : {40u, 80u, 140u})
    for (const CommandText& text : commands()) {
      const std::string help = help_text(text.command, columns), flowing = in_one_line(help);
      EXPECT_EQ(matches(help, R"(^  (?:-\w, )?--([a-z-]+))"), in_table(text.command)) << text.name;
      for (const Option& option : options()) {
        if ((option.commands & bit(text.command)) == 0) continue;
        const std::string entry = in_one_line("--" + std::string(long_name(option)) + ' ' + option.placeholder + ' ' + option.help + '.');
        EXPECT_NE(flowing.find(entry), std::string::npos) << text.name << ": " << entry;
      }
      EXPECT_TRUE(flowing.ends_with(in_one_line(std::regex_replace(text.example, std::regex(";"), "")))) << help;
    }
}

TEST(Completion, HelpFitsTheWidthOfTheTerminal) {
  for (const std::size_t columns : {64u, 80u, 140u}) {
    std::string all = help_text(columns) + full_help_text(columns);
    for (const CommandText& text : commands()) all += help_text(text.command, columns);
    std::istringstream lines(all);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), columns) << line;
  }
}

TEST(Completion, TheShortHelpDescribesTheCommonCommandsAndNamesTheOthers) {
  const std::string help = help_text(80), others = between(help, "Other commands:", "Example:");
  const Names described = matches(between(help, "Common commands:", "Other commands:"), R"(^  ([a-z]+)  )");
  EXPECT_EQ(described, (Names{"advise", "compare", "explain", "import", "incident", "run", "serve"}));
  const Names named = matches(others, "([a-z]+)");
  for (const CommandText& text : commands()) EXPECT_NE(named.contains(text.name), described.contains(text.name)) << text.name;
}

TEST(Completion, HelpNamesEveryKindOfFileThatACommandWrites) {
  for (const CommandText& text : commands()) {
    const std::vector<std::string> written = extensions_of(text.command);
    if (written.empty()) continue;
    const Option* out = option_named("out", bit(text.command));
    ASSERT_NE(out, nullptr) << text.name;
    EXPECT_EQ(matches(out->help, R"((\.[a-z0-9]+))"), Names(written.begin(), written.end())) << text.name;
    EXPECT_TRUE(out->value.may_repeat) << text.name;
  }
}

TEST(Completion, TheManualNamesEveryOptionOfACommandAndNoOther) {
  for (const CommandText& text : commands()) {
    std::string page = between(manual_page(text.command), ".SH OPTIONS\n", ".SH ");
    for (std::size_t at = page.find("\\-"); at != std::string::npos; at = page.find("\\-", at)) page.replace(at, 2, "-");
    EXPECT_EQ(matches(page, R"(^(?:\\fB-\w\\fR, )?\\fB--([a-z-]+)\\fR)"), in_table(text.command)) << text.name;
  }
}

TEST(Completion, BashKnowsEveryOptionOfACommandAndNoOther) {
  const std::string script = completion_script(Shell::bash, built_in);
  for (const CommandText& text : commands()) {
    const std::string part = between(script, std::string("    ") + text.name + ")\n", "      ;;\n");
    EXPECT_EQ(matches(between(part, "options='", "'"), R"(--([a-z-]+))"), in_table(text.command)) << text.name;
  }
}

TEST(Completion, ZshKnowsEveryOptionOfACommandAndNoOther) {
  const std::string script = completion_script(Shell::zsh, built_in);
  for (const CommandText& text : commands()) {
    const std::string part = between(script, std::string("\n    ") + text.name + ")\n", "      ;;\n");
    EXPECT_EQ(matches(part, R"(^        '(?:\*(?:'\{-\w\+?,)?|\(-\w --[a-z-]+\)'\{-\w\+?,)?--([a-z-]+)=?(?:\[|\}))"), in_table(text.command)) << text.name;
  }
}

TEST(Completion, FishKnowsEveryOptionOfACommandAndNoOther) {
  const std::string script = completion_script(Shell::fish, built_in);
  for (const CommandText& text : commands()) {
    const std::string pattern = std::string("^complete -c nines -n '__fish_seen_subcommand_from ") + text.name + "' -l ([a-z-]+)";
    EXPECT_EQ(matches(script, pattern.c_str()), in_table(text.command)) << text.name;
  }
}

TEST(Completion, EveryCommandIsOffered) {
  const std::string bash = completion_script(Shell::bash, built_in), zsh = completion_script(Shell::zsh, built_in);
  const std::string fish = completion_script(Shell::fish, built_in), page = manual_page(), help = full_help_text(80);
  const Names in_bash = words_of(between(bash, "words='", "'"));
  for (const CommandText& text : commands()) {
    const std::string name = text.name;
    EXPECT_TRUE(in_bash.contains(name)) << name;
    EXPECT_NE(zsh.find("'" + name + ":"), std::string::npos) << name;
    EXPECT_NE(fish.find("-n __fish_use_subcommand -a " + name + " "), std::string::npos) << name;
    EXPECT_NE(page.find("\\fB" + name + "\\fR\n"), std::string::npos) << name;
    EXPECT_NE(page.find(".BR nines\\-" + name + " (1)"), std::string::npos) << name;
    EXPECT_NE(help.find("\n  " + name + " "), std::string::npos) << name;
  }
  EXPECT_EQ(in_bash.size(), commands().size());
}

// Every value that completion offers must be accepted.
TEST(Completion, OffersOnlyWhatACommandTakes) {
  const auto offered = [](Command command, const char* option) { return choices(command, *option_named(option, bit(command)), built_in); };
  using Words = std::vector<std::string>;
  EXPECT_EQ(offered(Command::run, "format"), (Words{"table", "json", "jsonl", "csv", "markdown", "junit", "github"}));
  EXPECT_EQ(offered(Command::explain, "format"), (Words{"table", "json", "markdown", "mermaid", "dot"}));
  EXPECT_EQ(offered(Command::fuzz, "format"), (Words{"table", "json"}));
  EXPECT_EQ(offered(Command::run, "method"), (Words{"simulate", "exact", "auto", "rare"}));
  EXPECT_EQ(offered(Command::compare, "method"), (Words{"simulate", "exact", "auto"}));
  EXPECT_EQ(offered(Command::fuzz, "profile"), built_in.profiles);
  EXPECT_TRUE(offered(Command::run, "seed").empty());
  for (const CommandText& text : commands())
    for (const Option& option : options()) {
      if (option.value.words.empty() || (option.commands & bit(text.command)) == 0) continue;
      EXPECT_FALSE(choices(text.command, option, built_in).empty()) << text.name << " --" << long_name(option);
    }
}

// The help of -o and --fail-on once named files and metrics that were rejected.
TEST(Completion, HelpNamesNoValueThatIsRefused) {
  const auto refusals = [](const std::vector<std::string>& words) {
    std::vector<const char*> typed{"nines"};
    for (const std::string& word : words) typed.push_back(word.c_str());
    const auto read = read_arguments(static_cast<int>(typed.size()), typed.data());
    return read ? 0 : read.error().size();
  };
  int tried = 0;
  for (const CommandText& text : commands()) {
    std::vector<std::string> words{text.name};
    if (text.command == Command::compare) words.insert(words.end(), {"a", "b", "--gate"});
    const std::size_t before = refusals(words);
    const auto is_taken = [&](const char* option, const std::string& value) {
      std::vector<std::string> more = words;
      more.insert(more.end(), {option, value});
      EXPECT_LE(refusals(more), before) << text.name << ' ' << option << ' ' << value;
      ++tried;
    };
    if (const Option* out = option_named("out", bit(text.command)))
      for (const std::string& ending : matches(out->help, R"((\.[a-z0-9]+))")) is_taken("-o", "answer" + ending);
    if (const Option* metrics = option_named("fail-on", bit(text.command)))
      for (const std::string& metric : matches(metrics->help, R"(([a-z_]+\.[a-z0-9_]+))")) is_taken("--fail-on", metric);
  }
  EXPECT_GT(tried, 30);
}

TEST(Completion, WordsOfFittedFaultsAreThoseOfScenarios) {
  const auto known = [](const std::vector<std::string>& words, const std::vector<std::string>& names) {
    for (const std::string& word : words) EXPECT_NE(std::find(names.begin(), names.end(), word), names.end()) << word;
  };
  known(choices(Command::fit, *option_named("scope"), built_in), Enum<failure::Scope>::names());
  std::vector<std::string> effects = choices(Command::fit, *option_named("effect"), built_in);
  known(effects, Enum<failure::Effect>::names());
  effects.insert(effects.end(), {"slow", "lossy", "slow-disk", "slow-cpu"});  // nines fit rejects these: a log of outages does not contain their parameters.
  effects.insert(effects.end(), {"stop-empty", "planned-empty"});             // These follow from the lifetime of the data.
  EXPECT_EQ(effects.size(), Enum<failure::Effect>::names().size());
}

TEST(Completion, OperandsAreWhatTheSynopsisSays) {
  const auto of = [](const char* synopsis) { return operands_of({Command::help, "x", synopsis, "", "", "", nullptr}); };
  EXPECT_TRUE(of("x FILE|NAME... [options]").scenarios);
  EXPECT_TRUE(of("x FILE|NAME... [options]").files);
  EXPECT_TRUE(of("x FILE.csv --elements N [options]").files);
  EXPECT_FALSE(of("x FILE.csv --elements N [options]").scenarios);
  EXPECT_TRUE(of("x [COMMAND]").commands);
  EXPECT_EQ(of("x [a|b|c] [options]").words, (std::vector<std::string>{"a", "b", "c"}));
  EXPECT_TRUE(of("x [options]").words.empty());
  EXPECT_FALSE(of("x --out FILE [options]").files);
  EXPECT_EQ(of("x FILE|NAME FILE|NAME... [options]").least, 2u);
  EXPECT_EQ(of("x FILE|NAME FILE|NAME... [options]").most, any_number);
  EXPECT_EQ(of("x [FILE] [options]").least, 0u);
  EXPECT_EQ(of("x FILE|NAME -o RESULT [options]").most, 1u);
}

// Every page has the sections of a manual page, and no line of text begins with a character that roff reads as a request.
TEST(Manual, EveryPageHasItsSections) {
  const std::regex request(R"(^\.(TH|nh|ad|SH|TP|PP|BR|nf|fi)\b)");
  for (const CommandText& text : commands()) {
    const std::string page = manual_page(text.command);
    std::size_t last = 0;
    for (const char* name : {"NAME", "SYNOPSIS", "DESCRIPTION", "OPTIONS", "EXIT STATUS", "FILES", "ENVIRONMENT", "EXAMPLES", "SEE ALSO"}) {
      const std::size_t at = page.find(std::string("\n.SH ") + name + '\n');
      ASSERT_NE(at, std::string::npos) << text.name << ": " << name;
      EXPECT_GT(at, last);
      last = at;
    }
    EXPECT_TRUE(page.starts_with(".TH NINES\\-")) << text.name;
    EXPECT_EQ(page.find(std::string(".BR nines\\-") + text.name + " (1)"), std::string::npos) << "a page does not point to itself";
    std::istringstream lines(page);
    for (std::string line; std::getline(lines, line);) {
      EXPECT_FALSE(line.empty()) << text.name;
      EXPECT_FALSE(line.starts_with('\'')) << line;
      EXPECT_TRUE(!line.starts_with('.') || std::regex_search(line, request)) << line;
    }
  }
}

}  // namespace completion_test
}  // namespace nines::scenarios
