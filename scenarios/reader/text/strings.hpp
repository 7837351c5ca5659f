// Common operations on strings. The locale affects none of them, and only ASCII letters change their case.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace nines::scenarios {

std::string lowered(std::string_view text);
std::string uppercased(std::string_view text);
std::string_view without_margins(std::string_view text);  // Without white space at either end.

// "a," has two parts, and the second one is empty. An empty text has none.
std::vector<std::string> split(std::string_view text, char separator);
std::string with_commas(const std::vector<std::string>& words);  // "a, b, c"

// In the pattern, '*' stands for any text. No other character is special.
bool glob(std::string_view pattern, std::string_view name);

}  // namespace nines::scenarios
