// The YAML files of the built-in catalogues, parsed by the build. Parsing them at the start would be most of the time of a short command.
#pragma once

#include <vector>

#include "scenarios/reader/schema/resources.hpp"

namespace nines::scenarios {

// Paths are relative to the folder of the catalogues, and texts are results of packed(). scenarios/reader/text/main.cpp writes the code.
const std::vector<Resource>& packed_catalogs();

}  // namespace nines::scenarios
