// Writes standard output. Every write error is reported.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "models/base/result.hpp"

namespace nines::scenarios {

// Call this first. If the caller closed a standard stream, the next file that is opened would get its number; the null device takes it instead. A
// closed pipe and a file at its size limit become write errors. Without this, their signals (SIGPIPE, SIGXFSZ) would end the process.
void guard_standard_streams();

// Writes the whole text to standard output, or returns an error.
Result<void> write_standard_output(std::string_view text);

}  // namespace nines::scenarios
