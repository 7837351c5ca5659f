#include "scenarios/reader/import/products/lookup.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/properties.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

char folded(char c) { return c == '-' || c == '.' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool is_in_name(char c) { return is_digit(c) || folded(c) == '_' || (folded(c) >= 'a' && folded(c) <= 'z'); }

bool begins_comment(std::string_view text, std::size_t at) {
  return (text[at] == '#' || text.substr(at, 2) == "//") && (at == 0 || std::string_view(" \t\n").find(text[at - 1]) != std::string_view::npos);
}

// Whether this is the setting as a key, a flag or an environment variable.
bool is_name_of(std::string_view written, std::string_view setting) {
  if (written.size() < setting.size()) return false;
  std::string name(written);
  std::transform(name.begin(), name.end(), name.begin(), folded);
  if (!name.ends_with(setting)) return false;
  name.resize(name.size() - setting.size());
  const auto has_prefix = [&](const KnownProduct& product) { return std::ranges::count(product.configuration.prefixes, name) > 0; };
  return name.empty() || name == "_" || name == "__" || std::ranges::any_of(known_products(), has_prefix);
}

// Finds `name=value`, `name: value`, `"name": value` and `--name value` in a line of a command, a script, YAML, JSON, TOML or properties.
std::optional<ProductValue> find_in_line(std::string_view line, std::string_view setting) {
  std::optional<ProductValue> found;
  for (std::size_t at = 0; at < line.size() && line[at] != '#' && !begins_comment(line, at);) {
    const std::size_t begin = at;
    while (at < line.size() && is_in_name(line[at])) ++at;
    const std::string_view name = line.substr(begin, at - begin);
    if (name.empty()) ++at;
    if (!is_name_of(name, setting)) continue;
    const std::size_t first = std::min(line.find_first_not_of(" \t\"'=:", at), line.size());
    const bool is_flag = name.starts_with('-'), is_assigned = line.substr(at, first - at).find_first_of("=:") != std::string_view::npos;
    const std::string_view value = line.substr(first, line.find_first_of(" \t\r\"'\\", first) - first);
    const std::string_view bare = value.starts_with('$') ? value : value.substr(0, value.find_last_not_of(",};") + 1);
    if (is_assigned && !bare.empty())
      found = {std::string(name), std::string(bare), {}};
    else if (is_flag)
      found = {std::string(name), bare.empty() || bare.starts_with('-') ? "true" : std::string(bare), {}};
    at = first + bare.size();
  }
  return found;
}

std::optional<ProductValue> find_in_text(std::string_view text, const Place& place, std::string_view setting) {
  const bool has_lines = text.find('\n') != std::string_view::npos || place.line == 0;
  std::optional<ProductValue> found;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (auto here = find_in_line(line, setting)) {
      found = std::move(here);
      found->place = place;
      found->line = has_lines ? number : 0;
    }
  }
  return found;
}

bool holds_properties(const SeenProgram& program, const Configuration::File& file) {
  const bool is_of_java = program.runs.product != nullptr && program.product().configuration.as_read != nullptr;
  return is_of_java && file.path.find(".properties") != std::string::npos;
}

// Java compares keys exactly.
std::optional<ProductValue> find_in_properties(const Node& file, std::string_view setting) {
  std::string key(setting);
  std::ranges::replace(key, '_', '.');
  const bool has_lines = file.text.find('\n') != std::string::npos || file.place.line == 0;
  std::optional<ProductValue> found;
  for (Property& one : read_properties(file.text).value_or(std::vector<Property>()))
    if (one.key == key) found = {key, std::move(one.value), file.place, has_lines ? one.line : 0};
  return found;
}

bool ignores_variable(const SeenProgram& program, const std::string& name) {
  const auto ignores = program.runs.product == nullptr ? nullptr : program.product().configuration.ignores_variable;
  return ignores != nullptr && ignores(program, name);
}

bool holds_file(std::string_view variable) {
  const auto is_its_own = [&](const KnownProduct& product) { return product.configuration.variable_of_file == variable; };
  return !variable.empty() && std::ranges::any_of(known_products(), is_its_own);
}

std::vector<const Node*> configuration_texts(const SeenProgram& program) {
  std::vector<const Node*> texts;
  texts.reserve(program.configuration.files.size());
  for (const auto& file : program.configuration.files)
    if (!holds_properties(program, file)) texts.push_back(file.text);
  for (const Node& variable : program.configuration.variables)
    if (const Node* value = variable.find("value"); value != nullptr && holds_file(text_below(variable, {"name"}))) texts.push_back(value);
  return texts;
}

// The next name from `at` on that is not in a comment; empty at the end of the text. `at` moves behind it.
std::string_view next_name(std::string_view text, std::size_t& at) {
  while (at < text.size() && !is_in_name(text[at])) at = begins_comment(text, at) ? std::min(text.find('\n', at), text.size()) : at + 1;
  const std::size_t begin = at;
  while (at < text.size() && is_in_name(text[at])) ++at;
  return text.substr(begin, at - begin);
}

std::size_t end_of_brackets(std::string_view text, std::size_t at) {
  for (int depth = 0; at < text.size(); ++at) {
    if (text[at] == '[' || text[at] == '{') ++depth;
    if ((text[at] == ']' || text[at] == '}') && --depth == 0) return at + 1;
  }
  return at;
}

// The end of the lines of YAML that belong to a key with this indentation. `at` is the end of the key's line.
std::size_t end_of_indented(std::string_view text, std::size_t at, std::size_t indentation) {
  while (at < text.size()) {
    const std::size_t first = text.find_first_not_of(' ', at + 1);
    if (first == std::string_view::npos || first - at - 1 + (text[first] == '-' ? 1 : 0) <= indentation) return at;
    at = std::min(text.find('\n', first), text.size());
  }
  return at;
}

std::string without_comments(std::string_view text) {
  std::string kept;
  for (std::size_t at = 0; at < text.size();)
    if (begins_comment(text, at))
      at = text.find('\n', at);
    else
      kept += text[at++];
  return kept;
}

}  // namespace

std::optional<ProductValue> find_value(const SeenProgram& program, std::string_view setting) {
  if (program.decider == nullptr || std::ranges::count(program.decided_settings, setting) == 0) return find_own_value(program, setting);
  return find_own_value(*program.decider, setting);
}

std::optional<ProductValue> find_own_value(const SeenProgram& program, std::string_view setting) {
  std::optional<ProductValue> found;
  const auto take = [&](std::optional<ProductValue> value) {
    if (value) found = std::move(value);
  };
  const Configuration& configuration = program.configuration;
  for (const auto& file : configuration.files)
    if (!file.path.ends_with(".sh"))
      take(holds_properties(program, file) ? find_in_properties(*file.text, setting) : find_in_text(file.text->text, file.text->place, setting));
  for (const Node& variable : configuration.variables) {
    const std::string name = text_below(variable, {"name"}), text = text_below(variable, {"value"});
    const bool has_value = variable.find("value") == nullptr || !text.empty();
    if (is_name_of(name, setting) && has_value && !ignores_variable(program, name)) found = {name, text, variable.place};
    if (holds_file(name)) take(find_in_text(text, variable.place, setting));
  }
  const auto words = command_of(*program.container);
  for (std::size_t w = 0; w < words.size(); ++w) {
    const bool takes_next = words[w]->text.starts_with('-') && is_name_of(words[w]->text, setting) && w + 1 < words.size();
    take(find_in_text(takes_next ? words[w]->text + ' ' + words[w + 1]->text : words[w]->text, words[w]->place, setting));
  }
  if (found && found->text.size() > 3 && found->text.starts_with('$'))  // $(NAME) or ${NAME}
    if (const Node* value = configuration.variable(found->text.substr(2, found->text.size() - 3))) found = {found->name, value->text, value->place};
  if (const auto as_read = program.runs.product == nullptr ? nullptr : program.product().configuration.as_read; found && as_read != nullptr)
    found->text = as_read(setting, found->text);
  return found;
}

std::vector<std::string> whole_values_in(std::string_view text, std::string_view setting) {
  std::vector<std::string> values;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view name = next_name(text, at);
    if (!is_name_of(name, setting)) continue;
    const std::size_t begin = at - name.size(), first = std::min(text.find_first_not_of(" \t\r\"'=:", at), text.size());
    const std::size_t before = begin == 0 ? std::string_view::npos : text.find_last_not_of(' ', begin - 1);
    const bool is_block = first < text.size() && (text[first] == '[' || text[first] == '{');
    const bool is_assigned = text.substr(at, first - at).find_first_of("=:") != std::string_view::npos && text.substr(first, 2) != "//";
    if (!is_block && !is_assigned && !name.starts_with('-') && before != std::string_view::npos && text[before] != '\n') continue;
    at = is_block                        ? end_of_brackets(text, first)
         : text.substr(first, 1) == "\n" ? end_of_indented(text, first, begin - (before + 1))
                                         : std::min(text.find_first_of(" \t\r\n\"'", first), text.size());
    values.push_back(without_comments(text.substr(first, at - first)));
  }
  return values;
}

std::vector<std::string> whole_values(const SeenProgram& program, std::string_view setting) {
  std::vector<std::string> values = whole_values_in(command_text(*program.container), setting);
  for (const Node* text : configuration_texts(program)) {
    std::vector<std::string> more = whole_values_in(text->text, setting);
    std::move(more.begin(), more.end(), std::back_inserter(values));
  }
  for (const auto& file : program.configuration.files)
    if (const auto value = holds_properties(program, file) ? find_in_properties(*file.text, setting) : std::nullopt)
      values.push_back(program.product().configuration.as_read(setting, value->text));
  for (const Node& variable : program.configuration.variables)
    if (is_name_of(text_below(variable, {"name"}), setting))
      values.push_back(variable.find("value") == nullptr ? "$" : text_below(variable, {"value"}));
  return values;
}

std::optional<std::string> value_in_block(const SeenProgram& program, std::string_view block, std::string_view setting) {
  std::optional<std::string> found;
  if (block.empty()) return found;
  for (const std::string& text : whole_values(program, block))
    for (std::string& value : whole_values_in(text, setting)) found = std::move(value);
  return found;
}

std::optional<ProductValue> label_of_block(const SeenProgram& program, std::string_view block) {
  for (const Node* node : configuration_texts(program)) {
    const std::string_view text = node->text;
    for (std::size_t at = 0; at < text.size();) {
      if (next_name(text, at) != block) continue;
      const std::size_t first = std::min(text.find_first_not_of(" \t\r\n\":=[{", at), text.size());
      std::size_t end = first;
      while (end < text.size() && is_in_name(text[end])) ++end;
      const std::size_t next = text.find_first_not_of(" \t\r\n\"=", end);
      if (end == first || next == std::string_view::npos || (text[next] != '{' && text[next] != ':')) continue;
      const auto line = std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(at), '\n') + 1;
      const bool has_lines = text.find('\n') != std::string_view::npos || node->place.line == 0;
      return ProductValue{std::string(block), std::string(text.substr(first, end - first)), node->place, has_lines ? static_cast<int>(line) : 0};
    }
  }
  return std::nullopt;
}

Software software_configured_in(SeenProgram program) {
  for (const KnownProduct& product : known_products()) {
    program.runs = {.product = &product};
    const auto is_set = [&](std::string_view setting) { return find_value(program, setting).has_value(); };
    if (std::ranges::any_of(product.images.own_settings, is_set)) return program.runs;
  }
  return {};
}

bool has_word(const SeenProgram& program, std::string_view word) {
  return command_text(*program.container).find(' ' + std::string(word)) != std::string::npos;
}

// The lines of a text are lines of the user's file only if the text is a whole file or a block below '|'.
Place place_in_file(const ProductValue& value, std::span<const SourceFile> files) {
  const Place& place = value.place;
  Place own{place.file, place.line + value.line, 1};
  const auto file = std::find_if(files.begin(), files.end(), [&](const SourceFile& one) { return one.name == place.file; });
  if (place.line == 0) return own;
  if (value.line == 0 || file == files.end()) return place;
  const std::string text = as_utf8(file->text);
  std::size_t at = 0;
  for (int line = 1; line < place.line; ++line) at = std::min(text.find('\n', at), text.size() - 1) + 1;
  at += static_cast<std::size_t>(place.column - 1);
  return at < text.size() && text[at] == '|' ? own : place;
}

}  // namespace nines::scenarios
