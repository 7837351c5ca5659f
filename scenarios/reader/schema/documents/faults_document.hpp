// The section `faults:` of a scenario: failure modes by name, and a recorded history under the reserved name `trace`.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/documents/trace_document.hpp"

namespace nines::scenarios {

struct FaultsSection {
  std::vector<ModeDocument> modes;
  Written<TraceDocument> trace;
};

struct FaultsText {
  using Value = FaultsSection;
  static bool read(const Node& node, FaultsSection& out, Context& context);
  static std::string schema(Definitions& definitions);
};

}  // namespace nines::scenarios
