// Recognises the outputs of nines by what they contain. If in doubt, a file counts as the user's.
#pragma once

#include <string>

namespace nines::scenarios {

// The text and a last line with its checksum, which an edit makes wrong.
std::string with_checksum(std::string text);

// Whether the file is empty, or an output that nobody is expected to edit, or has a checksum that is right.
bool is_own_output(const std::string& path);

}  // namespace nines::scenarios
