// The section `flowControl:`, such as {requests: aimd, writes: off}: limits of requests and writes. A profile gives a source for each.
#pragma once

#include <optional>
#include <string>

#include "models/workload/limiter.hpp"
#include "scenarios/reader/catalog/cited.hpp"

namespace nines::scenarios {

// The limit of requests: off, {fixed: 20}, aimd, {aimd: {target: 200ms}}, vegas or {vegas: {...}}.
struct RequestLimitText {
  using Value = workload::RequestLimitOptions;
  static bool read(const Node& node, Value& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// The limit of writes: off, {limit: 4000/s}, {throttling: {...}}, or both.
struct WriteLimitText {
  using Value = workload::WriteLimitOptions;
  static bool read(const Node& node, Value& out, Context& context);
  static std::string schema(Definitions& definitions);
};

struct FlowDocument {
  Written<workload::RequestLimitOptions> requests;
  Written<workload::WriteLimitOptions> writes;
};
template <>
struct Table<FlowDocument> {
  static const char* name() { return "flowControl"; }
  static Fields<FlowDocument> fields();
};

struct CitedFlow {
  Cited<workload::RequestLimitOptions> requests;
  Cited<workload::WriteLimitOptions> writes;
};
template <>
struct Table<CitedFlow> {
  static const char* name() { return "citedFlowControl"; }
  static Fields<CitedFlow> fields();
};

}  // namespace nines::scenarios
