// Prints errors in the format that compilers use.
#pragma once

#include <string>
#include <string_view>

#include "models/base/result.hpp"

namespace nines::scenarios {

// Prints `file:line:column: error: message` for each error, then the line and a caret below the column. `text` is the content of the file that the
// errors refer to.
std::string render(const Errors& errors, std::string_view text, std::string_view severity = "error");

}  // namespace nines::scenarios
