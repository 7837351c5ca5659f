// Parses texts that come again and again, such as a scenario for each of its variants, or the values of a sweep.
#pragma once

#include <string>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// The result is that of parse_yaml(). Each thread remembers the trees of its latest short texts.
Result<Node> parse_repeated_yaml(const std::string& text, const std::string& file);

}  // namespace nines::scenarios
