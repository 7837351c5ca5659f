// A parsed YAML file as bytes, which are read many times as fast as YAML. The build packs the built-in catalogues.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// `root` must be a result of parse_yaml().
std::string packed(const Node& root);
// `bytes` must be a result of packed(). `file` is the name of the file in all places.
Node unpacked(std::string_view bytes, const std::string& file);

}  // namespace nines::scenarios
