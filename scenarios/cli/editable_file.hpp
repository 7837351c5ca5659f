// Writes the YAML files that people go on to edit, scenarios and Helm values, without losing what was there.
#pragma once

#include <string>

#include "sim/base/result.hpp"

namespace nines::scenarios {

// Writes the text and a last line with its checksum. If a file is there that nines did not write, or that was edited since, it is kept under a free
// name such as values.yaml.bak, and a warning says so. If it cannot be kept, it is not replaced.
Result<void> write_editable(const std::string& path, const std::string& text);

}  // namespace nines::scenarios
