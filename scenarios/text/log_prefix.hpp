// Recognises a file that was copied from the log of a CI job or of Compose.
#pragma once

#include <string_view>

namespace nines::scenarios {

// Whether each line that is not empty begins with a time, or with a name and a bar, as in "kafka-1  | ".
bool has_log_prefix(std::string_view text);

}  // namespace nines::scenarios
