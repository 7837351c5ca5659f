// Puts the text of a log into errors and warnings. With CellQuoting::harmless, these functions leave out
// whatever may be a secret, so the readers of logs must not quote a cell in any other way.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/logs/log_times.hpp"

namespace nines::scenarios {

// The cell in single quotes. Only times and short words are harmless; any other cell becomes '...'.
std::string quoted_cell(std::string_view cell, CellQuoting quoting);

// For a name in a log that was read successfully, such as that of a service, and for a server's own message.
// The user needs these to act, so only a URL is cut off, because it may contain a password.
std::string without_url(std::string_view text, CellQuoting quoting);

// The end of an error about an unknown column or label. A harmless one does not list the names in the file,
// because the "names" of a file that is no log are its first line.
std::string names_suggested(std::string_view name, const std::vector<std::string>& known, CellQuoting quoting);

}  // namespace nines::scenarios
