// Unicode has two spellings of "é": one character, or "e" and a combining accent. They look the same, and macOS often writes the second.
#pragma once

#include <string>
#include <string_view>

namespace nines::scenarios {

// Joins letters with their accents, as normalisation form C does for Latin, modern Greek, Cyrillic and kana. Invalid bytes stay as they are.
std::string with_joined_accents(std::string_view text);

}  // namespace nines::scenarios
