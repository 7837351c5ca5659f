// Identifies this build of the program. digest.cmake writes the definitions after every change of the sources.
#pragma once

namespace nines::scenarios {

const char* program_version();
const char* program_sources();  // A hash of the source files: it tells builds of the same version apart.

}  // namespace nines::scenarios
