#include "sim/commands/compare/files/variable_changes.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <set>
#include <string>

#include "scenarios/reader/import/compose_variables.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {
namespace {

// Shells set these variables by themselves.
constexpr std::array variables_of_shells{"HOME", "HOST", "HOSTNAME", "LOGNAME", "NAME",
                                         "PATH", "PWD",  "TMPDIR",   "UID",     "USER"};

std::set<std::string> variables_in(const std::string& text) {
  const auto is_of_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  std::set<std::string> names;
  for (auto at = std::ranges::find(text, '$'); at != text.end(); at = std::find(at, text.end(), '$')) {
    ++at;
    if (at != text.end() && *at == '{') ++at;
    names.emplace(at, std::find_if_not(at, text.end(), is_of_name));
  }
  names.erase("");
  return names;
}

// Compose reads the file .env next to its first file.
ComposeVariables variables_of_project(const Basis& basis) {
  const auto path = std::filesystem::path(basis.files.front().name).replace_filename(".env");
  ComposeVariables variables;
  for (const SourceFile& file : basis.files)
    if (std::filesystem::path(file.name).lexically_normal() == path.lexically_normal())
      for (const Node::Entry& entry : read_variable_file(file)) variables[entry.key] = entry.value.text;
  return variables;
}

bool may_be_set_in_shell(const std::string& name, const Basis& base) {
  const auto uses_it = [&](const SourceFile& file) {
    return file.text.find('$' + name) != std::string::npos ||
           file.text.find("${" + name) != std::string::npos;
  };
  return std::ranges::count(variables_of_shells, name) > 0 || std::ranges::any_of(base.files, uses_it);
}

// A text, and the variables with which Compose fills it in.
struct Template {
  std::string text;
  ComposeVariables variables;

  // Without such a variable, Compose stops before it changes any container.
  bool requires_variable(const std::string& name) const {
    return text.find("${" + name + ":?") != std::string::npos;
  }

  std::string value() const {
    Node node = scalar_node(text, {});
    interpolate(node, variables);
    return node.text;
  }

  std::string value_with(const std::string& name, const std::string& own_value) const {
    Template changed = *this;
    changed.variables[name] = own_value;
    return changed.value();
  }
};

std::string unknown_value_of(const std::string& name) { return '\x01' + name + '\x01'; }

bool give_same_value(Template was, Template is, const Basis& base) {
  const std::set<std::string> names = variables_in(was.text + ' ' + is.text);
  const auto is_required = [&](const std::string& name) {
    return was.requires_variable(name) || is.requires_variable(name);
  };
  for (const std::string& name : names)
    if (is_required(name))
      for (Template* side : {&was, &is}) side->variables.emplace(name, unknown_value_of(name));
  const auto holds_if_set = [&](const std::string& name) {
    const auto holds_for = [&](const std::string& value) {
      return was.value_with(name, value) == is.value_with(name, value);
    };
    return !may_be_set_in_shell(name, base) ||
           (holds_for(unknown_value_of(name)) && (is_required(name) || holds_for("")));
  };
  return !names.empty() && was.value() == is.value() && std::ranges::all_of(names, holds_if_set);
}

// The tree splits an image into its repository and its tag, but one variable may cover both.
std::string whole_image(const RawTree* image) {
  std::string text = only_value(tree_below(image, {"repository"})).value_or("");
  const RawTree* tag = tree_below(image, {"tag"});
  if (text.empty() || tag == nullptr) return text;
  std::string tag_text = only_value(tag).value_or("");
  if (tag_text.empty()) return "";
  // Docker refuses an empty tag, so a variable that gives the whole tag is required.
  const std::set<std::string> names = variables_in(tag_text);
  if (names.size() == 1 && tag_text == "${" + *names.begin() + '}')
    tag_text.insert(tag_text.size() - 1, ":?");
  return text + ':' + tag_text;
}

}  // namespace

bool keeps_value_with_variables(const RawDifference& one, const ComparedFiles& files) {
  // Only the import of a cluster reads the file .env.
  if (!one.key.starts_with("/compose/") || files.base.servers.empty() || files.head.servers.empty())
    return false;
  const auto are_same = [&](const std::string& was, const std::string& is) {
    return (was + is).find('$') != std::string::npos &&
           give_same_value({was, variables_of_project(files.base)}, {is, variables_of_project(files.head)},
                           files.base);
  };
  if (!one.key.starts_with("/compose/services/#/image/"))
    return std::ranges::equal(one.was, one.is, are_same, &RawValue::text, &RawValue::text);
  const std::string was = whole_image(one.find_in(files.before, 1));
  const std::string is = whole_image(one.find_in(files.after, 1));
  return !was.empty() && !is.empty() && are_same(was, is);
}

}  // namespace nines::scenarios
