#include "scenarios/reader/text/comments.hpp"

#include <charconv>
#include <cstddef>
#include <limits>
#include <set>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {
namespace {

// Writes the position of each '#' behind it: "#17_".
std::string with_numbered_signs(const std::string& text) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    out += text[at];
    if (text[at] == '#') out += std::to_string(at) + '_';
  }
  return out;
}

void collect_signs(const std::string& text, std::set<std::size_t>& positions) {
  for (std::size_t sign = text.find('#'); sign != std::string::npos; sign = text.find('#', sign + 1)) {
    std::size_t position = 0;
    const auto number = std::from_chars(text.data() + sign + 1, text.data() + text.size(), position);
    if (number.ec == std::errc{} && *number.ptr == '_') positions.insert(position);
  }
}

void collect_signs(const Node& node, std::set<std::size_t>& positions) {
  collect_signs(node.text, positions);
  for (const Node& item : node.items) collect_signs(item, positions);
  for (const Node::Entry& entry : node.entries) {
    collect_signs(entry.key, positions);
    collect_signs(entry.value, positions);
  }
}

}  // namespace

// The parser knows which '#' belongs to a value, for example inside quotation marks. Every other one begins a comment.
std::string without_comments(const std::string& text) {
  if (text.size() > Limits{}.bytes || text.find('#') == std::string::npos) return text;
  constexpr std::size_t unlimited = std::numeric_limits<std::size_t>::max();
  const auto root = parse_yaml(with_numbered_signs(text), "", {.bytes = unlimited, .line_bytes = unlimited});
  if (!root || root->kind != Node::Kind::map) return text;
  std::set<std::size_t> in_values;
  collect_signs(*root, in_values);
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    if (text[at] != '#' || in_values.contains(at)) {
      out += text[at++];
      continue;
    }
    out.resize(out.find_last_not_of(" \t") + 1);
    at = text.find_first_of("\r\n", at);
  }
  return out;
}

}  // namespace nines::scenarios
