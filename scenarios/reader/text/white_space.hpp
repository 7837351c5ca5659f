// Finds white space in YAML that looks right in an editor, and that the parser does not take as such.
#pragma once

#include <string>
#include <string_view>

#include "models/base/result.hpp"

namespace nines::scenarios {

// Reports every tab in an indentation, or else the first bare carriage return or misplaced no-break space.
Errors check_white_space(std::string_view text, const std::string& file);

}  // namespace nines::scenarios
