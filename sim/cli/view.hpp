// Prints answers for people: selects the tables, the width and the colours.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

analysis::View view_of(const Arguments& arguments);
std::size_t text_columns();  // The width of output that has no tables, such as help. It does not depend on --full.

// Prints the answer, and the tables that --full or --section ask for. Unknown sections are reported on standard error.
Exit print(const analysis::Book& book, const Arguments& arguments);

// Logs an error for each section that does not exist. Returns Exit::fine if all of them exist.
Exit check_sections(const std::vector<std::string>& asked, const std::vector<std::string>& known);

// "nines explain mine.yaml --set cluster.brokers=5", quoted for a shell if necessary.
std::string command_line(const char* command, const std::string& operand, const std::vector<Setting>& settings = {});
std::string command_line(const char* command, const std::string& one, const std::string& other, const std::vector<Setting>& settings);

}  // namespace nines::scenarios
