// Reads the requirements of nines advise from a file. Its keys are the names of the command's options.
#pragma once

#include <string>
#include <string_view>

#include "models/base/result.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// Whether the text says `kind: Requirements`.
bool is_requirements(std::string_view text);

// Options that were typed replace those of the file.
Result<Arguments> with_requirements(const Arguments& typed, std::string_view text, const std::string& file);

}  // namespace nines::scenarios
