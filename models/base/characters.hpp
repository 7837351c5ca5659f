// Characters of UTF-8 text, and texts of users in a form that terminals, logs and CI systems only display.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace nines {

struct Character {
  char32_t code = 0;
  std::size_t length = 0;  // In bytes. 0 if the text is empty or does not begin with valid UTF-8.
};
Character first_character(std::string_view text);
std::string utf8_of(char32_t code);

// The text, with U+FFFD in place of every byte that is not UTF-8 and of every zero byte, which would end a string of HDF5.
std::string valid_utf8(std::string_view text);
// Normalisation form C. Unicode spells "é" as one character, or as "e" and an accent, which macOS often writes. Invalid UTF-8 stays as it is.
std::string with_joined_accents(std::string_view text);

// Whether it controls a terminal or the layout of a line: control characters, line separators and marks that reverse the writing direction.
bool is_control(char32_t code);
// Whether a character outside ASCII may be part of a name. White space and controls may not.
bool is_name_character(char32_t code);

// The text in one line. `instead` replaces control characters and invalid bytes. It also breaks up text that GitHub Actions or Azure Pipelines would
// run as a command, such as "::error::" at the start of a line.
std::string safe_line(std::string_view text, char instead = '?');
// The same for a text of several lines.
std::string safe_lines(std::string_view text);

// Writes "?:" where a line begins with "::". Wrapping or a table can move a user's text there, so apply it to the finished text.
std::string without_commands(std::string text);

}  // namespace nines
