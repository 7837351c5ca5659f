#include "scenarios/reader/schema/documents/trace_document.hpp"

namespace nines::scenarios {

template <>
struct Words<Trace::Elements> {
  using enum Trace::Elements;
  static constexpr std::pair<const char*, Trace::Elements> words[] = {{"named", named}, {"in-order", in_order}, {"first", first}};
};

template <>
struct Table<IncidentColumns> {
  static const char* name() { return "incidentColumns"; }
  static Fields<IncidentColumns> fields() {
    using C = IncidentColumns;
    static constexpr Field<C> all[]{
        optional_field<Text, &C::start>(
            "start", "The column with the start of a fault. Default: a column called start, or with another common name such as created_at."),
        optional_field<Text, &C::end>(
            "end", "The column with the end of a fault. Default: a column called end, or with another common name such as resolved_at."),
        optional_field<List<Text, 1, Single::allowed>, &C::element>(
            "element",
            "The column or label that names the failed element. If you give several, their values are combined. "
            "Default: a column called element, or with another common name such as host or pod."),
        optional_field<List<Text, 1, Single::allowed>, &C::cause>("cause",
                                                                  "The column with the cause. If you give several columns, the first non-empty one "
                                                                  "is used. Default: the column called cause, if there is one."),
        optional_field<Text, &C::duration>("duration", "The column with the length of a fault, such as 4h 30m, if the log has no end time."),
        optional_field<Enum<Dates>, &C::dates>(
            "dates",
            "How to read ambiguous dates, such as 03/04/2025. Use 'day-numbers' for the serial day numbers of spreadsheets. "
            "Give a time unit if the times are plain numbers in that unit. Default: detected from the log."),
        optional_field<Enum<DecimalMark>, &C::decimal>("decimal",
                                                       "The decimal mark for ambiguous numbers, such as 1.250. Default: detected from the log."),
        optional_field<Text, &C::time_format>(
            "timeFormat",
            "The format of times, as in '%m/%d/%Y %H:%M'. Default: ISO 8601, other common date formats and plain seconds are recognised."),
        optional_field<Text, &C::open_until>(
            "openUntil", "The end time to use for faults that have no end time in the log. Default: a table row without an end time is an error."),
        optional_field<Text, &C::duration_unit>("durationUnit",
                                                "The unit of durations that are plain numbers, such as min. Default: the unit in the column's name."),
        optional_field<Enum<MissingSamples>, &C::gaps>("gaps", "How to treat missing samples in a Prometheus query. Default: unknown."),
    };
    return all;
  }
};

namespace {

// The values that columns must have: {column: value} or {column: [value, value]}. Column names may contain any characters, and values may be numbers.
struct Conditions {
  using Value = std::vector<std::pair<std::string, std::string>>;
  static bool read(const Node& node, Value& out, Context& context) {
    if (!check_map(node, {}, context)) return false;
    bool good = true;
    const Context::OneValue whole(context, node, true);
    for (const auto& entry : node.entries) {
      const bool is_list = entry.value.kind == Node::Kind::list && !entry.value.items.empty();
      for (const Node& value : is_list ? entry.value.items : std::vector{entry.value}) {
        good = check_scalar(value, "what the column must hold", context) && good;
        out.emplace_back(entry.key, value.text);
      }
    }
    return good;
  }
  static std::string schema(Definitions&) {
    return map_schema(single_or_list_schema(called(types_schema({"string", "number", "boolean"}), "a value"), 1));
  }
};

}  // namespace

template <>
struct Table<TraceDocument> {
  static const char* name() { return "trace"; }
  static Fields<TraceDocument> fields() {
    using D = TraceDocument;
    static constexpr Field<D> all[]{
        required<Text, &D::file>(
            "file", "A CSV table, a JSON list of incidents, or the result of a Prometheus range query. The path is relative to the scenario."),
        field<Enum<failure::Scope>, &D::scope>(
            "scope", "node", "most outage logs are about machines",
            "The kind of element that the trace records. A log that names no elements describes the whole cluster."),
        field<Enum<failure::Effect>, &D::effect>("effect", "stop", "the most common effect", "What each fault does to its element."),
        field<Enum<Trace::Elements>, &D::elements>("elements", "named", "names are unambiguous",
                                                   "How the trace's elements are mapped to the scenario. With 'named', the trace uses the scenario's "
                                                   "names. With 'in-order', the first element in the trace becomes the first node, and so on. "
                                                   "'first' does the same, but ignores elements beyond the number of nodes."),
        field<Flag, &D::rotate>("rotate", "false", "keeps the recorded order",
                                "Whether each replication starts at a random time in the trace and wraps around at its end."),
        optional_field<Object<IncidentColumns>, &D::columns>(
            "columns", "Which columns of the file contain which information, and how their values are formatted."),
        optional_field<Conditions, &D::where>("where",
                                              "Values that a record must have to be replayed, by column. Give a list to "
                                              "allow several values. Default: all records are replayed."),
        optional_field<PositiveTime, &D::window>("window",
                                                 "The period that the log covers, including the time without faults. Default: "
                                                 "the time from the log's first record or sample to its last."),
    };
    return all;
  }
};

bool TraceText::read(const Node& node, TraceDocument& out, Context& context) {
  if (node.kind == Node::Kind::map) return Object<TraceDocument>::read(node, out, context);
  if (node.kind == Node::Kind::list) return context.error(node.place, "expected a file's name, or a map '{file: ..., columns: ...}'");
  Node map;  // The short form `trace: FILE` stands for {file: FILE}.
  map.kind = Node::Kind::map;
  map.place = node.place;
  map.entries.push_back({"file", node.place, node});
  return Object<TraceDocument>::read(map, out, context);
}

std::string TraceText::schema(Definitions& definitions) { return any_of({Text::schema(definitions), Object<TraceDocument>::schema(definitions)}); }

}  // namespace nines::scenarios
