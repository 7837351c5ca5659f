// Keeps every command from replacing a file that it reads, and from writing two outputs to one file, however the paths are spelled.
#pragma once

#include <string>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// The files that two commands write if the user names none.
inline constexpr const char* default_advice_file = "advice.yaml";
inline constexpr const char* default_report_file = "report.html";

// Whether two paths lead to the same file, also through symbolic or hard links. The file need not exist.
bool is_same_file(const std::string& a, const std::string& b);

// Runs a command, and ends it with an error as soon as an input turns out to be one of its outputs. Commands read all inputs before they write.
Exit start_guarded(const Arguments& arguments, Exit (*start)(const Arguments&));

}  // namespace nines::scenarios
