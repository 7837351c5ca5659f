// Keeps the folders above the project out of a page, because they often name a user or a customer. The project
// is the current folder.
#pragma once

#include <set>
#include <string>

#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// The paths that a page may name: those on the command line, those that the command has read, and those that
// a stored result among its inputs has recorded.
std::set<std::string> named_paths(const Arguments& arguments);

// Shortens these paths in the page. A path inside the project becomes relative to it. A path outside keeps
// only the folders that tell it from another file of the same name.
std::string without_private_folders(const std::string& page, const std::set<std::string>& paths);

}  // namespace nines::scenarios
