#include "scenarios/reader/import/products/written_files.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "scenarios/reader/import/products/table.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_files_with_written = 1000;

bool has_part(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool writes_configuration(std::string_view script) {
  return (has_part(script, ">") || has_part(script, "tee ")) && (has_part(script, ".hcl") || has_part(script, ".json"));
}

// Whether the text has an assignment of HCL, or a block of HCL or JSON.
bool has_settings(std::string_view text) {
  return text.starts_with('{') || has_part(text, " {") || has_part(text, "{\"") || has_part(text, "{\\\"") || has_part(text, "=") ||
         has_part(text, "\":");
}

bool shares_volume(const Node& one, const Node& other) {
  const auto& mounts = items_below(other, {"volumeMounts"});
  return std::ranges::any_of(items_below(one, {"volumeMounts"}), [&](const Node& mount) {
    return std::ranges::any_of(mounts, [&](const Node& its) { return text_below(its, {"name"}) == text_below(mount, {"name"}); });
  });
}

// Replaces the escapes of echo and printf with blanks, so that each line keeps its number.
Node without_escapes(Node script) {
  std::string& text = script.text;
  for (std::size_t at = 0; at + 1 < text.size(); ++at) {
    if (text[at] != '\\' || !has_part("\"nt", std::string_view(text).substr(at + 1, 1))) continue;
    text[at] = ' ';
    if (text[at + 1] != '"') text[at + 1] = ' ';
  }
  return script;
}

}  // namespace

void add_written_files(const Node& writer, const Configuration& own, MadeNodes& made, SeenProgram& program) {
  const bool is_init = &writer != program.container;
  if (program.runs.product == nullptr || !program.product().configuration.is_often_written) return;
  if (is_init && !shares_volume(writer, *program.container)) return;
  Configuration& configuration = program.configuration;
  const auto add = [&](Node text) {
    if (configuration.files.size() < most_files_with_written) configuration.files.push_back({"written", &made.emplace_back(std::move(text))});
  };
  const std::string command = command_text(writer);
  const bool writes = writes_configuration(command);
  for (const Node& variable : own.variables) {
    const std::string name = text_below(variable, {"name"}), lower = lowered(name);
    const bool is_written = writes && has_part(command, name), is_named_so = has_part(lower, "conf") || has_part(lower, "hcl");
    // The script of an init container may be in its image.
    if (!is_written && !(is_init && is_named_so)) continue;
    if (const Node* value = variable.find("value")) {
      if (has_settings(value->text)) add(*value);
    } else if (is_named_so && below(variable, {"valueFrom", "fieldRef"}) == nullptr) {
      configuration.missing.push_back({"the variable " + name, {}, variable.place, "the scenario uses the product's defaults for the settings in it"});
    }
  }
  for (const Node* word : command_of(writer))
    if (writes_configuration(word->text) && has_settings(word->text)) add(without_escapes(*word));
}

}  // namespace nines::scenarios
