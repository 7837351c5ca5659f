#include "models/base/characters.hpp"

#include <algorithm>
#include <initializer_list>

namespace nines {

Character first_character(std::string_view text) {
  if (text.empty()) return {};
  const auto byte = [&](std::size_t at) { return static_cast<char32_t>(static_cast<unsigned char>(text[at])); };
  const char32_t lead = byte(0);
  if (lead < 0x80) return {lead, 1};
  const std::size_t length = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
  if (lead < 0xc2 || lead > 0xf4 || length > text.size()) return {};
  char32_t code = lead & (0x7fu >> length);
  for (std::size_t at = 1; at < length; ++at) {
    if ((byte(at) & 0xc0u) != 0x80u) return {};
    code = code << 6 | (byte(at) & 0x3fu);
  }
  const bool is_overlong = (length == 3 && code < 0x800) || (length == 4 && code < 0x10000);
  const bool is_surrogate = code >= 0xd800 && code < 0xe000;
  return is_overlong || is_surrogate || code > 0x10ffff ? Character{} : Character{code, length};
}

bool is_control(char32_t code) {
  return code < 0x20 || (code >= 0x7f && code < 0xa0) || code == 0x2028 || code == 0x2029 || (code >= 0x202a && code <= 0x202e) ||
         (code >= 0x2066 && code <= 0x2069);
}

bool is_name_character(char32_t code) {
  const bool is_space =
      code == 0xa0 || code == 0x1680 || (code >= 0x2000 && code <= 0x200b) || code == 0x202f || code == 0x205f || code == 0x3000 || code == 0xfeff;
  return code >= 0x80 && !is_space && !is_control(code) && (code & 0xfffe) != 0xfffe;
}

namespace {

enum class Tabs : unsigned char { replaced, kept };

// Where "::" begins the line, behind any white space. GitHub Actions runs such a line as a command.
std::size_t command_at_start(std::string_view line) {
  std::size_t begin = 0;
  while (begin < line.size()) {
    const Character next = first_character(line.substr(begin));
    if (next.code != ' ' && next.code != '\t' && (next.code < 0x80 || is_name_character(next.code))) break;
    begin += next.length;
  }
  return line.substr(begin).starts_with("::") ? begin : std::string_view::npos;
}

// GitHub Actions also runs "##[name]text" anywhere, and Azure Pipelines runs "##vso[name]text".
void break_commands(std::string& line, char instead) {
  if (const std::size_t at = command_at_start(line); at != std::string_view::npos && line.find("::", at + 2) != std::string::npos) line[at] = instead;
  for (const std::string_view command : {"##[", "##vso["})
    for (std::size_t at = line.find(command); at != std::string::npos; at = line.find(command, at)) line[at + 1] = instead;
}

std::string safe_line_of(std::string_view text, char instead, Tabs tabs) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const Character next = first_character(text);
    const bool is_good = next.length > 0 && (!is_control(next.code) || (next.code == '\t' && tabs == Tabs::kept));
    if (is_good)
      out += text.substr(0, next.length);
    else
      out += instead;
    text.remove_prefix(std::max<std::size_t>(next.length, 1));
  }
  break_commands(out, instead);
  return out;
}

}  // namespace

std::string safe_line(std::string_view text, char instead) { return safe_line_of(text, instead, Tabs::replaced); }

std::string without_commands(std::string text) {
  for (std::size_t colons = text.find("::"); colons != std::string::npos; colons = text.find("::", text.find_first_of("\r\n", colons))) {
    const std::size_t line = text.find_last_of("\r\n", colons) + 1;
    if (command_at_start(std::string_view(text).substr(line)) == colons - line) text[colons] = '?';
  }
  return text;
}

std::string safe_lines(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    out += without_commands(safe_line_of(text.substr(0, end), '?', Tabs::kept));
    if (end < text.size()) out += '\n';
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

}  // namespace nines
