// Runs the scripts that open result files as a user would.
#pragma once

#include <sys/wait.h>

#include <cstdlib>
#include <string>

#include "tests/support/source_path.hpp"

namespace nines::analysis::test {

// Returns the exit code of a script of this folder. The build names the interpreter in PYTHON.
inline int run_python(const std::string& script, const std::string& arguments) {
  const std::string command = R"("${PYTHON:-/usr/bin/python3}" ')" + source_path("tests/analysis/export/" + script) + "' " + arguments;
  const int status = std::system(command.c_str());
  return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

}  // namespace nines::analysis::test
