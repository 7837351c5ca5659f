#include "models/base/characters.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <initializer_list>
#include <memory>

#include <utf8proc.h>

namespace nines {

namespace {

const utf8proc_uint8_t* bytes_of(std::string_view text) { return reinterpret_cast<const utf8proc_uint8_t*>(text.data()); }

}  // namespace

Character first_character(std::string_view text) {
  utf8proc_int32_t code = 0;
  const utf8proc_ssize_t length = utf8proc_iterate(bytes_of(text), std::ssize(text), &code);
  return length > 0 ? Character{static_cast<char32_t>(code), static_cast<std::size_t>(length)} : Character{};
}

std::string utf8_of(char32_t code) {
  std::array<utf8proc_uint8_t, 4> bytes{};
  return {bytes.begin(), bytes.begin() + utf8proc_encode_char(static_cast<utf8proc_int32_t>(code), bytes.data())};
}

std::string valid_utf8(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const Character next = first_character(text);
    out += next.code == 0 ? "\uFFFD" : text.substr(0, next.length);
    text.remove_prefix(std::max<std::size_t>(next.length, 1));
  }
  return out;
}

std::string with_joined_accents(std::string_view text) {
  utf8proc_uint8_t* joined = nullptr;
  const utf8proc_ssize_t length = utf8proc_map(bytes_of(text), std::ssize(text), &joined, UTF8PROC_COMPOSE);
  const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> owner(joined, std::free);
  return length < 0 ? std::string(text) : std::string(joined, joined + length);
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
