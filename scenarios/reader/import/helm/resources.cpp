#include "scenarios/reader/import/helm/resources.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// The line of the file with this number, counted from 1.
std::string_view line_of(std::string_view text, int number) {
  for (int line = 1; line < number; ++line) {
    const std::size_t end = text.find('\n');
    if (end == std::string_view::npos) return {};
    text.remove_prefix(end + 1);
  }
  return text.substr(0, text.find('\n'));
}

std::size_t indentation(std::string_view line) { return std::min(line.find_first_not_of(' '), line.size()); }

}  // namespace

void set_place(Node& node, const Place& place) {
  node.place = place;
  for (Node& item : node.items) set_place(item, place);
  for (auto& entry : node.entries) {
    entry.place = place;
    set_place(entry.value, place);
  }
}

void move_places(Node& node, int lines, int columns) {
  const auto move = [&](Place& place) {
    place.line += lines;
    place.column += columns;
  };
  move(node.place);
  for (Node& item : node.items) move_places(item, lines, columns);
  for (auto& entry : node.entries) {
    move(entry.place);
    move_places(entry.value, lines, columns);
  }
}

Result<Node> read_inner(const Node& text, const SourceFile& file, AliasBudget* aliases) {
  auto inner = read_values(SourceFile{file.name, text.text}, aliases);
  // A block begins in the line below its '|'. Any other text has one place: that of its first character.
  const std::size_t first = std::min(text.text.find_first_not_of('\n'), text.text.size());
  const std::string_view wanted = line_of(std::string_view(text.text).substr(first), 1);
  int line = text.place.line;
  std::string_view written;
  for (int after = 0; after < 2; ++after) {
    written = line_of(file.text, text.place.line + after);
    line = text.place.line + after;
    if (!wanted.empty() && written.size() >= wanted.size() && written.substr(indentation(written)).starts_with(wanted.substr(indentation(wanted))))
      break;
    written = {};
  }
  const bool is_block = !written.empty() && text.text.find('\n') != std::string::npos;
  const int lines = line - 1 - static_cast<int>(first), columns = static_cast<int>(indentation(written)) - static_cast<int>(indentation(wanted));
  if (!inner) {
    Errors errors = inner.error();
    for (Error& error : errors) {
      if (error.place.line == 0 || !is_block) {
        error.place = text.place;
      } else {
        error.place.line += lines;
        error.place.column += columns;
      }
    }
    return fail(std::move(errors));
  }
  if (is_block)
    move_places(*inner, lines, columns);
  else
    set_place(*inner, text.place);
  return inner;
}

void set_by_path(Node& values, std::string_view path, const Node& value) {
  Node* at = &values;
  while (!path.empty()) {
    std::string key;
    std::size_t end = 0;
    for (; end < path.size() && path[end] != '.' && path[end] != '['; ++end) {
      if (path[end] == '\\' && end + 1 < path.size()) ++end;
      key += path[end];
    }
    if (!key.empty()) {
      if (at->kind != Node::Kind::map) *at = Node{.kind = Node::Kind::map, .place = value.place, .entries = {}};
      auto found = std::find_if(at->entries.begin(), at->entries.end(), [&](const Node::Entry& entry) { return entry.key == key; });
      if (found == at->entries.end()) found = at->entries.insert(found, {key, value.place, Node{.place = value.place, .entries = {}}});
      at = &found->value;
    }
    path.remove_prefix(end);
    if (path.starts_with('[')) {
      const std::size_t close = std::min(path.find(']'), path.size());
      const auto index = read_whole(path.substr(1, close - 1));
      if (!index || *index < 0 || *index > 1000) return;  // Helm refuses it.
      if (at->kind != Node::Kind::list) *at = Node{.kind = Node::Kind::list, .place = value.place, .entries = {}};
      while (at->items.size() <= static_cast<std::size_t>(*index)) at->items.push_back(Node{.place = value.place, .entries = {}});
      at = &at->items[static_cast<std::size_t>(*index)];
      path.remove_prefix(std::min(close + 1, path.size()));
    }
    if (path.starts_with('.')) path.remove_prefix(1);
  }
  *at = value;
}

}  // namespace nines::scenarios
