#include "sim/cli/options/arguments.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string_view>
#include <thread>

#include <boost/program_options.hpp>
#include <fmt/format.h>

#include "scenarios/reader/text/suggest.hpp"
#include "scenarios/reader/text/thousands.hpp"
#include "sim/cli/options/argument_checks.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/option_table.hpp"
#include "sim/cli/options/words.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

namespace po = boost::program_options;

// The first extension of a format is the one that help and messages name.
constexpr std::pair<std::string_view, Format> extensions[] = {{".h5", Format::hdf5},     {".hdf5", Format::hdf5},   {".nc", Format::hdf5},
                                                              {".json", Format::json},   {".jsonl", Format::jsonl}, {".csv", Format::csv},
                                                              {".md", Format::markdown}, {".xml", Format::junit},   {".txt", Format::table},
                                                              {".html", Format::html},   {".mmd", Format::mermaid}, {".dot", Format::dot}};

tl::unexpected<Errors> usage(std::string what) { return fail(Place{}, std::move(what)); }

// The command that the line names, as bit(); all_commands if it names none.
unsigned command_in(int argc, const char* const* argv) {
  for (int i = 1; i < argc; ++i)
    for (const CommandText& text : commands())
      if (text.name == std::string_view(argv[i])) return bit(text.command);
  return all_commands;
}

std::string unknown_option(const std::string& typed, unsigned command) {
  std::set<std::string> names;  // Several rows may have the same name.
  for (const Option& option : options())
    if ((option.commands & command) != 0) names.insert("--" + std::string(long_name(option)));
  const std::string name = typed.substr(std::min(typed.find_first_not_of('-'), typed.size()));
  return "there is no option " + shown(typed) + suggest("--" + name.substr(0, name.find('=')), {names.begin(), names.end()});
}

std::string without_value(const Option& option) {
  const std::string name = "--" + std::string(long_name(option));
  return option.placeholder[0] == '\0' ? name + " does not accept a value" : name + " needs " + option.placeholder + ": " + option.help;
}

// Splits the command line into operands and options with their values.
Result<std::vector<po::option>> parse(int argc, const char* const* argv) {
  po::options_description described;
  std::set<std::string_view> names;
  for (const Option& option : options()) {
    if (!names.insert(long_name(option)).second) continue;  // Another row has this name already.
    if (option.placeholder[0] == '\0')
      described.add_options()(option.name, "");
    else
      described.add_options()(option.name, po::value<std::string>(), "");
  }
  described.add_options()("version", "")("operand", po::value<std::vector<std::string>>());
  po::positional_options_description positional;
  positional.add("operand", -1);
  const int style = po::command_line_style::unix_style & ~po::command_line_style::allow_guessing;
  try {
    return po::command_line_parser(argc, argv).options(described).positional(positional).style(style).run().options;
  } catch (const po::unknown_option& error) {
    return usage(unknown_option(error.get_option_name(), command_in(argc, argv)));
  } catch (const po::error_with_option_name& error) {
    const std::string name = error.get_option_name();
    const Option* option = option_named(std::string_view(name).substr(std::min(name.size(), name.find_first_not_of('-'))));
    return usage(option == nullptr ? error.what() : without_value(*option));
  } catch (const std::exception& error) {
    return usage(error.what());
  }
}

// Stores the value of an option. Returns the error message, or nothing.
std::string read_value(const Option& option, const std::string& text) {
  const OptionValue& value = option.value;
  if (text.empty() && option.placeholder[0] != '\0') return without_value(option);
  if (value.read(text)) return {};
  const std::string name = "--" + std::string(long_name(option));
  if (!value.expected.empty()) return name + " needs " + value.expected + ", not " + shown(text);
  return name + " accepts " + analysis::listed(split(value.words, ' ')) + ", not " + shown(text);
}

// Options that change the scenario are left out: their values are checked with it.
void warn_of_thousands(const Option& option, const std::string& text, Errors& warnings) {
  if (!has_word("N RATE SIZE TIME AMOUNT YAML ID=N METRIC=AMOUNT NAME=A,B,...", option.placeholder) || !option.value.setting.empty()) return;
  const std::string name(long_name(option));
  const std::size_t equals = text.find('=');
  for (const std::string& what : thousands_warnings(equals == std::string::npos ? name : text.substr(0, equals), text))
    warnings.push_back({Place{}, fmt::format("--{}: {}", name, what)});
}

}  // namespace

const char* word(Command command) { return text_of(command).name; }

std::optional<Format> format_of_extension(const std::string& path) {
  const std::string extension = std::filesystem::path(path).extension().string();
  for (const auto& [known, format] : extensions)
    if (extension == known) return format;
  return std::nullopt;
}

std::string_view extension_of(Format format) {
  for (const auto& [extension, known] : extensions)
    if (format == known) return extension;
  return {};
}

Result<Arguments> read_arguments(int argc, const char* const* argv) {
  auto parsed = parse(argc, argv);
  if (!parsed) return fail(std::move(parsed.error()));
  Arguments arguments;
  std::vector<std::string> words;
  for (const po::option& one : *parsed) {
    if (one.string_key == "operand" || one.string_key.empty()) words.insert(words.end(), one.value.begin(), one.value.end());
    if (one.string_key == "version") words.insert(words.begin(), "version");
    if (one.string_key == "help") arguments.help = true;
    if (one.string_key == "full") arguments.full = true;  // 'nines --help --full' returns before the options are read.
  }
  if (words.empty() && arguments.help) return arguments;
  auto command = command_named(words.empty() ? "" : words.front());
  if (!command) return fail(std::move(command.error()));
  arguments.command = *command;
  arguments.operands.assign(words.begin() + 1, words.end());
  if (arguments.help) return arguments;

  Errors errors;
  const auto wrong = [&](std::string what) { errors.push_back({Place{}, std::move(what)}); };
  const std::vector<Option> table = options_into(arguments);
  for (const po::option& one : *parsed) {
    const std::string& name = one.string_key;
    if (name == "operand" || name.empty() || name == "version") continue;
    const Option* option = option_named(name, bit(*command), table);
    if (option == nullptr) {
      wrong(std::string("nines ") + word(*command) + " has no option --" + name);
      continue;
    }
    if (!option->value.may_repeat && arguments.has_typed(long_name(*option)))
      wrong("--" + name + " is given twice" + (name == "out" ? std::string(": nines ") + word(*command) + " writes one file" : ""));
    arguments.typed.emplace_back(long_name(*option));
    const std::string text = one.value.empty() ? "" : one.value.front();
    if (std::string what = read_value(*option, text); !what.empty()) wrong(std::move(what));
    warn_of_thousands(*option, text, arguments.warnings);
  }
  check_arguments(arguments, errors);
  if (!errors.empty()) return fail(std::move(errors));
  return arguments;
}

int Arguments::threads() const { return jobs > 0 ? jobs : static_cast<int>(std::max(1u, std::thread::hardware_concurrency())); }

std::vector<std::string> Arguments::canonical_words() const {
  std::vector<std::string> words{"nines", word(command)};
  words.insert(words.end(), operands.begin(), operands.end());
  Arguments copy = *this;
  const std::vector<Option> table = options_into(copy);
  for (const Setting& setting : settings) {
    const auto brief = std::find_if(table.begin(), table.end(),
                                    [&](const Option& option) { return option.value.setting == setting.path && (option.commands & bit(command)) != 0; });
    if (brief == table.end()) {
      words.insert(words.end(), {"--set", setting.path + '=' + setting.value});
      continue;
    }
    // This option may be given only once, so only the last value is written.
    const bool is_replaced =
        std::any_of(&setting + 1, settings.data() + settings.size(), [&](const Setting& later) { return later.path == setting.path; });
    if (!is_replaced) words.insert(words.end(), {"--" + std::string(long_name(*brief)), setting.value});
  }
  for (std::string& one : recorded_options(table, command)) words.push_back(std::move(one));
  return words;
}

std::string Arguments::canonical() const { return shell_line(canonical_words()); }

bool Arguments::limits_replications() const {
  return std::any_of(settings.begin(), settings.end(), [](const Setting& setting) { return setting.path == "simulation.replications"; });
}

std::string Arguments::as_typed(std::string message) const {
  for (const std::string& name : typed) {
    const Option* option = option_named(name, bit(command));
    if (option == nullptr || option->value.setting.empty()) continue;
    const std::string long_form = "--set " + option->value.setting + '=';
    for (std::size_t at = message.find(long_form); at != std::string::npos; at = message.find(long_form, at))
      message.replace(at, long_form.size(), "--" + name + ' ');
  }
  return message;
}

}  // namespace nines::scenarios
