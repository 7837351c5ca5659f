#include "sim/cli/commands/requirements.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/text/node.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "scenarios/reader/text/thousands.hpp"
#include "sim/cli/options/option_table.hpp"
#include "sim/cli/options/words.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {

bool is_requirements(std::string_view text) {
  const auto root = parse_yaml(text, "");
  if (!root || root->kind != Node::Kind::map) return false;
  const Node* kind = root->find("kind");
  if (kind != nullptr) return lowered(kind->text) == "requirements";
  // Without a kind, a file of requirements is recognised by its first key.
  const Option* first = root->entries.empty() ? nullptr : option_named(root->entries.front().key, bit(Command::advise));
  return first != nullptr && (first->traits & Option::recorded) != 0;
}

Result<Arguments> with_requirements(const Arguments& typed, std::string_view text, const std::string& file) {
  const auto root = parse_yaml(text, file);
  if (!root) return fail(root.error());
  Arguments arguments = typed;
  arguments.warnings = thousands_warnings(*root);
  const std::vector<Option> table = options_into(arguments);
  std::vector<std::string> names;
  for (const Option& option : table)
    if ((option.commands & bit(Command::advise)) != 0 && (option.traits & Option::recorded) != 0) names.emplace_back(long_name(option));
  Errors errors;
  std::vector<std::string> seen;
  for (const Node::Entry& entry : root->entries) {
    if (entry.key == "apiVersion" || entry.key == "kind") continue;
    const Option* option = option_named(entry.key, bit(Command::advise), table);
    if (option == nullptr || std::find(names.begin(), names.end(), long_name(*option)) == names.end()) {
      errors.push_back({entry.place, "there is no requirement " + shown(entry.key) + suggest(entry.key, names)});
      continue;
    }
    const std::string name(long_name(*option));
    if (std::find(seen.begin(), seen.end(), name) != seen.end()) errors.push_back({entry.place, "'" + entry.key + "' is given twice"});
    seen.push_back(name);
    if (typed.has_typed(name)) continue;
    if (option->value.read_node) {
      const Errors found = option->value.read_node(entry.value);
      errors.insert(errors.end(), found.begin(), found.end());
      continue;
    }
    if (option->placeholder[0] == '\0') {
      if (entry.value.text == "true") option->value.read("");
      if (entry.value.text != "true" && entry.value.text != "false") errors.push_back({entry.value.place, "'" + entry.key + "' needs true or false"});
      continue;
    }
    std::vector<std::string> values;
    for (const Node::Entry& pair : entry.value.entries)
      if (option->value.may_repeat) values.push_back(pair.key + '=' + pair.value.text);
    for (const Node& item : entry.value.items) values.push_back(item.text);
    if (entry.value.kind == Node::Kind::scalar) values.push_back(entry.value.text);
    const bool is_repeated = option->value.may_repeat;
    std::string joined;
    for (const std::string& value : values) joined += (joined.empty() ? "" : ",") + value;
    const bool is_good = !values.empty() && (is_repeated ? std::all_of(values.begin(), values.end(), option->value.read) : option->value.read(joined));
    if (is_good) continue;
    const std::string expected = option->value.expected.empty() ? "one of " + analysis::listed(split(option->value.words, ' ')) : option->value.expected;
    errors.push_back({entry.value.place, "'" + entry.key + "' needs " + expected});
  }
  if (!errors.empty()) return fail(std::move(errors));
  if (auto checked = check_premises(arguments.needs.premises); !checked) {
    for (Error& error : checked.error())
      if (error.place.line == 0) error.place = root->place;
    return fail(std::move(checked.error()));
  }
  if (!typed.has_typed("bpmn"))
    for (std::string& path : arguments.needs.business.bpmn) path = (std::filesystem::path(file).parent_path() / path).string();
  return arguments;
}

}  // namespace nines::scenarios
