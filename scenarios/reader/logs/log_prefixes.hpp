// Removes what CI servers, Docker Compose and kubectl write before each line of a program's output.
#pragma once

#include <string>

namespace nines::scenarios {

// Removes prefixes such as "2026-12-31T14:30:05.120Z ", "client-1  | " and "[pod/client-1/load] ". Every line
// that is not empty must have the prefix, also the header of a table. That distinguishes it from a column.
// Colour codes are removed too. The numbers of the lines stay the same.
std::string without_line_prefixes(std::string text);

}  // namespace nines::scenarios
