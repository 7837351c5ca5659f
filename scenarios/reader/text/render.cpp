#include "scenarios/reader/text/render.hpp"

#include <algorithm>

#include "models/base/characters.hpp"

namespace nines::scenarios {

namespace {

std::string_view line_of(std::string_view text, int number) {
  std::size_t start = 0;
  for (int line = 1; line < number; ++line) {
    const std::size_t end = text.find('\n', start);
    if (end == std::string_view::npos) return {};
    start = end + 1;
  }
  std::string_view line = text.substr(start, text.find('\n', start) - start);
  if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
  return line;
}

constexpr bool continues(char c) { return (static_cast<unsigned char>(c) & 0xc0u) == 0x80u; }  // Whether the byte continues a character in UTF-8.

// The most bytes of a line that are shown. A longer line is cut on both sides of the error.
constexpr std::size_t widest = 150;

void append_line_and_caret(std::string& out, std::string_view line, int column) {
  std::size_t at = std::min(static_cast<std::size_t>(std::max(column, 1) - 1), line.size());
  if (line.size() > widest) {
    std::size_t from = at > widest / 2 ? at - widest / 2 : 0;
    while (from < line.size() && continues(line[from])) ++from;
    std::size_t to = std::min(line.size(), from + widest);
    while (to < line.size() && continues(line[to])) ++to;
    line = line.substr(from, to - from);
    at = std::min(at - std::min(at, from), line.size());
  }
  out += "  " + safe_lines(line) + "\n  ";  // A file cannot send commands to the terminal or to a CI system.
  for (const char c : line.substr(0, at))
    if (!continues(c)) out += c == '\t' ? '\t' : ' ';  // One blank for each character, however many bytes it has.
  out += "^\n";
}

}  // namespace

std::string render(const Errors& errors, std::string_view text, std::string_view severity) {
  std::string out;
  for (const auto& error : errors) {
    out += safe_line(error.place.file);
    if (error.place.line > 0) out += ':' + std::to_string(error.place.line) + ':' + std::to_string(error.place.column);
    out += ": ";
    out += severity;
    out += ": " + safe_line(error.what) + '\n';
    if (error.place.line > 0)
      if (const std::string_view line = line_of(text, error.place.line); !line.empty()) append_line_and_caret(out, line, error.place.column);
  }
  return out;
}

}  // namespace nines::scenarios
