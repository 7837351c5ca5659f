#include "scenarios/reader/import/documents.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/yaml_size.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_pieces = 10'000, most_file_values = 2'000'000;
constexpr std::string_view blanks = " \t\r\n";

// A part of a file, and the number of lines before it.
struct Piece {
  std::string text;
  int lines_before = 0;
};

// The end of the JSON value at the beginning of the text.
std::size_t end_of_json(std::string_view text) {
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (is_quoted && c == '\\')
      ++at;
    else if (c == '"')
      is_quoted = !is_quoted;
    else if (!is_quoted && (c == '{' || c == '['))
      ++depth;
    else if (!is_quoted && (c == '}' || c == ']') && --depth == 0)
      return at + 1;
  }
  return text.size();
}

// The end of the YAML document at the beginning of the text. A document of kubectl begins with `apiVersion`, so the second such line belongs to the
// next document.
std::size_t end_of_yaml(std::string_view text) {
  bool has_version = false;
  for (std::size_t line = 0; line < text.size();) {
    const std::string_view rest = text.substr(line);
    const bool is_version = rest.starts_with("apiVersion:");
    if (line > 0 && (rest.starts_with("---") || rest.starts_with('{') || (is_version && has_version))) return line;
    has_version = has_version || is_version;
    const std::size_t end = rest.find('\n');
    line = end == std::string_view::npos ? text.size() : line + end + 1;
  }
  return text.size();
}

std::vector<Piece> pieces_of(std::string_view text) {
  std::vector<Piece> pieces;
  int lines = 0;
  const auto skip = [&](std::size_t bytes) {
    lines += static_cast<int>(std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(bytes), '\n'));
    text.remove_prefix(bytes);
  };
  for (;;) {
    const std::string_view before = text.substr(0, text.find_first_not_of(blanks));
    const std::size_t indentation = before.size() - (before.find_last_not_of(' ') + 1);
    skip(before.size());
    if (text.starts_with(utf8_mark)) {  // PowerShell may write a mark for every command that appends to the file.
      skip(utf8_mark.size());
      continue;
    }
    if (text.starts_with("---") || text.starts_with("...")) {
      skip(3);
      continue;
    }
    if (text.starts_with('#')) {  // `helm template` prints documents that consist of comments.
      skip(std::min(text.size(), text.find_first_of("\r\n")));
      continue;
    }
    if (text.empty() || pieces.size() > most_pieces) return pieces;
    const bool is_json = text.front() == '{' || text.front() == '[';
    const std::size_t end = is_json ? end_of_json(text) : end_of_yaml(text);
    std::string piece = std::string(indentation, ' ').append(text.substr(0, end));
    if (is_json && piece.find('\n') == std::string::npos) std::replace(piece.begin(), piece.end(), '\r', '\n');  // JSON allows a bare CR.
    pieces.push_back({std::move(piece), lines});
    skip(end);
  }
}

// A part of the text, whose lines keep their numbers.
std::string only_part(std::string_view text, std::size_t begin, std::size_t end) {
  const std::string_view before = text.substr(0, begin);
  return std::string(static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n')), '\n').append(text.substr(begin, end - begin));
}

// Removes the headers that `curl -i` prints, and the report that `helm install --dry-run` prints around the manifests.
std::string without_report(std::string text) {
  if (text.starts_with("HTTP/")) return only_part(text, std::min({text.find("\n\n"), text.find("\n\r\n"), text.size()}), text.size());
  const std::size_t title = text.find("\nMANIFEST:");
  if (title == std::string::npos) return text;
  const std::size_t begin = title + std::string_view("\nMANIFEST:").size();
  return only_part(text, begin, text.find("\nNOTES:", begin));
}

// Keys do not count here.
std::size_t count_values(std::string_view text) {
  const YamlSize size = measure_yaml(text, 2 * most_file_values + 2, text.size());
  return size.values - std::min(size.keys, size.values / 2);
}

void move_down(Node& node, int lines) {
  node.place.line += lines;
  for (Node& item : node.items) move_down(item, lines);
  for (Node::Entry& entry : node.entries) {
    entry.place.line += lines;
    move_down(entry.value, lines);
  }
}

}  // namespace

Result<std::vector<Node>> read_documents(const SourceFile& file, AliasBudget* aliases) {
  AliasBudget own;
  if (aliases == nullptr) aliases = &own;
  const Place whole{file.name, 0, 0};
  if (file.text.size() > most_import_bytes) return fail(whole, "the file has more than 16 MiB; give only the resources of one cluster");
  const std::string text = without_report(as_utf8(file.text));
  const std::vector<Piece> pieces = pieces_of(text);
  if (pieces.size() > most_pieces) return fail(whole, "the file has more than 10,000 documents; give only the resources of one cluster");
  if (pieces.size() > 1)
    if (auto counted = check_value_count(file.name, text); !counted) return fail(std::move(counted.error()));
  std::vector<Node> roots;
  Errors errors;
  const auto read = [&](const Piece& piece) {
    auto root = read_list({file.name, piece.text}, aliases);
    if (root) {
      move_down(*root, piece.lines_before);
      roots.push_back(std::move(*root));
      return;
    }
    for (Error& error : root.error()) {
      if (error.place.line > 0) error.place.line += piece.lines_before;
      errors.push_back(std::move(error));
    }
  };
  for (const Piece& piece : pieces) {
    read(piece);
    if (aliases->is_exceeded()) break;
  }
  if (pieces.empty()) read({text, 0});  // Reports that the file is empty.
  if (!errors.empty()) return fail(std::move(errors));
  return roots;
}

bool has_no_values(const SourceFile& file) {
  for (std::string_view rest = file.text; !rest.empty();) {
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    if (line.starts_with(utf8_mark)) line.remove_prefix(utf8_mark.size());
    line = line.substr(0, line.find('#'));
    if (line.find_first_not_of(" \t\r-{}") != std::string_view::npos) return false;
  }
  return true;
}

Result<void> check_value_count(const std::string& file, std::string_view text) {
  if (count_values(text) <= most_file_values) return {};
  return fail(Place{file, 0, 0}, "the file has more than 2,000,000 values; give only the resources of one cluster");
}

Result<void> ImportSize::add(const SourceFile& file) {
  const bool is_first = bytes_ == 0;  // The limits of a single file have messages of their own.
  bytes_ += file.text.size();
  values_ += count_values(file.text);
  if (is_first || (bytes_ <= 2 * most_import_bytes && values_ <= most_file_values)) return {};
  return fail(Place{file.name, 0, 0}, fmt::format("together, the files up to this one exceed {}; give only the resources of one cluster",
                                                  values_ > most_file_values ? "2,000,000 values" : "32 MiB"));
}

}  // namespace nines::scenarios
