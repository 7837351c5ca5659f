// Small functions for text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace nines::scenarios {

std::vector<std::string> comma_separated(const std::string& text);  // Without the blanks around each part.

// Quotes a text of the user for an error message, and cuts it to 80 bytes.
std::string shown(const std::string& text);

// Writes text as one word for a POSIX shell, with quotes if necessary.
std::string quoted(const std::string& word);

std::string shell_line(const std::vector<std::string>& words);  // The words, each quoted(), as one command.

}  // namespace nines::scenarios
