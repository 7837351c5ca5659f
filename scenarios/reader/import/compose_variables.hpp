// The variables of Compose files: files such as .env, and references such as ${NAME:-default}.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

using ComposeVariables = std::map<std::string, std::string, std::less<>>;

// The lines NAME=VALUE of a file. A value may refer to earlier lines.
std::vector<Node::Entry> read_variable_file(const SourceFile& file);

// Replaces the references in all texts below `node`. A reference to an unknown variable without a default stays as it is.
void interpolate(Node& node, const ComposeVariables& variables);

}  // namespace nines::scenarios
