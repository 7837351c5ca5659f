#include "scenarios/reader/logs/log_prefixes.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view prefix_blanks = " \t\r";

// Removes the first line from the text, and returns it without its line feed.
std::string_view take_log_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

std::string_view without_indentation(std::string_view line) { return line.substr(std::min(line.find_first_not_of(prefix_blanks), line.size())); }

// Removes the next word and one blank from a line. Returns its shape, which the same word has in every line:
// each number becomes 0, a text in brackets becomes "[]", and Compose's "name |" becomes "|". The shape is
// empty at the end of the line, and for a word of JSON, a quoted cell or a bar without a name.
std::string take_word_shape(std::string_view& line) {
  line = without_indentation(line);
  const std::size_t from = line.starts_with('[') ? line.find(']') : 0;
  std::string_view word = line.substr(0, line.find_first_of(prefix_blanks, from));
  if (word == "|" || word.find_first_of("\"{") != std::string_view::npos) return "";
  std::string shape;
  const std::string_view next = without_indentation(line.substr(word.size()));
  if (!word.empty() && next.starts_with('|') && next.find_first_not_of(prefix_blanks, 1) != 1) {
    word = line.substr(0, line.size() - next.size() + 1);
    shape = "|";
  } else if (word.starts_with('[') && word.ends_with(']')) {
    shape = "[]";
  } else {
    for (const char c : word)
      if (!is_digit(c) || !shape.ends_with('0')) shape += is_digit(c) ? '0' : c;
  }
  line.remove_prefix(std::min(word.size() + 1, line.size()));
  return shape;
}

// The shapes of the words with which all lines begin.
std::vector<std::string> shared_shapes(std::string_view text) {
  constexpr std::size_t most_words = 8;
  std::vector<std::string> shapes;
  for (bool is_first = true; !text.empty() && (is_first || !shapes.empty());) {
    std::string_view line = take_log_line(text);
    if (without_indentation(line).empty()) continue;
    std::size_t words = 0;
    for (; words < (is_first ? most_words : shapes.size()); ++words) {
      const std::string shape = take_word_shape(line);
      if (shape.empty() || (!is_first && shape != shapes[words])) break;
      if (is_first) shapes.push_back(shape);
    }
    shapes.resize(words);
    is_first = false;
  }
  return shapes;
}

std::string_view without_words(std::string_view line, std::size_t words) {
  for (std::size_t i = 0; i < words; ++i) take_word_shape(line);
  return line;
}

// The first cell of a table with bars between its columns looks like Compose's prefix. A real prefix stands
// before lines with other separators, or the name in the first line comes again before another text.
bool is_name_of_container(std::string_view text, std::size_t words) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  const auto name_in = [&](std::string_view line) {
    line = without_indentation(without_words(line, words - 1));
    return line.substr(0, line.find_first_of(prefix_blanks));
  };
  const std::string_view first = take_log_line(text), rest = without_words(first, words);
  const auto has_other_separators = [](std::string_view line) {
    return line.find('|') == std::string_view::npos && without_indentation(line).find_first_of(",;\t{") != std::string_view::npos;
  };
  if (text.empty()) return rest.find('{') != std::string_view::npos;
  while (!text.empty()) {
    const std::string_view line = take_log_line(text), other = without_words(line, words);
    if (has_other_separators(rest) && has_other_separators(other)) return true;
    if (name_in(line) == name_in(first) && other != rest) return true;
  }
  return false;
}

// How many words the prefix has. Plain words do not end one: "Node name" may stand above "Node 1".
std::size_t words_of_prefix(std::string_view text) {
  const std::vector<std::string> shapes = shared_shapes(text);
  std::size_t words = 0;
  for (std::size_t i = 0; i < shapes.size(); ++i) {
    const std::string& shape = shapes[i];
    if (shape == "|" && !is_name_of_container(text, i + 1)) break;
    const bool is_time = shape.find("0:0") != std::string::npos && shape.find_first_of(";|") == std::string::npos;
    if (is_time || shape == "|" || shape == "[]" || shape.ends_with(':') || shape.ends_with('>')) words = i + 1;
  }
  return words;
}

// Removes the codes with which terminals colour a text, such as ESC [ 3 6 m.
void remove_colour_codes(std::string& text) {
  std::size_t end = std::min(text.find('\x1b'), text.size());
  for (std::size_t at = end; at < text.size(); ++at) {
    const bool may_be_code = text.compare(at, 2, "\x1b[") == 0;
    const std::size_t last = may_be_code ? text.find_first_not_of("0123456789;", at + 2) : std::string::npos;
    if (last != std::string::npos && text[last] == 'm')
      at = last;
    else
      text[end++] = text[at];
  }
  text.resize(end);
}

}  // namespace

std::string without_line_prefixes(std::string text) {
  remove_colour_codes(text);
  const std::size_t words = words_of_prefix(text);
  if (words == 0) return text;
  std::string out;
  for (std::string_view rest = text; !rest.empty();) {
    out += without_words(take_log_line(rest), words);
    out += '\n';
  }
  if (!text.ends_with('\n')) out.pop_back();
  return out;
}

}  // namespace nines::scenarios
