// Removes the comments of a YAML text, because people write passwords and names there.
#pragma once

#include <string>

namespace nines::scenarios {

// Every value stays at its line and column. A text that is no YAML map, such as CSV, is returned as it is.
std::string without_comments(const std::string& text);

}  // namespace nines::scenarios
