// A recorded history of faults that a scenario replays: `trace: file.csv`, or a map that also names the columns of the file.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

struct TraceDocument {
  Written<std::string> file;
  Written<failure::Scope> scope;
  Written<failure::Effect> effect;
  Written<Trace::Elements> elements;
  Written<bool> rotate;
  Written<IncidentColumns> columns;
  std::vector<std::pair<std::string, std::string>> where;
  Written<Duration> window{};
};

struct TraceText {
  using Value = TraceDocument;
  static bool read(const Node& node, TraceDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

}  // namespace nines::scenarios
