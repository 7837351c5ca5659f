// Logs errors, warnings and other messages to standard error. Texts of users in them cannot send commands to a terminal or a CI system.
#pragma once

#include <string>

#include "models/base/result.hpp"

namespace nines::scenarios {

enum class Loudness : unsigned char { normal, errors_only, verbose };

void start_log(Loudness loudness);
void log_error(const std::string& message);
void log_errors(const Errors& errors);  // For errors that concern no file. One line for each.
void log_warning(const std::string& message);
void log_plain(const std::string& text);     // Prints lines without a prefix such as "nines: error:".
void log_progress(const std::string& text);  // Prints the text as it is. It may contain commands for the terminal, but no texts of users.

}  // namespace nines::scenarios
