#include "scenarios/reader/catalog/flow_document.hpp"

#include <algorithm>

namespace nines::scenarios {
namespace {

using Requests = workload::RequestLimitOptions;
using Writes = workload::WriteLimitOptions;
using Count = Real<1000, 1'000'000'000>;

Fields<Requests> aimd_fields() {
  static constexpr Field<Requests> all[]{
      field<PositiveTime, &Requests::target>(
          "target", "200ms", "Zeebe 8.9 AIMDCfg.java, requestTimeout",
          "The target latency. The limit rises by one if a client request is committed and processed within this time. Otherwise it falls."),
      field<Count, &Requests::initial>("initial", "100", "Zeebe 8.9 AIMDCfg.java, initialLimit", "The initial request limit."),
      field<Count, &Requests::least>("least", "1", "Zeebe 8.9 AIMDCfg.java, minLimit", "The lowest limit."),
      field<Count, &Requests::most>("most", "1000", "Zeebe 8.9 AIMDCfg.java, maxLimit", "The highest limit."),
      field<Real<1, 999>, &Requests::backoff>("backoff", "0.9", "Zeebe 8.9 AIMDCfg.java, backoffRatio",
                                              "The factor by which the limit is multiplied when a response misses the target latency."),
  };
  return all;
}

Fields<Requests> vegas_fields() {
  static constexpr Field<Requests> all[]{
      field<Count, &Requests::vegas_initial>("initial", "20", "Zeebe 8.9 VegasCfg.java, initialLimit", "The initial request limit."),
      field<Count, &Requests::alpha>("alpha", "3", "Zeebe 8.9 VegasCfg.java, alpha", "The limit rises if fewer requests than this wait in the queue."),
      field<Count, &Requests::beta>("beta", "6", "Zeebe 8.9 VegasCfg.java, beta", "The limit falls if more requests than this wait in the queue."),
  };
  return all;
}

struct Fixed {
  double limit = 0;
};
Fields<Fixed> fixed_fields() {
  static constexpr Field<Fixed> all[]{required<Count, &Fixed::limit>("fixed", "A constant limit on the number of concurrent requests.")};
  return all;
}

Fields<Writes> throttling_fields() {
  constexpr const char* source = "camunda-docs configure-flow-control.md";
  static constexpr Field<Writes> all[]{
      field<Count, &Writes::acceptable_backlog>("acceptableBacklog", "100000", source,
                                                "The number of records that may wait for the exporter. Above this backlog, writes are throttled."),
      field<Rate, &Writes::least_per_s>("minimum", "100/s", source, "The lowest limit."),
      field<Time<100'000'000, 604'800'000'000'000>, &Writes::resolution>(
          "resolution", "15s", source, "How often the limit is recalculated from the export rate of the last five minutes."),
  };
  return all;
}

struct Throttling {
  using Value = Writes;
  static bool read(const Node& node, Writes& out, Context& context) {
    out.throttling = true;
    return read_fields(node, throttling_fields(), out, context);
  }
  static std::string schema(Definitions& definitions) { return schema_of(throttling_fields(), definitions); }
};

struct WriteFields {
  double per_s = 0;
  std::optional<Writes> throttling;
};
Fields<WriteFields> write_fields() {
  static constexpr Field<WriteFields> all[]{
      optional_field<Rate, &WriteFields::per_s>(
          "limit", "The maximum rate at which each partition writes records. A process instance with one task writes 49 records."),
      optional_field<Throttling, &WriteFields::throttling>("throttling", "Settings that lower the write limit when the exporter falls behind."),
  };
  return all;
}

constexpr const char* requests_expected = "off, {fixed: 20}, aimd, {aimd: {...}}, vegas or {vegas: {...}}";
constexpr const char* writes_expected = "off, {limit: 4000/s} or {throttling: {acceptableBacklog: 100000}}";

Node map_of_nothing(const Place& place) { return default_node("{}", place); }

}  // namespace

bool RequestLimitText::read(const Node& node, Value& out, Context& context) {
  std::string word;
  const Node* inner = nullptr;
  if (node.kind == Node::Kind::map) {
    if (!check_map(node, {"fixed", "aimd", "vegas"}, context)) return false;
    if (node.entries.size() != 1) return context.error(node.place, std::string("expected ") + requests_expected);
    word = node.entries.front().key;
    inner = &node.entries.front().value;
    if (inner->kind == Node::Kind::missing) return context.error(inner->place, "'" + word + "' has no value");
  } else {
    if (!check_scalar(node, requests_expected, context)) return false;
    word = node.text;
    if (word != "off" && word != "aimd" && word != "vegas")
      return context.error(node.place, "expected " + std::string(requests_expected) + ", not '" + word.substr(0, 60) + "'");
    context.explain(node, word);
  }
  if (word == "off") {
    out.kind = Value::Kind::off;
    return true;
  }
  if (word == "fixed") {
    Fixed fixed;
    if (!read_fields(node, fixed_fields(), fixed, context)) return false;
    out.kind = Value::Kind::fixed;
    out.fixed = fixed.limit;
    return true;
  }
  const bool is_aimd = word == "aimd";
  out.kind = is_aimd ? Value::Kind::aimd : Value::Kind::vegas;
  const Context::Step step(context, word);
  if (!read_fields(inner == nullptr ? map_of_nothing(node.place) : *inner, is_aimd ? aimd_fields() : vegas_fields(), out, context)) return false;
  const Place& place = inner == nullptr ? node.place : inner->place;
  if (is_aimd && !(out.least <= out.initial && out.initial <= out.most)) return context.error(place, "expected least <= initial <= most");
  if (!is_aimd && out.alpha > out.beta) return context.error(place, "expected alpha <= beta");
  return true;
}

std::string RequestLimitText::schema(Definitions& definitions) {
  return any_of(
      {enum_schema({"off", "aimd", "vegas"}), schema_of(fixed_fields(), definitions),
       object_schema({{"aimd", describe(schema_of(aimd_fields(), definitions),
                                        "An adaptive limit that rises slowly and falls quickly, like TCP's congestion window (AIMD).", "", "")}},
                     {"aimd"}),
       object_schema({{"vegas", describe(schema_of(vegas_fields(), definitions),
                                         "An adaptive limit that depends on the length of the queue, as in TCP Vegas.", "", "")}},
                     {"vegas"})});
}

bool WriteLimitText::read(const Node& node, Value& out, Context& context) {
  if (node.kind != Node::Kind::map) {
    if (!check_scalar(node, writes_expected, context)) return false;
    if (node.text != "off") return context.error(node.place, "expected " + std::string(writes_expected) + ", not '" + node.text.substr(0, 60) + "'");
    context.explain(node, node.text);
    return true;
  }
  WriteFields fields;
  if (!read_fields(node, write_fields(), fields, context)) return false;
  if (fields.throttling) out = *fields.throttling;
  out.per_s = fields.per_s;
  if (!out.throttling && !(out.per_s > 0)) return context.error(node.place, std::string("expected ") + writes_expected);
  if (out.throttling && out.per_s > 0 && out.least_per_s > out.per_s)
    return context.error(node.place, "'throttling.minimum' must not be above 'limit'");
  return true;
}

std::string WriteLimitText::schema(Definitions& definitions) { return any_of({enum_schema({"off"}), schema_of(write_fields(), definitions)}); }

Fields<FlowDocument> Table<FlowDocument>::fields() {
  static constexpr Field<FlowDocument> all[]{
      optional_field<RequestLimitText, &FlowDocument::requests>("requests",
                                                                "The maximum number of requests that a partition processes concurrently. 'aimd' and "
                                                                "'vegas' adapt it to the response time. Default: from the profile."),
      optional_field<WriteLimitText, &FlowDocument::writes>("writes",
                                                            "The maximum rate at which a partition writes records. Default: from the profile."),
  };
  return all;
}

Fields<CitedFlow> Table<CitedFlow>::fields() {
  static constexpr Field<CitedFlow> all[]{
      required<Sourced<RequestLimitText>, &CitedFlow::requests>("requests",
                                                                "The maximum number of requests that a partition processes concurrently."),
      required<Sourced<WriteLimitText>, &CitedFlow::writes>("writes", "The maximum rate at which a partition writes records."),
  };
  return all;
}

}  // namespace nines::scenarios
