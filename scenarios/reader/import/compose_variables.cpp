#include "scenarios/reader/import/compose_variables.hpp"

#include <algorithm>

#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/encoding.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view letters_of_variables = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
// Longer values are certificates and the like. Leaving them out keeps a text from growing without bound.
constexpr std::size_t longest_replacement = 256;
constexpr int deepest_default = 8;

std::size_t closing_brace(std::string_view text) {
  int depth = 0;
  for (std::size_t at = 0; at < std::min(text.size(), 4 * longest_replacement); ++at) {
    depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
    if (depth == 0) return at;
  }
  return std::string_view::npos;
}

std::string interpolated(std::string_view text, const ComposeVariables& variables, int depth);

// `reference` is "$NAME" or "${...}", and `inside` is the same without '$' and braces.
std::string replacement(std::string_view reference, std::string_view inside, const ComposeVariables& variables, int depth) {
  const std::string_view name = inside.substr(0, inside.find_first_not_of(letters_of_variables));
  std::string_view rest = inside.substr(name.size());
  const auto found = variables.find(name);
  const bool is_set = found != variables.end() && !(rest.starts_with(':') && found->second.empty());
  if (rest.starts_with(':')) rest.remove_prefix(1);
  if (rest.starts_with('+')) return is_set ? interpolated(rest.substr(1), variables, depth + 1) : std::string();
  if (rest.starts_with('-') && !is_set) return interpolated(rest.substr(1), variables, depth + 1);
  return is_set && found->second.size() <= longest_replacement ? found->second : std::string(reference);
}

std::string interpolated(std::string_view text, const ComposeVariables& variables, int depth) {
  std::string out;
  for (std::size_t at = text.find('$'); at != std::string_view::npos && depth <= deepest_default && out.size() < most_import_bytes; at = text.find('$')) {
    out += text.substr(0, at);
    text.remove_prefix(at);
    const std::size_t brace = text.starts_with("${") ? closing_brace(text.substr(1)) : std::string_view::npos;
    const std::size_t length = brace != std::string_view::npos ? brace + 2 : std::min(text.find_first_not_of(letters_of_variables, 1), text.size());
    if (length == 1)
      out += '$';
    else
      out += replacement(text.substr(0, length), brace != std::string_view::npos ? text.substr(2, length - 3) : text.substr(1, length - 1), variables, depth);
    text.remove_prefix(text.starts_with("$$") ? 2 : length);
  }
  return out + std::string(text);
}

std::string_view value_in_line(std::string_view value) {
  value.remove_prefix(std::min(value.size(), value.find_first_not_of(" \t")));
  if (value.starts_with('"') || value.starts_with('\'')) return value.substr(1, value.find(value.front(), 1) - 1);
  value = value.substr(0, value.find(" #"));
  return value.substr(0, value.find_last_not_of(" \t") + 1);
}

}  // namespace

std::vector<Node::Entry> read_variable_file(const SourceFile& file) {
  std::vector<Node::Entry> entries;
  ComposeVariables earlier;
  const std::string text = as_utf8(file.text);
  std::string_view rest = text;
  for (int number = 1; !rest.empty() && entries.size() <= most_variables; ++number) {
    std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    rest.remove_prefix(line.size());
    rest.remove_prefix(rest.starts_with("\r\n") ? 2 : rest.empty() ? 0 : 1);
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t")));
    if (line.starts_with("export ")) line.remove_prefix(7);
    const std::string name(line.substr(0, line.find_first_of("=: \t")));
    const std::size_t sign = line.find_first_not_of(" \t", name.size());
    if (name.empty() || name.front() == '#' || sign == std::string_view::npos || (line[sign] != '=' && line[sign] != ':')) continue;
    const Place place{file.name, number, 1};
    entries.push_back({name, place, scalar_node(interpolated(value_in_line(line.substr(sign + 1)), earlier, 0), place)});
    earlier[name] = entries.back().value.text;
  }
  return entries;
}

void interpolate(Node& node, const ComposeVariables& variables) {
  if (node.kind == Node::Kind::scalar) node.text = interpolated(node.text, variables, 0);
  for (Node& item : node.items) interpolate(item, variables);
  for (Node::Entry& entry : node.entries) interpolate(entry.value, variables);
}

}  // namespace nines::scenarios
