// Reads the `load:` of a cluster.
#pragma once

#include <string>

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

struct LoadText {
  using Value = LoadDocument;
  static bool read(const Node& node, LoadDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

}  // namespace nines::scenarios
