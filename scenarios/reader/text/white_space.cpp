#include "scenarios/reader/text/white_space.hpp"

#include <algorithm>

namespace nines::scenarios {
namespace {

// Follows the block scalars (`key: |`) of a text. Their lines are data, such as a script, and may contain any white space.
class BlockScalars {
 public:
  // Takes each line in turn, and returns whether it belongs to a block.
  bool contains(std::string_view line) {
    const std::size_t indentation = line.find_first_not_of(' ');
    if (line.find_first_not_of(" \t\r") == std::string_view::npos || (header_ != std::string_view::npos && indentation > header_)) return true;
    line = line.substr(0, line.find(" #"));
    line = line.substr(0, line.find_last_not_of(" \t\r+-0123456789") + 1);
    const bool is_header = line.ends_with(" |") || line.ends_with(" >");
    header_ = !is_header ? std::string_view::npos : line.find(':') == std::string_view::npos ? indentation : line.find_first_not_of(" -");
    return false;
  }

 private:
  std::size_t header_ = std::string_view::npos;  // The indentation of the key of the open block.
};

// A no-break space where YAML needs a space: in the indentation, after '-', ':' or ',', or at the end of a word. It comes with text that was copied
// from a web page, and would become a part of a key or a value. Inside of sentences, quotes and comments it is harmless.
std::size_t find_no_break_space(std::string_view line) {
  constexpr std::string_view space = "\xC2\xA0";
  if (line.find_first_not_of(' ') == line.find('#')) return std::string_view::npos;
  line = line.substr(0, std::min(line.find_first_of("\"'"), line.find(" #")));
  const std::size_t at = line.find(space), colon = line.find(':');
  if (at == std::string_view::npos) return at;
  const std::size_t before = line.substr(0, at).find_last_not_of(" -");
  if (before == std::string_view::npos || before == colon) return at;
  const bool is_in_flow = line.substr(0, at).find_first_of("{[") != std::string_view::npos;
  if (is_in_flow && std::string_view(":,{[0123456789").find(line[before]) != std::string_view::npos) return at;
  if (line.substr(0, at).find_last_not_of(" 0123456789.") == colon && line.find(' ', at) >= line.find_last_not_of(" \r")) return at;  // A quantity.
  const std::size_t after = line.find_first_not_of(" \r\xC2\xA0", at);
  const bool ends_word = after == std::string_view::npos || line[after] == '#' || after == colon;
  return ends_word && line.rfind(' ', before) <= colon + 1 ? at : std::string_view::npos;
}

}  // namespace

Errors check_white_space(std::string_view text, const std::string& file) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  const bool is_json = first != std::string_view::npos && (text[first] == '{' || text[first] == '[');
  Errors errors;
  BlockScalars blocks;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const auto at = [&](std::size_t column) { return Place{file, number, static_cast<int>(column) + 1}; };
    if (blocks.contains(line)) continue;
    const std::size_t content = line.find_first_not_of(" \t\r");
    if (const std::size_t end = line.find('\r', content); !is_json && end < line.find_last_not_of(" \t\r"))
      return {{at(end), "the line ends with a bare carriage return (CR); save the file with LF or CRLF as its line ends"}};
    if (const std::size_t space = find_no_break_space(line); space != std::string_view::npos)
      return {{at(space), "a no-break space (U+00A0), often copied from a web page, is not allowed here; replace each one with a plain space"}};
    if (const std::size_t tab = line.find('\t'); tab < content && line[content] != '#' && !is_json)
      errors.push_back({at(tab), "the indentation contains a tab; YAML requires spaces"});
  }
  return errors;
}

}  // namespace nines::scenarios
