// The one rule for every file that a command writes. An empty file and an output of nines are replaced. Any
// other file is first kept under a free name such as outages.csv.bak, and a message says so.
#pragma once

#include <string>
#include <string_view>

#include "models/base/result.hpp"

namespace nines::scenarios {

// Call it right before the file is replaced by other means than the two functions below. If it fails, the
// file must not be replaced. `text` is the new content, if it is known. A file that equals it needs no copy.
Result<void> keep_foreign_file(const std::string& path, std::string_view text = {});

Result<void> write_output(const std::string& path, const std::string& text);

// For the YAML files that people go on to edit, such as scenarios and Helm values. It adds a checksum.
Result<void> write_editable(const std::string& path, const std::string& text);

}  // namespace nines::scenarios
